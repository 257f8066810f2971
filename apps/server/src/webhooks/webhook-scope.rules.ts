import type { StateView } from '../storage/consensus/state/state';
import { environments } from '../access/projects/projects.table';
import type { WebhookEntity } from './webhook.entity';

/** The projects whose events a webhook receives. */
export interface WebhookScope {
  readonly projectId: string;
  /** Includes soft-deleted environments, whose earlier events may still need to be delivered. */
  readonly environmentIds: readonly string[];
  /** The log index from which the webhook includes environments, or undefined if it does not. */
  readonly environmentsSince: number | undefined;
}

export function scopeOf(
  state: StateView,
  { projectId, environmentsSince }: Pick<WebhookEntity, 'projectId' | 'environmentsSince'>,
): WebhookScope {
  const environmentIds = Array.from(
    state.withDeleted(environments).list('byParent', [projectId]),
    (row) => row.projectId,
  );
  return { projectId, environmentIds, environmentsSince: environmentsSince ?? undefined };
}
