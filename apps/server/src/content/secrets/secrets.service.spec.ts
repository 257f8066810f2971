import type { JsonValue } from '@config-guardian/values';
import { aConfigMachine, aContext, consensusOf, root } from '../../../../../test/support/content/config-machine';
import {
  closeValidator,
  namedSchema,
  createServices,
  validator,
} from '../../../../../test/support/content/schema-services';
import { secretsOf } from '../../../../../test/support/content/secret-services';
import type { Rejected } from '../../common/problems/rejected';
import { newestClusterVersion } from '../../common/release';
import { parseSettings } from '../../common/settings/settings';
import type { ConfigVersions } from '../configs/history/config-versions';
import { SchemaChangesService } from '../configs/schema-changes/schema-changes.service';
import { SchemaImpact } from '../configs/schema-changes/schema-impact';
import { selectCommandVersion } from '../../storage/consensus/command';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { History } from '../../storage/consensus/history';
import { SchemaChecks } from '../schemas/schema-checks';
import { SchemaHolds } from '../schemas/schema-holds';
import type { LeaderTasks } from '../../storage/consensus/leader-tasks';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { keptSecrets } from '../secret-values/secrets.table';
import { deleteSecret } from './commands/delete-secret.command';
import { purgeKeptSecret } from './commands/purge-kept-secret.command';
import { repeatSecret } from './commands/repeat-secret.command';
import type { FutureUsage } from './future-usage';
import { KeptSecretPurge } from './kept-secret-purge';
import { SecretsService } from './secrets.service';

afterAll(closeValidator);

const db = { $secret: 'db' };
const secret = { projectId: 'p1', name: 'db' };

/** Creates a project and a schema for its configs. */
async function aProject(schema: JsonValue) {
  const machine = aConfigMachine();
  machine.state.clusterVersion = newestClusterVersion;
  const clock = { now: { get: () => machine.log.at(-1)?.at } };
  const consensus = Object.create(consensusOf(machine), clock) as ConsensusService;
  const settings = parseSettings({});
  const checks = new SchemaChecks(consensus, validator, new SchemaHolds(consensus, machine.events), settings);
  const keys = { recheckIfNoUsableKey: () => Promise.resolve() };
  const serviceWith = (encryptionKeys?: string) =>
    new SecretsService(
      consensus,
      secretsOf(consensus, machine.events, encryptionKeys).values,
      keys,
      checks,
      settings,
      {} as FutureUsage,
    );
  const secrets = serviceWith();
  const { schemas, configs, changes } = createServices(machine);
  const { id: schemaId } = await schemas.create(namedSchema('any', schema), aContext());
  const rejectionOf = (change: Promise<unknown>): Promise<Rejected> =>
    change.then(
      () => Promise.reject(new Error('expected a rejection')),
      (error: Rejected) => error,
    );
  return {
    machine,
    schemaId,
    serviceWith,
    put: (value: string, keepPrevious?: boolean, expectedVersion?: number) =>
      secrets.put(secret, { value, keepPrevious, expectedVersion }, aContext()),
    undo: (expectedVersion?: number) => secrets.undo(secret, { expectedVersion }, aContext()),
    countKeptAfterPurge: async () => {
      await new KeptSecretPurge(consensus, {} as LeaderTasks).perform();
      return machine.state.withDeleted(keptSecrets).size;
    },
    create: (key: string, content: JsonValue) => configs.create('p1', { key, schemaId, content }, aContext()),
    validate: (key: string, content: JsonValue) => configs.validate('p1', key, content),
    impact: (content: JsonValue) => changes.impact(schemaId, content, aContext()),
    rejectionOf,
  };
}

/** Creates the schema change service of a node that has a different encryption key. */
function schemaChangesWithOtherKey(machine: ReturnType<typeof aConfigMachine>): SchemaChangesService {
  const consensus = consensusOf(machine);
  const writePauses = new SchemaHolds(consensus, machine.events);
  const checks = new SchemaChecks(consensus, validator, writePauses, parseSettings({}));
  const { values } = secretsOf(consensus, machine.events, `b:${'n'.repeat(32)}`);
  return new SchemaChangesService(
    consensus,
    checks,
    new SchemaImpact(consensus, checks, validator, values, {} as ConfigVersions),
    writePauses,
    {} as History,
  );
}

