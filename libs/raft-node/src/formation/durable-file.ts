import { closeSync, existsSync, fsyncSync, openSync, readFileSync, renameSync, rmSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';

/** A small JSON file that is replaced atomically, so a crash cannot leave it half written. */
export class DurableFile<Content> {
  constructor(private readonly path: string) {}

  read(): Content | null {
    if (!existsSync(this.path)) return null;
    const text = readFileSync(this.path, 'utf8');
    try {
      return JSON.parse(text) as Content;
    } catch (error) {
      throw new Error(`${this.path} is not valid JSON. Undo any edit of it, or replace this node.`, { cause: error });
    }
  }

  write(content: Content): void {
    const tempPath = `${this.path}.draft`;
    const file = openSync(tempPath, 'w', 0o600);
    try {
      writeSync(file, JSON.stringify(content));
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(tempPath, this.path);
    this.syncDirectory();
  }

  remove(): void {
    if (!existsSync(this.path)) return;
    rmSync(this.path);
    this.syncDirectory();
  }

  private syncDirectory(): void {
    const directory = openSync(dirname(this.path), 'r');
    try {
      fsyncSync(directory);
    } finally {
      closeSync(directory);
    }
  }
}
