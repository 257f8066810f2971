import { extendedProtection } from '../../../access/projects/protection.rules';
import { projectRole } from '../../../access/roles/roles.permissions';
import { reject } from '../../../common/problems/rejected';
import { secrets, pendingSecrets } from '../../../content/secret-values/secrets.table';
import type { SecretName } from '../../../content/secrets/commands/put-secret.command';
import { findStagesRejection, rotationTitle } from '../../../content/secrets/secret-protection.rules';
import type { Rotation } from '../../../content/secrets/secret-protection.rules';
import type { RequestOptions } from '../../../content/write-gate/change-intent.rules';
import { optionsOf } from '../../../content/write-gate/change-intent.rules';
import { uneditableRequestRow, recordEvent } from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/write-gate/tables/change-request.table';
import { defineCommand } from '../../../storage/consensus/command';
import { findSuperseded } from '../rules/author-access.rules';
import { requireStageableConfigs } from '../rules/rotation.rules';
import type { ChangeRequestResult } from '../rules/write-change-request.rules';
import { enforceChangeRequestLimit, resultOf, changeRequestAuditNote } from '../rules/write-change-request.rules';
import { withdraw } from './open-change-request.command';

export interface OpenRotation extends SecretName, Omit<RequestOptions, 'reverts' | 'confirm'> {
  readonly requestId: string;
  /** The new value, encrypted for the change request. */
  readonly sealed: string;
  readonly note: string | null;
  readonly keepPrevious: boolean;
}

/** Opens a change request that rotates a secret. It replaces the author's earlier one for that secret. */
export const openRotation = defineCommand<OpenRotation, ChangeRequestResult>({
  type: 'request.open-rotation',
  version: 1,
  since: extendedProtection.since,
  requires: projectRole('editor'),
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { requestId, projectId, name, sealed, note, keepPrevious } = payload;
    const current =
      state.of(secrets).get(projectId, name) ??
      reject('secret-not-found', `The secret ${name} does not exist. Create it without a change request.`);
    // Change requests with the same author and `source` supersede each other. Users can give any `source` to an ordinary
    // change request, so only rotations count here.
    const source = `secret ${name}`;
    const affectedProjects = [{ projectId }];
    const replaced = findSuperseded(state, context, source, affectedProjects).filter(({ rotation }) => rotation);
    // The withdrawal precedes the checks, because it frees a place under the limit. A rejection rolls it back.
    for (const earlier of replaced)
      withdraw(state, earlier, 'A newer rotation by the same author replaces it.', context);
    enforceChangeRequestLimit(state, projectId);
    if (payload.stages) requireStageableConfigs(state, payload);
    const stagesRejection = findStagesRejection(state, payload, name);
    if (stagesRejection) throw stagesRejection;

    const rotation = JSON.stringify({ name, replacedVersion: current.version, keepPrevious } satisfies Rotation);
    const changeRequest = state.of(changeRequests).put({
      ...uneditableRequestRow({ id: requestId, projectId, title: rotationTitle(name) }, context),
      ...optionsOf(payload),
      tokenId: context.token?.tokenId ?? null,
      source,
      rotation,
    });
    state.of(pendingSecrets).put({ requestId, projectId, name, sealed, modIndex: context.index });
    recordEvent(state, changeRequest, affectedProjects, { type: 'opened', note }, context);
    return resultOf(state, changeRequest);
  },
  audit: ({ requestId, projectId, name }) =>
    changeRequestAuditNote('open', requestId, { id: requestId, title: rotationTitle(name), projectId }),
});
