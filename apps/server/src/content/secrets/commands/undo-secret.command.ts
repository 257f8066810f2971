import { extendedProtection } from '../../../access/projects/protection.rules';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { keptValueOf } from '../../secret-values/secret.rules';
import { keptSecrets } from '../../secret-values/secrets.table';
import { withIntent } from '../../write-gate/change-intent.rules';
import { enforceSecretProtection } from '../secret-protection.rules';
import { putSecret, writeSecret } from './put-secret.command';

/** Rotates a secret to its kept value, which the proposer has encrypted for the new version. */
export const undoSecret: typeof putSecret = defineCommand({
  ...putSecret,
  type: 'secret.undo',
  since: 5,
  apply(state, payload, context) {
    if (!keptValueOf(state, payload, context.atMs)) rejectNotKept(payload.name);
    enforceSecretProtection(state, { ...payload, isUndo: true }, context);
    const result = writeSecret(state, payload, context);
    state.of(keptSecrets).delete(payload.projectId, payload.name);
    return result;
  },
  audit: (payload, result) => ({
    ...putSecret.audit(payload, result),
    summary: withIntent(`undo the rotation of secret ${payload.name}`, payload),
  }),
});

/** Like version 1, but the payload has `emergency`. */
export const undoSecretInEmergency: typeof putSecret = defineCommand({
  ...undoSecret,
  version: 2,
  ...extendedProtection,
});

export const rejectNotKept = (name: string): never =>
  reject('secret-not-kept', `The previous value of ${name} was not kept, or has expired. Set that value again.`);
