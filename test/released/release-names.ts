import { readdirSync } from 'node:fs';

/** The versions of all recorded releases. */
export const releaseNames: readonly string[] = readdirSync(__dirname, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && /^\d/.test(entry.name))
  .map(({ name }) => name)
  .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** `npm test` checks the newest release, and the slow tests check the older ones. */
export const newestRelease = releaseNames.at(-1) ?? '';
export const olderReleases = releaseNames.slice(0, -1);
