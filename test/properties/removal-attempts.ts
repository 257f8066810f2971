import { deletions } from '../../apps/server/src/consensus/deletions/deletions.table';
import { removePartOfProject } from '../../apps/server/src/projects/commands/remove-part-of-project.command';
import { removeProject } from '../../apps/server/src/projects/commands/remove-project.command';
import { removeSchema } from '../../apps/server/src/schemas/commands/remove-schema.command';
import { removeUser } from '../../apps/server/src/users/commands/remove-user.command';
import { removeWebhook } from '../../apps/server/src/webhooks/commands/remove-webhook.command';
import type { Maker } from './attempt';
import { makes } from './attempt';
import type { Surroundings } from './surroundings';

/** Usually picks an item whose restore period has ended, if there is one. */
function overId(a: Surroundings, kind: Parameters<Surroundings['deletedId']>[0]): string {
  const now = new Date(a.atMs).toISOString();
  const over = [...a.state.of(deletions).all()].filter((one) => one.kind === kind && one.restorableUntil <= now);
  return over.length > 0 && a.pick.chance(0.9) ? a.pick.of(over).id : a.deletedId(kind);
}

const ofProjects: readonly Maker[] = [
  makes(removePartOfProject, (a) => ({ projectId: overId(a, 'projects') })),
  makes(removeProject, (a) => ({ projectId: overId(a, 'projects') })),
];

/** Rarely accepted, because the one-day restore period has to pass first. */
export const removals: readonly Maker[] = [
  ...ofProjects,
  makes(removeSchema, (a) => ({ schemaId: overId(a, 'schemas') })),
  makes(removeUser, (a) => ({ userId: overId(a, 'users') })),
  makes(removeWebhook, (a) => ({ webhookId: overId(a, 'webhooks') })),
];

/** Extra weight for projects: they are rarely deleted, and a run may end soon after the restore period. */
export const frequentRemovals: readonly Maker[] = [...removals, ...ofProjects, ...ofProjects, ...ofProjects];
