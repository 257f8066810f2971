/** Must match the version in package.json; a test checks this. */
export const release = '0.10.0'; // x-release-please-version

/**
 * The highest cluster version that this build supports. A cluster runs at a version that all its nodes support: it
 * rises once the last node is upgraded, and never falls. Increment this when adding a command version or changing the
 * state format. Releases 0.1.0 to 0.9.0 support versions 1 to 9.
 */
export const newestClusterVersion = 10;

/**
 * The lowest cluster version at which this build serves, which is the newest version of the previous release. Below it,
 * a node only replays its log and raises the version, so no other code needs to handle an older cluster when it proposes.
 */
export const clusterVersionFloor = 9;

/** The upgrade step for a cluster in which some node does not support `clusterVersionFloor`. */
export const fullStopUpgradeStep =
  'To upgrade from a release before 0.9.0, stop all nodes first, then start the new release';
