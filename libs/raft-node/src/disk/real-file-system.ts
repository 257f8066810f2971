import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { lockDirectory, type LockWatch } from './directory-lock';
import type { FileSystem, OpenFile, Unlock } from './file-system';

const ZEROES = Buffer.alloc(1 << 20);

type Lock = Pick<LockWatch, 'assertLockHeld'> | undefined;

class RealFile implements OpenFile {
  constructor(
    private readonly descriptor: number,
    readonly size: number,
    private readonly lock: Lock,
  ) {}

  readAt(position: number, length: number): Buffer {
    const toRead = Math.max(0, Math.min(length, this.size - position));
    const bytes = Buffer.allocUnsafe(toRead);
    let bytesRead = 0;
    while (bytesRead < toRead) {
      const count = fs.readSync(this.descriptor, bytes, bytesRead, toRead - bytesRead, position + bytesRead);
      if (count === 0) break;
      bytesRead += count;
    }
    return bytes.subarray(0, bytesRead);
  }

  writeAt(position: number, bytes: Uint8Array): void {
    this.lock?.assertLockHeld();
    let written = 0;
    while (written < bytes.byteLength) {
      written += fs.writeSync(this.descriptor, bytes, written, bytes.byteLength - written, position + written);
    }
  }

  sync(): void {
    fs.fdatasyncSync(this.descriptor);
  }

  close(): void {
    fs.closeSync(this.descriptor);
  }
}

/**
 * The operating system's file system, accessed with blocking calls. DESIGN.md explains why it avoids libuv's thread
 * pool.
 */
export class RealFileSystem implements FileSystem {
  /** `directoryLock` is checked before each write, so nothing is written after the lock is lost. */
  constructor(private readonly directoryLock?: Lock) {}

  makeDirectory(directory: string): void {
    const firstCreated = fs.mkdirSync(directory, { recursive: true, mode: 0o700 });
    if (firstCreated === undefined) return;
    for (let created = directory; created.length >= firstCreated.length; created = dirname(created))
      this.syncDirectory(dirname(created));
  }

  list(directory: string): string[] {
    return fs.existsSync(directory) ? fs.readdirSync(directory) : [];
  }

  create(path: string, size: number): OpenFile {
    const file = new RealFile(fs.openSync(path, 'w+', 0o600), size, this.directoryLock);
    for (let offset = 0; offset < size; offset += ZEROES.length)
      file.writeAt(offset, ZEROES.subarray(0, Math.min(ZEROES.length, size - offset)));
    return file;
  }

  open(path: string): OpenFile {
    const descriptor = fs.openSync(path, 'r+');
    return new RealFile(descriptor, fs.fstatSync(descriptor).size, this.directoryLock);
  }

  rename(from: string, to: string): void {
    fs.renameSync(from, to);
  }

  remove(path: string): void {
    fs.unlinkSync(path);
  }

  syncDirectory(directory: string): void {
    // Windows cannot open a directory handle and does not need to, because NTFS journals its metadata.
    if (process.platform === 'win32') return;
    const descriptor = fs.openSync(directory, 'r');
    try {
      fs.fsyncSync(descriptor);
    } finally {
      fs.closeSync(descriptor);
    }
  }

  lock(directory: string): Promise<Unlock> {
    return lockDirectory(directory);
  }
}
