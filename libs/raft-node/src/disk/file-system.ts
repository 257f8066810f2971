/**
 * The file operations that the log needs. All calls are blocking: the log is synchronous code that runs in a worker
 * thread for the real file system, and inline for a simulated disk.
 */
export interface FileSystem {
  /** Durably creates the directory and any missing parents. */
  makeDirectory(directory: string): void;
  /** Returns the names in a directory, or an empty list if it does not exist. */
  list(directory: string): string[];
  /** Creates or truncates a file and preallocates `size` zero bytes, so that later syncs change no metadata. */
  create(path: string, size: number): OpenFile;
  open(path: string): OpenFile;
  rename(from: string, to: string): void;
  remove(path: string): void;
  /** Makes file creations, renames and removals in the directory durable. */
  syncDirectory(directory: string): void;
  /** Locks the directory for this process and returns an unlock function. Rejects with DirectoryInUse. */
  lock(directory: string): Promise<Unlock>;
  /**
   * Resolves when a stalled disk responds again. Returns undefined if it is not stalled. Only test file systems
   * implement this.
   */
  waitWhileStalled?(): Promise<void> | undefined;
}

/**
 * Unlocks a directory. `assertLockHeld`, which only the real file system provides, throws if another process has taken over
 * the lock.
 */
export type Unlock = (() => void) & { readonly assertLockHeld?: () => void };

export interface OpenFile {
  readonly size: number;
  /** Reads up to `length` bytes at `position`. Returns fewer at the end of the file. */
  readAt(position: number, length: number): Buffer;
  /** Writes all the bytes or throws. They are durable only after `sync`. */
  writeAt(position: number, bytes: Uint8Array): void;
  /**
   * Calls fdatasync. After an error, earlier writes may or may not be durable, and a successful retry proves nothing.
   */
  sync(): void;
  close(): void;
}

export class DirectoryInUse extends Error {
  override readonly name = 'DirectoryInUse';

  /** `pid` is the owner's PID, if known. */
  constructor(
    message: string,
    readonly pid?: number,
  ) {
    super(message);
  }
}
