import { ChangeRequestMachine, formatOutcome } from '../../../../../test/support/changes/change-request-machine';
import { root } from '../../../../../test/support/content/config-machine';
import { newestClusterVersion } from '../../common/release';
import { reencryptAllSecrets } from '../../content/secret-values/commands/reencrypt-secrets.command';
import { putSecretV3 } from '../../content/secrets/commands/put-secret.command';
import { undoSecretV3 } from '../../content/secrets/commands/undo-secret.command';
import { hourMs } from '../../content/write-gate/write-policy.rules';
import { changeRequests } from '../../content/pending-changes/change-request.table';
import { setProtectionV2 } from './commands/set-protection.command';

const projectId = 'p1';
const emergency = { id: 'outage', reason: 'Login is down.' };
const write = (version: number) => ({
  projectId,
  name: 'db',
  version,
  sealed: `value ${version}`,
  expectedVersion: null,
  checkedIndex: 0,
});

/** Rotates a secret, under a protection with these settings if there are any. */
function aRotation(initialSettings?: object, clusterVersion: number = newestClusterVersion) {
  const { machine } = new ChangeRequestMachine();
  machine.state.clusterVersion = clusterVersion;
  const defaults = { projectId, approvals: 1, undoHours: 24, emergency: 'admin', secrets: true } as const;
  const protect = (settings: object = {}) => machine.run(setProtectionV2, { ...defaults, ...settings }, root);
  const undo = (actor: string, fields: object = {}, hoursLater = 0): string => {
    const at = machine.machine.position.lastAtMs + hoursLater * hourMs;
    return formatOutcome(machine.attempt(undoSecretV3, { ...write(3), ...fields }, { actor, at }));
  };
  if (initialSettings) protect(initialSettings);
  const leak = { id: 'leak', reason: 'It has leaked.' };
  for (const version of [1, 2])
    machine.run(putSecretV3, { ...write(version), keepPrevious: true, emergency: leak }, root);
  return { machine, protect, undo };
}

describe('the undo of a protected secret', () => {
  it.each([
    { before: 24, after: 24, hoursLater: 23, outcome: 'applied' },
    { before: 24, after: 2, hoursLater: 1, outcome: 'applied' },
    { before: 24, after: 2, hoursLater: 2, outcome: 'approval-required' },
    { before: 2, after: 24, hoursLater: 1, outcome: 'applied' },
    { before: 2, after: 24, hoursLater: 2, outcome: 'approval-required' },
  ])(
    'has the shorter of the windows before and after a new protection: %j',
    ({ before, after, hoursLater, outcome }) => {
      const { machine, protect, undo } = aRotation({ undoHours: before });
      protect({ undoHours: after, approvals: 2 });
      machine.run(reencryptAllSecrets, { items: [write(1), write(2)] });
      expect(undo('editor', {}, hoursLater)).toContain(outcome);
    },
  );

  it('needs an unchanged protection for a rotation at cluster version 6, which records no window', () => {
    expect(aRotation({}, 6).undo('editor')).toBe('applied');
    const { protect, undo } = aRotation({}, 6);
    protect();
    expect(undo('editor')).toMatch(/^approval-required/);
  });

  it.each([
    ['no protection', undefined],
    ['a protection without secrets', { secrets: false }],
    ['a protection without an undo window', { undoHours: 0 }],
  ])('needs approval for a rotation under %s, even after a re-encryption', (_name, settings) => {
    const { machine, protect, undo } = aRotation(settings);
    protect({ emergency: 'nobody' });
    expect(undo('editor')).toMatch(/^approval-required/);
    machine.run(reencryptAllSecrets, { items: [write(2)] });
    expect(undo('admin', { emergency })).toMatch(/^approval-required/);
  });

  it('is flagged as an emergency if the rotation predates the protection', () => {
    const { machine, protect, undo } = aRotation();
    protect();
    expect(undo('editor', { emergency })).toMatch(/^forbidden/);
    expect(undo('admin', { emergency })).toBe('applied');
    expect(machine.state.of(changeRequests).get('outage')).toMatchObject({ title: 'Undo the rotation of secret db' });
  });
});
