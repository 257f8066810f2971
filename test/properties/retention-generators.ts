import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import { eraseVersions } from '../../apps/server/src/changes/retention/commands/erase-versions.command';
import { pruneVersions } from '../../apps/server/src/changes/retention/commands/prune-versions.command';
import { setRetention } from '../../apps/server/src/changes/retention/commands/set-retention.command';
import { eraseProjectHistory } from '../../apps/server/src/changes/retention/deleted-projects/erase-project-history.command';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';

/** Prefers a config that has old versions. */
function aRemoval(context: GeneratorContext) {
  const { state, pick } = context;
  const updated = [...state.of(configs).all()].filter(({ version }) => version > 1);
  const {
    projectId,
    key,
    version = 2,
  } = updated.length > 0 && pick.chance(0.8) ? pick.of(updated) : { ...context.pickConfig(), version: undefined };
  return {
    version: 1 + pick.below(version),
    checked: { projectId, key, itemIndexes: [], checkedIndex: context.checkedIndex() },
  };
}

export const retentionGenerators: readonly ProposalGenerator[] = [
  generatorFor(setRetention, (context) => ({
    projectId: aRemoval(context).checked.projectId,
    policy: context.orNull(() => ({ versions: 1 + context.pick.below(2), days: context.pick.below(2) })),
  })),
  generatorFor(pruneVersions, (context) => {
    const { version, checked } = aRemoval(context);
    return { ...checked, range: [1 + context.pick.below(version), version] as const };
  }),
  generatorFor(eraseVersions, (context) => {
    const { version, checked } = aRemoval(context);
    return { ...checked, versions: [version], dependencies: [] };
  }),
  // The part is before the first entry, because `redactedRow` does not model what a project's erasure clears.
  generatorFor(eraseProjectHistory, (context) => ({
    projectId: context.pick.chance(0.5) ? context.projectId() : context.newId('purged'),
    firstIndex: 0,
    lastIndex: 0,
  })),
];
