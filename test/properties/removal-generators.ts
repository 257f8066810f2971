import { deletions } from '../../apps/server/src/storage/consensus/deletions/deletions.table';
import { purgeProjectRows } from '../../apps/server/src/access/projects/commands/purge-project-rows.command';
import { removeProject } from '../../apps/server/src/access/projects/commands/remove-project.command';
import { removeSchema } from '../../apps/server/src/content/schemas/commands/remove-schema.command';
import { eraseUser } from '../../apps/server/src/access/users/commands/erase-user.command';
import { removeUser, removeUserKeepingName } from '../../apps/server/src/access/users/commands/remove-user.command';
import { removeWebhook } from '../../apps/server/src/webhooks/commands/remove-webhook.command';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import type { GeneratorContext } from './generator-context';

/** Usually picks an item whose restore period has ended, if there is one. */
function pickExpiredId(context: GeneratorContext, kind: Parameters<GeneratorContext['deletedId']>[0]): string {
  const now = new Date(context.atMs).toISOString();
  const expired = [...context.state.of(deletions).all()].filter(
    (one) => one.kind === kind && one.restorableUntil <= now,
  );
  return expired.length > 0 && context.pick.chance(0.9) ? context.pick.of(expired).id : context.deletedId(kind);
}

const projectRemovals: readonly ProposalGenerator[] = [
  generatorFor(purgeProjectRows, (context) => ({ projectId: pickExpiredId(context, 'projects') })),
  generatorFor(removeProject, (context) => ({ projectId: pickExpiredId(context, 'projects') })),
];

/** Rarely accepted, because the one-day restore period has to pass first. */
export const removalGenerators: readonly ProposalGenerator[] = [
  ...projectRemovals,
  generatorFor(removeSchema, (context) => ({ schemaId: pickExpiredId(context, 'schemas') })),
  generatorFor(removeUser, (context) => ({ userId: pickExpiredId(context, 'users') })),
  generatorFor(removeUserKeepingName, (context) => ({ userId: pickExpiredId(context, 'users') })),
  generatorFor(eraseUser, (context) => ({ userId: pickExpiredId(context, 'users') })),
  generatorFor(removeWebhook, (context) => ({ webhookId: pickExpiredId(context, 'webhooks') })),
];

/** Extra weight for projects: they are rarely deleted, and a run may end soon after the restore period. */
export const frequentRemovalGenerators: readonly ProposalGenerator[] = [
  ...removalGenerators,
  ...projectRemovals,
  ...projectRemovals,
  ...projectRemovals,
];