it.each([10, 240, 256, 300])('does not leak a secret in errors for a field name of %i characters', async (length) => {
  const { put, create, rejectionOf } = await aProject({ additionalProperties: { enum: ['allowed'] } });
  await put('s3cret');
  const { code, message, detail } = await rejectionOf(create('app', { ['n'.repeat(length)]: db }));
  expect([code, detail.errors]).toEqual([
    'content-invalid',
    [expect.objectContaining({ message: 'is the secret "db", whose value does not satisfy "enum" in the schema' })],
  ]);
  expect(message + JSON.stringify(detail)).not.toContain('s3cret');
});

it('reports an error even if its truncated path equals that of a secret', async () => {
  const properties = { password: { type: 'string', minLength: 20, pattern: '^x' }, port: { type: 'integer' } };
  const { put, create, validate } = await aProject({ additionalProperties: { properties } });
  await put('x'.repeat(20));
  await create('app', {});
  const withPort = (port: JsonValue) => validate('app', { ['n'.repeat(300)]: { password: db, port } });
  expect(await withPort('80')).toMatchObject({ valid: false, errors: [{ keyword: 'type' }] });
  expect(await withPort(80)).toMatchObject({ valid: true, errors: [] });
});

it('does not keep a value that it cannot decrypt', async () => {
  const { put, serviceWith } = await aProject({});
  await put('lost');
  const service = serviceWith(`b:${'n'.repeat(32)}`);
  const insisting = service.put(secret, { value: 'new', keepPrevious: true }, aContext());
  await expect(insisting).rejects.toThrow('without keeping it');
  expect(await service.put(secret, { value: 'new' }, aContext())).toMatchObject({
    version: 2,
    undoableUntil: undefined,
  });
});

it('applies the content size limit after resolving secrets', async () => {
  const { put, create, rejectionOf } = await aProject({});
  await put('x'.repeat(60_000));
  await create('fits', Array(17).fill(db));
  const tooLong = { code: 'payload-too-large', message: expect.stringContaining('MAX_CONTENT_BYTES allows 1048576') };
  expect(await rejectionOf(create('long', Array(18).fill(db)))).toMatchObject(tooLong);
  expect(await rejectionOf(put('x'.repeat(65_000)))).toMatchObject({
    ...tooLong,
    message: expect.stringMatching(/^fits: /),
  });
  // The limit is in bytes, not characters.
  expect(await rejectionOf(put('ü'.repeat(32_000)))).toMatchObject(tooLong);
});

it('validates configs with large secrets in small batches', async () => {
  const { put, create, impact } = await aProject({});
  await put('x'.repeat(60_000));
  for (const key of ['a', 'b', 'c', 'd']) await create(key, Array(17).fill(db));
  const validateMany = jest.spyOn(validator, 'validateMany');
  expect(await impact({ type: 'array' })).toMatchObject({ checked: 4, breaks: [] });
  const lengths = validateMany.mock.calls.map(([, contents]) => contents.join('').length);
  expect(Math.max(...lengths)).toBeLessThan(3 * 1024 ** 2);
});

it('names the configs and keywords that reject a new secret value', async () => {
  const { put, create, rejectionOf } = await aProject({ additionalProperties: { minLength: 4, pattern: '^s' } });
  await put('s3cret');
  await create('app', { password: db });
  const { message, detail } = await rejectionOf(put('xyz'));
  expect(message).toBe('This value would make the following configs invalid: app (minLength, pattern).');
  expect(JSON.stringify(detail)).not.toContain('xyz');
});

it('blocks a schema change on a missing encryption key only if it affects the secret', async () => {
  const password = { minLength: 4 };
  const { machine, schemaId, put, create, rejectionOf } = await aProject({ properties: { password } });
  await put('s3cret');
  await create('app', { password: db, port: 80 });
  const otherNode = schemaChangesWithOtherKey(machine);
  const impact = (content: JsonValue) => otherNode.impact(schemaId, content, aContext());
  expect(await impact({ properties: { password, port: { maximum: 100 } } })).toMatchObject({ checked: 1, breaks: [] });
  expect(await impact({ properties: { password, port: { maximum: 7 } } })).toMatchObject({ breaks: [{ key: 'app' }] });
  const { code, message } = await rejectionOf(impact({ properties: { password: { minLength: 5 } } }));
  expect([code, message]).toEqual([
    'secrets-key-missing',
    'Cannot determine whether app in p1 would remain valid. The secret db is encrypted with the key "a", which is missing from SECRETS_KEYS on this node. Add the key back to SECRETS_KEYS, or set the secret again.',
  ]);
});

