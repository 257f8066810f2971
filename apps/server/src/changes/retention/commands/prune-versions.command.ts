import type { ConfigName } from '../../../common/config-name';
import { lastVersionOf } from '../../changesets/changeset.rules';
import { configSubject } from '../../../content/configs/config.rules';
import { configs } from '../../../content/configs/tables/configs.table';
import { includesVersion, type VersionRange } from '../../../content/configs/removed-versions.rules';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { type CheckedRemoval, dependenciesInState, isCheckOutdated, removeContents } from '../retention.rules';
import { retentionPolicies } from '../retention.table';

export interface PruneVersions extends CheckedRemoval {
  readonly range: VersionRange;
}

/** Returns the newest version that is not among the last `keptCount`. A final deletion does not count. */
export function lastPrunableVersion(state: StateView, config: ConfigName, keptCount: number): number {
  const current = state.of(configs).get(config.projectId, config.key);
  const lastWithContent = current ? current.version : lastVersionOf(state, config) - 1;
  return lastWithContent - keptCount;
}

/**
 * Prunes one range of versions, unless the policy or a dependency has changed since the leader chose it. It leaves no
 * audit record, because there can be one such command for every write. Setting the policy is audited instead.
 */
export const pruneVersions = defineCommand<PruneVersions, { readonly isPruned: boolean }>({
  type: 'retention.prune',
  version: 1,
  since: 4,
  requires: theSystem,
  isAudited: false,
  apply(state, payload, { index, at }) {
    const { projectId, range, checkedIndex } = payload;
    const policy = state.of(retentionPolicies).get(projectId);
    const isPruned =
      policy !== undefined &&
      policy.modIndex <= checkedIndex &&
      range[1] <= lastPrunableVersion(state, payload, policy.versions) &&
      !isCheckOutdated(state, payload) &&
      !dependenciesInState(state, payload, at).some(({ version }) => includesVersion([range], version));
    if (isPruned) removeContents(state, payload, [range], 'pruned', index);
    return { isPruned };
  },
  audit: (payload) => ({ subject: configSubject(payload), summary: `prune versions of config ${payload.key}` }),
});
