import { deletions } from '../../apps/server/src/consensus/deletions/deletions.table';
import { purgeProjectRows } from '../../apps/server/src/projects/commands/purge-project-rows.command';
import { removeProject } from '../../apps/server/src/projects/commands/remove-project.command';
import { removeSchema } from '../../apps/server/src/schemas/commands/remove-schema.command';
import { removeUser } from '../../apps/server/src/users/commands/remove-user.command';
import { removeWebhook } from '../../apps/server/src/webhooks/commands/remove-webhook.command';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';

/** Usually picks an item whose restore period has ended, if there is one. */
function pickExpiredId(a: GeneratorContext, kind: Parameters<GeneratorContext['deletedId']>[0]): string {
  const now = new Date(a.atMs).toISOString();
  const expired = [...a.state.of(deletions).all()].filter((one) => one.kind === kind && one.restorableUntil <= now);
  return expired.length > 0 && a.pick.chance(0.9) ? a.pick.of(expired).id : a.deletedId(kind);
}

const projectRemovals: readonly ProposalGenerator[] = [
  generatorFor(purgeProjectRows, (a) => ({ projectId: pickExpiredId(a, 'projects') })),
  generatorFor(removeProject, (a) => ({ projectId: pickExpiredId(a, 'projects') })),
];

/** Rarely accepted, because the one-day restore period has to pass first. */
export const removals: readonly ProposalGenerator[] = [
  ...projectRemovals,
  generatorFor(removeSchema, (a) => ({ schemaId: pickExpiredId(a, 'schemas') })),
  generatorFor(removeUser, (a) => ({ userId: pickExpiredId(a, 'users') })),
  generatorFor(removeWebhook, (a) => ({ webhookId: pickExpiredId(a, 'webhooks') })),
];

/** Extra weight for projects: they are rarely deleted, and a run may end soon after the restore period. */
export const frequentRemovals: readonly ProposalGenerator[] = [
  ...removals,
  ...projectRemovals,
  ...projectRemovals,
  ...projectRemovals,
];