it('rejects a config that is invalid with a concurrently rotated secret', async () => {
  const { machine, schemaId, put, rejectionOf } = await aProject({ additionalProperties: { minLength: 4 } });
  await put('long enough');
  const { configs, rounds } = createServices(machine, (round) => (round === 1 ? put('xyz') : undefined));
  const input = { key: 'app', schemaId, content: { password: db } };
  expect(await rejectionOf(configs.create('p1', input, aContext()))).toMatchObject({ code: 'content-invalid' });
  expect(rounds()).toBe(1);
});

describe('a kept value', () => {
  const sevenDaysMs = 7 * 24 * 3_600_000;

  async function aRotation() {
    const project = await aProject({ minLength: 4 });
    await project.put('old');
    const { updatedAt, undoableUntil = '' } = await project.put('newer');
    return { ...project, rotatedAtMs: Date.parse(updatedAt), undoableUntil };
  }

  it('is restored only at the expected version, and only if the configs stay valid', async () => {
    const { create, undo } = await aRotation();
    await create('app', db);
    await expect(undo(1)).rejects.toMatchObject({ code: 'version-conflict' });
    await expect(undo(2)).rejects.toMatchObject({ code: 'content-invalid' });
  });

  it('survives a repetition of the current value, which changes nothing', async () => {
    const { machine, put, undoableUntil } = await aRotation();
    expect(await put('newer')).toMatchObject({ version: 2, isUnchanged: true, undoableUntil });
    await expect(put('newer', true, 1)).rejects.toMatchObject({ code: 'version-conflict' });
    expect(machine.state.of(keptSecrets).get('p1', 'db')).toMatchObject({ version: 1 });
    expect(await put('third')).not.toHaveProperty('isUnchanged');
  });

  it('is discarded by a repetition that keeps nothing, as after a leak', async () => {
    const { put } = await aRotation();
    expect(await put('newer', false)).toMatchObject({ version: 3, undoableUntil: undefined });
    expect(await put('newer', false)).toMatchObject({ version: 3, isUnchanged: true });
  });

  it('survives a repetition during an upgrade, which is written only if nothing is kept', () => {
    const write = { ...secret, version: 2, sealed: 'a~value', expectedVersion: null, checkedIndex: 1 };
    const select = (hasKeptValue: boolean) =>
      selectCommandVersion(repeatSecret, { ...write, repetition: { hasKeptValue } }, 9);
    expect(() => select(true)).toThrow('until every node is upgraded');
    expect(select(false)).toEqual({ type: 'secret.put', version: 3, payload: { ...write, keepPrevious: false } });
  });

  it.each(['undo', 'rotation', 'deletion'])('is dropped by the next %s', async (change) => {
    const { machine, put, undo, countKeptAfterPurge } = await aRotation();
    expect(await countKeptAfterPurge()).toBe(1);
    if (change === 'deletion') machine.run(deleteSecret, { ...secret, expectedVersion: null }, root);
    const { undoableUntil } = await (change === 'undo' ? undo() : put('third', change === 'deletion'));
    expect(undoableUntil).toBeUndefined();
    await expect(undo()).rejects.toMatchObject({ code: 'secret-not-kept' });
    expect(await countKeptAfterPurge()).toBe(0);
  });

  it('expires after seven days, and is then purged even from a deleted project', async () => {
    const { machine, undo, countKeptAfterPurge, rotatedAtMs, undoableUntil } = await aRotation();
    expect(Date.parse(undoableUntil)).toBe(rotatedAtMs + sevenDaysMs);
    machine.run(purgeKeptSecret, secret, { at: rotatedAtMs + sevenDaysMs - 1 });
    expect(await countKeptAfterPurge()).toBe(1);
    // The value expires between the proposal and its log entry.
    await expect(undo()).rejects.toMatchObject({ code: 'secret-not-kept' });
    machine.run(deleteProject, { projectId: 'p1', ifMatch: null }, root);
    expect(machine.state.withDeleted(keptSecrets).size).toBe(1);
    expect(await countKeptAfterPurge()).toBe(0);
  });
});
