import type { PinoLogger } from 'nestjs-pino';
import { aConfigMachine, consensusOf, root } from '../../../../../test/support/content/config-machine';
import { secretsOf } from '../../../../../test/support/content/secret-services';
import { changeRequestsFeature } from '../../changes/change-requests/change-requests.feature';
import { openRotation } from '../../changes/change-requests/commands/open-rotation.command';
import { newestClusterVersion } from '../../common/release';
import { kidOf } from '../../common/string-cipher';
import { putSecret, putSecretKeepingPrevious } from '../secrets/commands/put-secret.command';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { LeaderTasks } from '../../storage/consensus/leader-tasks';
import { KeyInventory } from '../../storage/encryption/key-inventory';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { SecretReencryption } from './secret-reencryption';
import { secretValuesFeature } from './secret-values.feature';
import { keptSecrets, secrets, pendingSecrets } from './secrets.table';

const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;

/** Creates the given secrets, each encrypted with the named key. */
function aMachineWithSecrets(rows: readonly (readonly [projectId: string, name: string, kid: string])[]) {
  const machine = aConfigMachine(changeRequestsFeature);
  machine.state.clusterVersion = newestClusterVersion;
  const consensus = consensusOf(machine);
  for (const [projectId, name, kid] of rows) {
    const secret = { projectId, name, version: 1 };
    const sealed = secretsOf(consensus, machine.events, key(kid)).values.encrypt(secret, `value of ${name}`);
    machine.run(putSecret, { ...secret, sealed, expectedVersion: null, checkedIndex: machine.index }, root);
  }
  const lines: string[] = [];
  const logger = { info: (line: string) => lines.push(line), warn: (line: string) => lines.push(`warning: ${line}`) };
  let now = 0;
  const leaderWith = (keys: string) => {
    const { values, keyring } = secretsOf(consensus, machine.events, keys);
    const consensusWithClock = Object.create(consensus, { now: { get: () => (now += 60_000) } }) as ConsensusService;
    const tasks = { register: () => undefined } as unknown as LeaderTasks;
    return new SecretReencryption(consensusWithClock, tasks, values, keyring, logger as unknown as PinoLogger);
  };
  const kids = () => Array.from(machine.state.withDeleted(secrets).all(), ({ sealed }) => kidOf(sealed ?? ''));
  return { machine, leaderWith, kids, lines };
}

describe('SecretReencryption', () => {
  it('re-encrypts all secrets, including those of deleted projects, and logs when it is done', async () => {
    const many = Array.from({ length: 30 }, (_, n) => ['p1', `s${n}`, 'a'] as const);
    const { machine, leaderWith, kids, lines } = aMachineWithSecrets([...many, ['p2', 'db', 'a']]);
    machine.run(deleteProject, { projectId: 'p2', ifMatch: null }, root);
    const leader = leaderWith(`${key('b')},${key('a')}`);
    await leader.perform();
    expect(lines).toEqual(['re-encrypting secrets with the key "b"']);
    for (let round = 0; round < 3; round += 1) await leader.perform();
    expect(new Set(kids())).toEqual(new Set(['b']));
    expect(lines.slice(1)).toEqual(['all secrets are encrypted with the key "b"']);
    const before = machine.index;
    await leader.perform();
    expect([machine.index, lines.length]).toEqual([before, 2]);
  });

  it('re-encrypts a kept value, which needs the old key until then', async () => {
    const { machine, leaderWith } = aMachineWithSecrets([['p1', 'db', 'a']]);
    const { values, keyring } = secretsOf(consensusOf(machine), machine.events, key('b'));
    const next = { projectId: 'p1', name: 'db', version: 2, expectedVersion: 1, checkedIndex: machine.index };
    machine.run(putSecretKeepingPrevious, { ...next, sealed: values.encrypt(next, 'new') }, root);
    const { undecryptable } = await new KeyInventory(secretValuesFeature.encrypted ?? [], keyring).scan(machine.state);
    expect(undecryptable).toEqual([{ noun: 'secret', kid: 'a', count: 1 }]);
    await leaderWith(`${key('b')},${key('a')}`).perform();
    expect(Array.from(machine.state.of(keptSecrets).all(), (kept) => values.decrypt(kept))).toEqual(['value of db']);
  });

  it('re-encrypts a pending value, which needs the old key until then and is bound to its change request', async () => {
    const { machine, leaderWith } = aMachineWithSecrets([['p1', 'db', 'b']]);
    const pending = { projectId: 'p1', name: 'db', requestId: 'r1' };
    const sealed = secretsOf(consensusOf(machine), machine.events, key('a')).values.encrypt(pending, 'new');
    machine.run(openRotation, { ...pending, sealed, note: null, keepPrevious: true }, root);
    const { values, keyring } = secretsOf(consensusOf(machine), machine.events, key('b'));
    const { undecryptable } = await new KeyInventory(secretValuesFeature.encrypted ?? [], keyring).scan(machine.state);
    expect(undecryptable).toEqual([{ noun: 'secret', kid: 'a', count: 1 }]);
    await leaderWith(`${key('b')},${key('a')}`).perform();
    const row = machine.state.of(pendingSecrets).get('r1')!;
    expect(values.decrypt(row)).toBe('new');
    expect(values.tryDecrypt({ ...row, requestId: 'r2' })).toBeUndefined();
    expect(values.tryDecrypt({ ...row, version: 2 })).toBeUndefined();
  });

  it('skips secrets whose key is missing and logs that key', async () => {
    const { leaderWith, kids, lines } = aMachineWithSecrets([
      ['p1', 'db', 'lost'],
      ['p1', 'mail', 'a'],
    ]);
    const leader = leaderWith(`${key('b')},${key('a')}`);
    for (let round = 0; round < 3; round += 1) await leader.perform();
    expect(kids()).toEqual(['lost', 'b']);
    expect(lines.slice(1)).toEqual([
      'warning: some secrets are still encrypted with a key that is missing from SECRETS_KEYS: "lost"',
    ]);
  });
});
