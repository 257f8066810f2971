export const root: string;
/** Returns the selected test files of the group whose entry file has this absolute path. */
export function membersOf(entry: string): readonly string[];
/** Returns the test files at or below these paths, relative to the repository. */
export function testFiles(paths: readonly string[]): readonly string[];
export function kindOf(file: string): string | undefined;
