/** A file that cannot be read, or a value that a format cannot hold. The message consists of full sentences. */
export class FileFormatError extends Error {
  constructor(
    message: string,
    /** One-based. Undefined if the error concerns the whole file. */
    readonly line?: number,
  ) {
    super(message);
  }
}

/** Something in a readable file that its author may not have intended. */
export interface FileWarning {
  /** One-based. */
  readonly line: number;
  readonly message: string;
}
