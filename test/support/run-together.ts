import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const root = join(__dirname, '..', '..');

/** Finds files by suffix. Returns their paths relative to the repository root. */
export function filesIn(folders: readonly string[], ending: string): readonly string[] {
  return folders.flatMap((folder) =>
    (readdirSync(join(root, folder), { recursive: true }) as string[])
      .filter((name) => name.endsWith(ending))
      .map((name) => join(folder, name)),
  );
}

/**
 * Runs the tests of these files in one module registry. Reloading the packages for each file would take longer than
 * most of the tests.
 */
export function runTogether(specs: readonly string[]): void {
  describe.each(specs)('%s', (spec) => {
    // Reset global state for the next file.
    afterAll(() => {
      jest.useRealTimers();
      jest.restoreAllMocks();
    });
    jest.requireActual(join(root, spec));
  });
}
