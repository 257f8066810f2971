import { join } from 'node:path';
import { membersOf, root } from './test-files.cjs';

/** Runs the test files of a group in one module registry. `entry` is the `__filename` of the group's entry file. */
export function runGroup(entry: string): void {
  describe.each(membersOf(entry))('%s', (file) => {
    afterAll(() => {
      jest.useRealTimers();
      jest.restoreAllMocks();
    });
    jest.requireActual(join(root, file));
  });
}
