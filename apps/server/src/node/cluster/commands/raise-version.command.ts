import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { commonClusterVersion } from '../member.rules';

export interface ClusterVersionView {
  readonly clusterVersion: number;
}

/** Raises the cluster version to one that all members support. A node that does not support it halts at this entry. */
export const raiseVersion = defineCommand<ClusterVersionView, ClusterVersionView>({
  type: 'cluster.raise-version',
  version: 1,
  isAllowedBelowFloor: true,
  requires: theSystem,
  apply: (state, { clusterVersion }) => {
    // A member with an older build may have joined since this was proposed.
    if (clusterVersion <= commonClusterVersion(state)) state.raiseClusterVersion(clusterVersion);
    return { clusterVersion: state.clusterVersion };
  },
  audit: ({ clusterVersion: requested }, result) => ({
    subject: { type: 'cluster', id: 'version' },
    summary:
      result?.clusterVersion === requested
        ? `The cluster runs at version ${requested}`
        : `The cluster was to run at version ${requested}, which not all of its members understand`,
  }),
});
