import { anyUser } from '../../../access/users/users.permissions';
import {
  type PutSecret,
  putSecret,
  writeSecret,
  type WrittenSecret,
} from '../../../content/secrets/commands/put-secret.command';
import {
  keepCurrentValue,
  type Repeatable,
  repeatSecret,
  toRotation,
} from '../../../content/secrets/commands/repeat-secret.command';
import { defineCommand } from '../../../storage/consensus/command';
import { recordPublished } from '../../changesets/publication.rules';
import { requireNoStages, requirePublishableRotation } from '../rules/rotation.rules';

/** The proposer has encrypted the change request's value again, for the secret's next version. */
export interface PublishRotation extends PutSecret {
  readonly requestId: string;
}

/**
 * Publishes a change request that rotates a secret. It is a version of `secret.put`, because webhooks and the history
 * find rotations by that type.
 */
export const publishRotation = defineCommand<PublishRotation, WrittenSecret>({
  type: 'secret.put',
  version: 4,
  since: 6,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { changeRequest, rotation } = requirePublishableRotation(state, context, payload.requestId);
    requireNoStages(changeRequest);
    recordPublished(state, changeRequest, [], context);
    return writeSecret(state, { ...payload, keepPrevious: rotation.keepPrevious }, context);
  },
  audit: (payload, result) => ({
    ...putSecret.audit(payload, result),
    summary: `rotate secret ${payload.name} by change request ${payload.requestId}`,
  }),
});

/** Publishes a rotation whose value the secret already has. Only the change request changes. */
export const publishRepeatedRotation = defineCommand<PublishRotation & Repeatable, WrittenSecret>({
  type: repeatSecret.type,
  version: 2,
  since: 10,
  before: { command: publishRotation, payload: toRotation },
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { changeRequest } = requirePublishableRotation(state, context, payload.requestId);
    requireNoStages(changeRequest);
    recordPublished(state, changeRequest, [], context);
    return keepCurrentValue(state, payload, context);
  },
  audit(payload, result) {
    const record = repeatSecret.audit(payload, result);
    return { ...record, summary: `${record.summary} by change request ${payload.requestId}` };
  },
});
