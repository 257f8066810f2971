/** Must match the version in package.json; a test checks this. */
export const release = '0.9.0'; // x-release-please-version

/**
 * The highest cluster version that this build supports. A cluster runs at a version that all its nodes support: it
 * rises once the last node is upgraded, and never falls. Increment this when adding a command version or changing the
 * state format. Releases 0.1.0 to 0.9.0 support versions 1 to 9.
 */
export const newestClusterVersion = 10;

/** Releases 0.2.0 and 0.3.0 both report themselves as 0.1.0. Their cluster version tells them apart. */
export const releaseOf = (node: { readonly version: string; readonly clusterVersion: number }): string =>
  node.version === '0.1.0' ? `0.${node.clusterVersion}.0` : node.version;
