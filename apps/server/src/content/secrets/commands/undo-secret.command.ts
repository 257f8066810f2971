import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { keptValueOf } from '../../secret-values/secret.rules';
import { keptSecrets } from '../../secret-values/secrets.table';
import { withIntent } from '../../write-gate/change-intent.rules';
import { enforceSecretProtection, undoHoursOfRotation, type UndoWindow } from '../secret-protection.rules';
import { putSecret, writeSecret } from './put-secret.command';

function applyUndoWithin(undoWindow: UndoWindow): typeof putSecret.apply {
  return (state, payload, context) => {
    if (!keptValueOf(state, payload, context.atMs)) rejectNotKept(payload.name);
    enforceSecretProtection(state, { ...payload, undoWindow }, context);
    const result = writeSecret(state, payload, context);
    state.of(keptSecrets).delete(payload.projectId, payload.name);
    return result;
  };
}

/** Rotates a secret to its kept value, which the proposer has encrypted for the new version. */
export const undoSecret: typeof putSecret = defineCommand({
  ...putSecret,
  type: 'secret.undo',
  since: 5,
  apply: applyUndoWithin(({ undoHours }) => undoHours),
  audit: (payload, result) => ({
    ...putSecret.audit(payload, result),
    summary: withIntent(`undo the rotation of secret ${payload.name}`, payload),
  }),
});

/** Like version 1, but the payload may have `emergency`. */
export const undoSecretInEmergency: typeof putSecret = defineCommand({
  ...undoSecret,
  version: 2,
  since: 6,
});

/** Like version 2, but a rotation from before the protection has no undo window. */
export const undoSecretV3: typeof putSecret = defineCommand({
  ...undoSecret,
  version: 3,
  since: 7,
  apply: applyUndoWithin(undoHoursOfRotation),
});

export const rejectNotKept = (name: string): never =>
  reject('secret-not-kept', `The previous value of ${name} was not kept, or has expired. Set that value again.`);
