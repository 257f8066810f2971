import { hash } from 'node:crypto';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { approveChangeRequest } from '../../apps/server/src/changes/change-requests/commands/approve-change-request.command';
import {
  openRotation,
  openRotationV2,
} from '../../apps/server/src/changes/change-requests/commands/open-rotation.command';
import {
  publishRepeatedRotation,
  publishRotation,
} from '../../apps/server/src/changes/change-requests/commands/publish-rotation.command';
import { rejectChangeRequest } from '../../apps/server/src/changes/change-requests/commands/reject-change-request.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { reencryptAllSecrets } from '../../apps/server/src/content/secret-values/commands/reencrypt-secrets.command';
import { putSecret, putSecretV3 } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { repeatSecret } from '../../apps/server/src/content/secrets/commands/repeat-secret.command';
import {
  undoSecret,
  undoSecretInEmergency,
  undoSecretV3,
} from '../../apps/server/src/content/secrets/commands/undo-secret.command';
import {
  startRotation,
  finishRepeatedRotation,
  finishRotation,
} from '../../apps/server/src/safety/rollouts/commands/roll-out-rotation.command';
import { type GoldenStep, step } from './golden-step';

const projectId = 'vault';
const secret = { projectId, name: 'db' };
const protection = { projectId, approvals: 1, undoHours: 0, emergency: 'admin' } as const;
const stages = JSON.stringify([{ percent: 100, seconds: 600 }]);
const apps = [{ app: 'shop', cut: 1_000, reportCut: null, picked: [{ instance: 'pod-1', pickedAt: 1 }] }];
/** Beyond the end of the log, so the validation is never stale. */
const checkedIndex = 1_000_000;
/** The log index of the step `rotation-last-start`. */
const lastStartIndex = 556;

const put = (version: number) => ({
  ...secret,
  version,
  sealed: `a~value ${version}`,
  expectedVersion: null,
  checkedIndex,
});
const urgent = (version: number) => ({
  ...put(version),
  emergency: { id: `leak-${version}`, reason: 'It has leaked.' },
});
const open = (requestId: string) => ({
  ...secret,
  requestId,
  sealed: `a~${requestId}`,
  note: null,
  keepPrevious: true,
});
const review = (requestId: string) => ({ requestId, hash: hash('sha256', requestId, 'hex'), note: null });
const start = (requestId: string) => ({ requestId, isDue: false, checkedIndex, apps });
const finish = { ...put(9), requestId: 'last', modIndex: lastStartIndex };

export const rotationSteps: readonly GoldenStep[] = [
  step('rotation-role', grantRole, { projectId, userId: 'fay', role: 'admin' }, 'root'),
  step(
    'rotation-protect',
    setProtectionV2,
    { ...protection, secrets: true, approvers: ['user:fay', 'group:sre'] },
    'fay',
  ),
  step('rotation-weaken', setProtectionV2, { ...protection, approvers: [] }, 'fay'),
  step('rotation-direct', putSecret, put(6), 'root'),
  step('rotation-of-no-secret', openRotation, { ...open('none'), name: 'none' }, 'root'),
  step('rotation-open', openRotation, open('plain'), 'root'),
  step('rotation-resealed', reencryptAllSecrets, { items: [{ ...secret, requestId: 'plain', sealed: 'b~plain' }] }),
  step('rotation-unapproved', publishRotation, { ...put(6), requestId: 'plain' }, 'root'),
  step('rotation-unlisted-reviewer', rejectChangeRequest, review('plain'), 'root'),
  step('rotation-approve', approveChangeRequest, review('plain'), 'fay'),
  step('rotation-publish', publishRotation, { ...put(6), requestId: 'plain' }, 'root'),
  step('rotation-late-undo', undoSecret, put(7), 'root'),
  step('rotation-emergency-undo', undoSecretInEmergency, urgent(7), 'root'),
  step('rotation-emergency-undo-twice', undoSecretInEmergency, urgent(8), 'root'),
  step('rotation-staged', openRotation, { ...open('staged'), stages }, 'root'),
  step('rotation-start-unapproved', startRotation, start('staged'), 'root'),
  step('rotation-staged-approve', approveChangeRequest, review('staged'), 'fay'),
  step('rotation-start', startRotation, start('staged'), 'root'),
  step('rotation-emergency-outdated', putSecretV3, urgent(9), 'root'),
  step('rotation-emergency-halts', putSecretV3, { ...urgent(8), keepPrevious: true }, 'root'),
  step('rotation-reject', rejectChangeRequest, review('staged'), 'fay'),
  step('rotation-last', openRotation, { ...open('last'), stages }, 'root'),
  step('rotation-last-approve', approveChangeRequest, review('last'), 'fay'),
  step('rotation-last-start', startRotation, start('last'), 'root'),
  step('rotation-finish', finishRotation, finish),
  step('rotation-finish-twice', finishRotation, finish),
  step('rotation-pending', openRotation, open('pending'), 'fay'),
];

export const undoWindowSteps: readonly GoldenStep[] = [
  step('undo-window-lengthen', setProtectionV2, { ...protection, undoHours: 24 }, 'root'),
  step('undo-window-not-reopened', undoSecretV3, put(10), 'root'),
  step('undo-window-emergency', undoSecretV3, urgent(10), 'root'),
  step('undo-window-rotate', putSecretV3, { ...urgent(11), keepPrevious: true }, 'root'),
  step('undo-window-open', undoSecretV3, put(12), 'fay'),
];

const working = { ...open('working'), stages, requireWork: true };

export const rotationWorkSteps: readonly GoldenStep[] = [
  step('rotation-work-ignoring-reads', openRotationV2, { ...working, ignore: '["reads"]' }, 'fay'),
  step('rotation-work', openRotationV2, working, 'fay'),
];

const repetition = { hasKeptValue: false };
const repeated = (requestId: string) => ({ ...put(13), requestId, repetition });
/** The log index of the step `repeat-start`. */
const repeatStartIndex = 741;
const repeatedFinish = { ...repeated('again-staged'), modIndex: repeatStartIndex };

export const repeatedSecretSteps: readonly GoldenStep[] = [
  step('repeat-unapproved', repeatSecret, { ...put(13), repetition }, 'root'),
  step('repeat-outdated', repeatSecret, { ...urgent(12), repetition }, 'root'),
  step('repeat-in-emergency', repeatSecret, { ...urgent(13), repetition }, 'root'),
  step('repeat-open', openRotation, open('again'), 'root'),
  step('repeat-publish-unapproved', publishRepeatedRotation, repeated('again'), 'root'),
  step('repeat-approve', approveChangeRequest, review('again'), 'fay'),
  step('repeat-publish', publishRepeatedRotation, repeated('again'), 'root'),
  step('repeat-staged', openRotation, { ...open('again-staged'), stages }, 'root'),
  step('repeat-staged-approve', approveChangeRequest, review('again-staged'), 'fay'),
  step('repeat-start', startRotation, start('again-staged'), 'root'),
  step('repeat-finish', finishRepeatedRotation, repeatedFinish),
  step('repeat-finish-twice', finishRepeatedRotation, repeatedFinish),
];
