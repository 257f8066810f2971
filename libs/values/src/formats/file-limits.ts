/** The deepest nesting that `MAX_DEPTH` can allow. A server usually allows less, and then reports the value itself. */
export const maxFileDepth = 1_000;

/** A sentence without a full stop. */
export const tooDeepMessage = `The value is nested too deeply: a file may have at most ${maxFileDepth} levels`;

/** The most that `MAX_CONTENT_BYTES` and `MAX_SCHEMA_BYTES` can allow. */
export const maxFileContentBytes = 2 * 1024 ** 2;

export const tooLargeMessage = `The content is larger than ${maxFileContentBytes / 1024 ** 2} MiB as JSON, which no server accepts. Split it into several configs.`;

/** Indentation, comments and UTF-16 can make a file several times larger than its content. */
export const maxFileMiB = 16;
