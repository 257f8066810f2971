import { readdirSync } from 'node:fs';

/** The versions of all recorded releases. */
export const releaseNames: readonly string[] = readdirSync(__dirname, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && /^\d/.test(entry.name))
  .map(({ name }) => name);
