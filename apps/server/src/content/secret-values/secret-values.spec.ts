import { addSchema, aConfigMachine, consensusOf, root } from '../../../../../test/support/content/config-machine';
import { secretsKeys, secretsOf } from '../../../../../test/support/content/secret-services';
import { createConfig } from '../configs/commands/create-config.command';
import { putSecret } from '../secrets/commands/put-secret.command';
import { configs } from '../configs/tables/configs.table';
import { enforceReferenceLimits } from '../configs/secret-reference-limits';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { reencryptSecrets } from './commands/reencrypt-secrets.command';
import { secrets } from './secrets.table';

const secretName = { projectId: 'p1', name: 'db' };

function aSecretsFixture() {
  const machine = aConfigMachine();
  const consensus = consensusOf(machine);
  const { values } = secretsOf(consensus, machine.events);
  const put = (version: number, value: string) => {
    const sealed = values.encrypt({ ...secretName, version }, value);
    machine.run(
      putSecret,
      { ...secretName, version, sealed, expectedVersion: null, checkedIndex: machine.index },
      root,
    );
  };
  const secret = () => machine.state.of(secrets).get('p1', 'db')!;
  return { machine, consensus, values, put, secret };
}

describe('SecretValues', () => {
  it('binds the ciphertext to the project, name and version', () => {
    const { values, put, secret } = aSecretsFixture();
    put(1, 'one');
    expect(JSON.stringify(secret())).not.toContain('one');
    expect(values.decrypt(secret())).toBe('one');
    for (const other of [{ name: 'mail' }, { projectId: 'p2' }, { version: 2 }])
      expect(() => values.decrypt({ ...secret(), ...other })).toThrow('SECRETS_KEYS');
  });

  it('resolves each config version with the secret version that it references', () => {
    const { machine, values, put } = aSecretsFixture();
    put(1, 'one');
    addSchema(machine, 'any', { content: 'true' });
    const config = { projectId: 'p1', key: 'app', schemaId: 'any', closure: [{ schemaId: 'any', version: 1 }] };
    machine.run(createConfig, { ...config, content: '{"$secret":"db"}', secrets: '{"db":1}' }, root);
    const first = machine.state.of(configs).get('p1', 'app')!;
    put(2, 'two');
    const second = machine.state.of(configs).get('p1', 'app')!;
    expect([first, second].map((row) => [row.version, values.resolve(row).content])).toEqual([
      [1, '"one"'],
      [2, '"two"'],
    ]);
  });

  it('resolves configs of deleted projects and config versions from before a rotation', () => {
    const { machine, consensus, put } = aSecretsFixture();
    put(1, 'one');
    addSchema(machine, 'any', { content: 'true' });
    const config = { projectId: 'p1', key: 'app', schemaId: 'any', closure: [{ schemaId: 'any', version: 1 }] };
    machine.run(createConfig, { ...config, content: '{"$secret":"db"}', secrets: '{"db":1}' }, root);
    const first = machine.state.of(configs).get('p1', 'app')!;
    // A new instance, as after a restart, has not seen the event for the first value.
    const { values } = secretsOf(consensus, machine.events);
    put(2, 'two');
    machine.run(deleteProject, { projectId: 'p1', ifMatch: null }, root);
    const last = machine.state.withDeleted(configs).get('p1', 'app')!;
    expect([first, last].map((row) => values.resolve(row).content)).toEqual(['"one"', '"two"']);
  });

  it('decrypts with any configured key and encrypts with the first', () => {
    const { machine, consensus, put, secret } = aSecretsFixture();
    put(1, 'one');
    const withBothKeys = secretsOf(consensus, machine.events, `b:${'n'.repeat(32)},${secretsKeys}`).values;
    expect(withBothKeys.decrypt(secret())).toBe('one');
    machine.run(reencryptSecrets, {
      items: [{ ...secretName, version: 1, sealed: withBothKeys.encrypt(secret(), 'one') }],
    });
    const withNewKeyOnly = secretsOf(consensus, machine.events, `b:${'n'.repeat(32)}`).values;
    expect(withNewKeyOnly.decrypt(secret())).toBe('one');
    const listConfigs = () => [{}, { secrets: '{"db":1}' }];
    expect(() => withNewKeyOnly.requireKeys('p1', listConfigs)).not.toThrow();
    const withoutNewKey = secretsOf(consensus, machine.events).values;
    const keyMissing = { code: 'secrets-key-missing', message: expect.stringContaining('encrypted with the key "b"') };
    expect(() => withoutNewKey.requireKeys('p1', listConfigs)).toThrow(expect.objectContaining(keyMissing));
    const mistyped = secretsOf(consensus, machine.events, `b:${'N'.repeat(32)}`).values;
    expect(() => mistyped.requireKeys('p1', listConfigs)).toThrow('has a different value in SECRETS_KEYS');
    // Configs that do not need the undecryptable secret are still served.
    expect(() => withoutNewKey.requireKeys('p1', () => [{}, { secrets: '{"mail":1}' }])).not.toThrow();
  });

  it('limits the number of secret names per project', () => {
    const { machine } = aSecretsFixture();
    const put = (name: string) => {
      const value = { name, version: 1, sealed: 'a~', expectedVersion: null, checkedIndex: machine.index };
      return machine.attempt(putSecret, { projectId: 'p1', ...value }, root);
    };
    for (let name = 0; name < 1_000; name += 1) put(`name-${name}`);
    expect(put('one-more')).toMatchObject({ status: 'rejected', code: 'too-many-secrets' });
  });

  it('limits a secret to 1,000 referencing configs, and a rotation to 2,000', async () => {
    const { machine, put, secret } = aSecretsFixture();
    put(1, 'one');
    addSchema(machine, 'any', { content: 'true' });
    const closure = [{ schemaId: 'any', version: 1 }];
    const template = { projectId: 'p1', schemaId: 'any', closure, content: '{"$secret":"db"}', secrets: '{"db":1}' };
    const add = (key: number) => machine.run(createConfig, { ...template, key: `app-${key}` }, root);
    for (let key = 0; key < 999; key += 1) add(key);
    const newConfig = { projectId: 'p1', key: 'one' };
    await expect(enforceReferenceLimits(machine.state, newConfig, ['db'], 20)).resolves.toBeUndefined();
    add(999);
    await expect(enforceReferenceLimits(machine.state, newConfig, ['db'], 20)).rejects.toThrow(
      '1000 configs refer to the secret db already',
    );
    await expect(
      enforceReferenceLimits(machine.state, { ...newConfig, key: 'app-7' }, ['db'], 20),
    ).resolves.toBeUndefined();
    for (let key = 1_000; key < 2_000; key += 1) add(key);
    put(2, 'two');
    expect(machine.state.of(configs).get('p1', 'app-999')).toMatchObject({ version: 2, secrets: '{"db":2}' });
    machine.run(createConfig, { ...template, key: 'one-more', secrets: '{"db":2}' }, root);
    const value = { ...secretName, version: 3, sealed: 'a~', expectedVersion: null, checkedIndex: machine.index };
    expect(machine.attempt(putSecret, value, root)).toMatchObject({ status: 'rejected', code: 'too-many-secrets' });
    expect(secret().version).toBe(2);
  });

  it('limits a secret to 16 MiB of referencing configs, and a rotation to 64 MiB', async () => {
    const { machine, put } = aSecretsFixture();
    put(1, 'one');
    addSchema(machine, 'any', { content: 'true' });
    const closure = [{ schemaId: 'any', version: 1 }];
    const content = `["${'x'.repeat(1024 ** 2)}",{"$secret":"db"}]`;
    const template = { projectId: 'p1', schemaId: 'any', closure, content, secrets: '{"db":1}' };
    const add = (key: number) => machine.run(createConfig, { ...template, key: `app-${key}` }, root);
    for (let key = 0; key < 15; key += 1) add(key);
    const checkLimits = (key: string, size: number) =>
      enforceReferenceLimits(machine.state, { projectId: 'p1', key }, ['db'], size);
    await expect(checkLimits('one', 1_000_000)).resolves.toBeUndefined();
    await expect(checkLimits('one', 2_000_000)).rejects.toThrow(
      /would have 17\d+ characters, and a new value changes 16777216 together/,
    );
    await expect(checkLimits('app-7', 3_000_000)).rejects.toThrow('put its value under a second name too');
    for (const size of [20, content.length]) await expect(checkLimits('app-7', size)).resolves.toBeUndefined();
    await expect(checkLimits('small', 10_000)).resolves.toBeUndefined();
    for (let key = 15; key < 65; key += 1) add(key);
    const value = { ...secretName, version: 2, sealed: 'a~', expectedVersion: null, checkedIndex: machine.index };
    expect(machine.attempt(putSecret, value, root)).toMatchObject({ status: 'rejected', code: 'too-many-secrets' });
  });
});
