// Setting a secret to its current value changes nothing. It still goes through the log: the response confirms a guess
// to an editor, who may not read the secret, so it must leave an audit record.
import { projectRole } from '../../../access/roles/roles.permissions';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { secrets } from '../../secret-values/secrets.table';
import { withIntent } from '../../write-gate/change-intent.rules';
import { authorizeDirectWrite } from '../secret-protection.rules';
import {
  type DirectSecretWrite,
  haltRotations,
  type PutSecret,
  putSecretV3,
  requireVersion,
  type WrittenSecret,
} from './put-secret.command';

export interface Repeatable {
  /** Set if the proposer has found that the secret already has the value. */
  readonly repetition?: { readonly hasKeptValue: boolean };
}

export const repeatSecret = defineCommand<DirectSecretWrite & Repeatable, WrittenSecret>({
  type: 'secret.repeat',
  version: 1,
  since: 10,
  before: { command: putSecretV3, payload: (payload) => ({ ...toRotation(payload), keepPrevious: false }) },
  requires: projectRole('editor'),
  allowsApiTokens: true,
  apply(state, payload, context) {
    authorizeDirectWrite(state, payload, context, context.atMs);
    return keepCurrentValue(state, payload, context);
  },
  audit: ({ projectId, name, emergency }, result) => ({
    subject: { type: 'secret', id: name, projectId },
    summary: withIntent(`repeat the current value of secret ${name}`, { emergency }),
    versionBefore: result?.version,
    versionAfter: result?.version,
  }),
});

/** Checks that the compared value is still the current one, and halts the rollouts that would replace it. */
export function keepCurrentValue(state: WritableState, write: PutSecret, context: ApplyContext): WrittenSecret {
  const { projectId, name, version: nextVersion, expectedVersion } = write;
  const current = state.of(secrets).get(projectId, name);
  requireVersion(current, expectedVersion);
  // `schema-changed` makes the proposer retry, and compare the value again.
  if (!current?.sealed || current.version + 1 !== nextVersion) return reject('schema-changed');
  haltRotations(state, write, `The secret ${name} was set to its current value.`, context);
  return { name, version: current.version, isUnchanged: true };
}

/** During an upgrade, the value is written again, unless that would discard the value that an undo restores. */
export function toRotation<Payload extends PutSecret & Repeatable>({ repetition, ...write }: Payload) {
  if (!repetition?.hasKeptValue) return write;
  return reject('cluster-upgrading', {
    detail: `The secret ${write.name} cannot be set to this value until every node is upgraded. Nothing was changed.`,
    retryAfterSeconds: 5,
  });
}
