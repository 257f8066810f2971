import { projectRole } from '../../../access/roles/roles.permissions';
import type { Caller } from '../../../common/caller';
import { reject } from '../../../common/problems/rejected';
import { secrets, pendingSecrets } from '../../../content/secret-values/secrets.table';
import type { SecretName } from '../../../content/secrets/commands/put-secret.command';
import { findStagesRejection, type Rotation, rotationTitle } from '../../../content/secrets/secret-protection.rules';
import { optionsOf, type RequestOptions } from '../../../content/write-gate/change-intent.rules';
import { uneditableRequestRow, recordEvent } from '../../../content/write-gate/change-request.rules';
import { findIgnoredReadsRejection } from '../../../content/write-gate/safeguards.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { findSuperseded } from '../rules/author-access.rules';
import { requireStageableConfigs } from '../rules/rotation.rules';
import {
  changeRequestAuditNote,
  type ChangeRequestResult,
  enforceChangeRequestLimit,
  resultOf,
} from '../rules/write-change-request.rules';
import { withdraw } from './open-change-request.command';

export interface OpenRotation extends SecretName, Omit<RequestOptions, 'reverts' | 'confirm' | 'isRollback'> {
  readonly requestId: string;
  /** The new value, encrypted for the change request. */
  readonly sealed: string;
  readonly note: string | null;
  readonly keepPrevious: boolean;
}

const sourceOf = (name: string): string => `secret ${name}`;

/**
 * Change requests with the same author and `source` supersede each other. Users can give any `source` to an ordinary
 * change request, so only rotations count here.
 */
export const findReplacedRotations = (
  state: StateView,
  author: Caller,
  secret: SecretName,
): readonly ChangeRequestEntity[] =>
  findSuperseded(state, author, sourceOf(secret.name), [secret]).filter(({ rotation }) => rotation);

/** Opens a change request that rotates a secret. It replaces the author's earlier one for that secret. */
export const openRotation = defineCommand<OpenRotation, ChangeRequestResult>({
  type: 'request.open-rotation',
  version: 1,
  since: 6,
  requires: projectRole('editor'),
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { requestId, projectId, name, sealed, note, keepPrevious } = payload;
    const current =
      state.of(secrets).get(projectId, name) ??
      reject('secret-not-found', `The secret ${name} does not exist. Create it without a change request.`);
    // The withdrawal precedes the checks, because it frees a place under the limit. A rejection rolls it back.
    for (const earlier of findReplacedRotations(state, context, payload))
      withdraw(state, earlier, 'A newer rotation by the same author replaces it.', context);
    enforceChangeRequestLimit(state, projectId);
    if (payload.stages) requireStageableConfigs(state, payload);
    const stagesRejection = findStagesRejection(state, payload, name) ?? findIgnoredReadsRejection(state, payload);
    if (stagesRejection) throw stagesRejection;

    const rotation = JSON.stringify({ name, replacedVersion: current.version, keepPrevious } satisfies Rotation);
    const changeRequest = state.of(changeRequests).put({
      ...uneditableRequestRow({ id: requestId, projectId, title: rotationTitle(name) }, context),
      ...optionsOf(payload),
      tokenId: context.token?.tokenId ?? null,
      source: sourceOf(name),
      rotation,
    });
    state.of(pendingSecrets).put({ requestId, projectId, name, sealed, modIndex: context.index });
    recordEvent(state, changeRequest, [{ projectId }], { type: 'opened', note }, context);
    return resultOf(state, changeRequest);
  },
  audit: ({ requestId, projectId, name }) =>
    changeRequestAuditNote('open', requestId, { id: requestId, title: rotationTitle(name), projectId }),
});

/** Like version 1, but the payload may have `requireWork`. */
export const openRotationV2 = defineCommand({ ...openRotation, version: 2, since: 8 });
