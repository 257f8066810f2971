import { randomUUID } from 'node:crypto';
import { type FileHandle, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { canonicalText } from '@config-guardian/values';
import type { ConfigEntry } from './file-entries';

export interface SpooledConfig extends ConfigEntry {
  /** Canonical JSON. */
  readonly content: string;
}

const bufferBytes = 256 * 1024;
const [tab, lineFeed] = [0x09, 0x0a];

/**
 * Spools the configs of an import to disk, one per line, because they are read several times and may not fit in memory.
 * Buffers are reused, because V8 is slow to free off-heap memory.
 */
export class SpooledConfigs {
  readonly #writeBuffer = Buffer.allocUnsafeSlow(bufferBytes);
  #bufferedBytes = 0;

  private constructor(
    private readonly path: string,
    private readonly file: FileHandle,
  ) {}

  static async create(directory: string): Promise<SpooledConfigs> {
    const path = join(directory, `import-${randomUUID()}`);
    return new SpooledConfigs(path, await open(path, 'wx+', 0o600));
  }

  /** Returns the config's content as canonical JSON. */
  async add({ key, schema, content, hasTemplates, expectedVersion }: ConfigEntry): Promise<string> {
    const text = canonicalText(content);
    // JSON text contains no raw tabs, so a tab is a safe separator.
    const line = `${JSON.stringify({ key, schema, hasTemplates, expectedVersion })}\t${text}\n`;
    const length = Buffer.byteLength(line);
    if (this.#bufferedBytes + length > bufferBytes) await this.flush();
    if (length > bufferBytes) await this.file.appendFile(line);
    else this.#bufferedBytes += this.#writeBuffer.write(line, this.#bufferedBytes);
    return text;
  }

  /** Call this before reading. */
  async flush(): Promise<void> {
    const length = this.#bufferedBytes;
    this.#bufferedBytes = 0;
    if (length > 0) await this.file.appendFile(this.#writeBuffer.subarray(0, length));
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<SpooledConfig, void> {
    for await (const line of this.#lines()) {
      const tabAt = line.indexOf(tab);
      const fields = JSON.parse(line.toString('utf8', 0, tabAt)) as Omit<ConfigEntry, 'content'>;
      yield { content: line.toString('utf8', tabAt + 1), ...fields };
    }
  }

  /** A yielded line is valid only until the next one is requested, because the buffer is reused. */
  async *#lines(): AsyncGenerator<Buffer, void> {
    let buffer = Buffer.allocUnsafeSlow(bufferBytes);
    let [position, partialBytes] = [0, 0];
    for (;;) {
      const { bytesRead } = await this.file.read(buffer, partialBytes, buffer.length - partialBytes, position);
      if (bytesRead === 0) return;
      position += bytesRead;
      const data = buffer.subarray(0, partialBytes + bytesRead);
      let from = 0;
      for (let end = data.indexOf(lineFeed, partialBytes); end >= 0; end = data.indexOf(lineFeed, from)) {
        yield data.subarray(from, end);
        from = end + 1;
      }
      partialBytes = data.length - from;
      // Move the unfinished line to the front, and grow the buffer if that line fills it.
      const next = partialBytes === buffer.length ? Buffer.allocUnsafeSlow(2 * partialBytes) : buffer;
      data.copy(next, 0, from);
      buffer = next;
    }
  }

  async remove(): Promise<void> {
    await this.file.close();
    await rm(this.path, { force: true });
  }
}
