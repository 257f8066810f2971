/** The deepest nesting that `MAX_DEPTH` can allow. A server usually allows less, and then reports the value itself. */
export const maxFileDepth = 1_000;

/** A sentence without a full stop. */
export const tooDeepMessage = `The value is nested too deeply: a file may have at most ${maxFileDepth} levels`;

/** A config has at most 2 MiB as JSON. Indentation, comments and UTF-16 can make its file several times larger. */
export const maxFileMiB = 16;
