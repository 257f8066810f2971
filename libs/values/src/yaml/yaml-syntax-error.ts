/** Thrown for text that is not accepted as YAML. */
export class YamlSyntaxError extends Error {
  constructor(
    /** A sentence without a full stop. */
    message: string,
    /** 1-based. */
    readonly line: number,
    readonly column: number,
  ) {
    super(message);
  }
}
