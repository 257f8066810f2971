/** The version in package.json; a test holds that it is. */
export const release = '0.4.0'; // x-release-please-version

/**
 * A cluster runs at a version that all its members understand. It is raised when the last of them runs a newer build,
 * and never lowered. A build that brings a new command version, or changes what the state is, makes this one greater.
 * Release 0.1.0 understands 1, 0.2.0 understands 2, and 0.3.0 understands 3.
 */
export const newestClusterVersion = 4;

/** Releases 0.2.0 and 0.3.0 both report themselves as 0.1.0. Their cluster version tells them apart. */
export const releaseOf = (node: { readonly version: string; readonly clusterVersion: number }): string =>
  node.version === '0.1.0' ? `0.${node.clusterVersion}.0` : node.version;
