export const root: string;
/** Returns the selected test files of the group whose entry file has this absolute path. */
export function membersOf(entry: string): readonly string[];
