import type { Caller } from '../common/caller';
import { reject } from '../common/problems/rejected';
import type { ApplyContext } from '../storage/consensus/command';
import type { StateView } from '../storage/consensus/state/state';
import type { WritableState } from '../storage/consensus/state/transaction';
import { environmentsOf } from '../access/projects/environment.rules';
import { roleOf } from '../access/roles/roles.permissions';
import { requireActor } from '../access/users/users.permissions';
import type { WebhookFormat } from './webhook.entity';
import type { WebhookRow } from './webhook.rules';
import { webhooks } from './webhooks.table';

/** The settings added in version 2 of the webhook commands. */
export interface V2Settings {
  readonly format?: WebhookFormat;
  readonly includeEnvironments?: boolean;
}

export function applyV2Settings(
  state: WritableState,
  webhook: WebhookRow,
  { format = webhook.format ?? 'standard', includeEnvironments }: V2Settings,
  context: ApplyContext,
): WebhookRow {
  const environmentsSince = webhook.environmentsSince ?? null;
  const includesEnvironments = includeEnvironments ?? environmentsSince !== null;
  if (includesEnvironments && environmentsSince === null) requireAdminInEnvironments(state, webhook, context);
  return state.of(webhooks).put({
    ...webhook,
    format: format === 'standard' ? null : format,
    environmentsSince: includesEnvironments ? (environmentsSince ?? context.index) : null,
  });
}

/**
 * Requires the admin role in each environment of the project, because a project admin may have no access to an
 * environment such as production.
 */
export function requireAdminInEnvironments(state: StateView, { projectId }: WebhookRow, context: Caller): void {
  if (requireActor(state, context).isAdmin) return;
  for (const environment of environmentsOf(state, projectId))
    if (roleOf(state, context, environment.projectId) !== 'admin')
      reject('forbidden', 'To include the environments, this needs the role admin in each of them.');
}
