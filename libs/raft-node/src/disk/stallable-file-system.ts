import type { FileSystem, OpenFile } from './file-system';

/** Wraps a file system so that tests can make it hang on demand. */
export class StallableFileSystem implements FileSystem {
  private stall: { readonly ended: Promise<void>; readonly end: () => void } | undefined;

  constructor(private readonly inner: FileSystem) {}

  waitWhileStalled(): Promise<void> | undefined {
    return this.stall?.ended;
  }

  beginStall(): void {
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => (end = resolve));
    this.stall ??= { ended, end };
  }

  endStall(): void {
    this.stall?.end();
    this.stall = undefined;
  }

  makeDirectory(directory: string): void {
    this.inner.makeDirectory(directory);
  }

  list(directory: string): string[] {
    return this.inner.list(directory);
  }

  create(path: string, size: number): OpenFile {
    return this.inner.create(path, size);
  }

  open(path: string): OpenFile {
    return this.inner.open(path);
  }

  rename(from: string, to: string): void {
    this.inner.rename(from, to);
  }

  remove(path: string): void {
    this.inner.remove(path);
  }

  syncDirectory(directory: string): void {
    this.inner.syncDirectory(directory);
  }

  lock(directory: string): Promise<() => void> {
    return this.inner.lock(directory);
  }
}
