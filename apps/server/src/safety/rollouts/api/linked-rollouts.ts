// Finds the rollouts in which projects take part as consumers.
import { projects } from '../../../access/projects/projects.table';
import { everLinkedOwnersOf } from '../../../content/secret-values/secret.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import type { StateView } from '../../../storage/consensus/state/state';
import { consumersOf } from '../rule/consumers.rules';

/** Returns the other projects from which one of these links configs, or once did. */
export function ownersLinkedBy(state: StateView, projectIds: readonly string[]): readonly string[] {
  const ownerIds = new Set(projectIds.flatMap((projectId) => everLinkedOwnersOf(state, projectId)));
  return [...ownerIds].filter((id) => !projectIds.includes(id) && state.of(projects).get(id));
}

export const hasConsumerIn = (rollout: Rollout, projectIds: ReadonlySet<string>): boolean =>
  consumersOf(rollout).some(({ projectId }) => projectIds.has(projectId));

/** Matches a row of `rollout_events` whose owner, or one of whose consumers, is among the projects in $1. */
export const concernsProjectsSql = `(project_id = ANY ($1) OR EXISTS (
    SELECT FROM json_array_elements(consumers::json) AS consumer WHERE consumer ->> 'projectId' = ANY ($1)))`;
