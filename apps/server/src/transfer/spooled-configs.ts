import { randomUUID } from 'node:crypto';
import { open, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { canonicalText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';

export interface SpooledConfig {
  readonly key: string;
  /** The name of the schema. */
  readonly schema: string;
  /** Canonical JSON. */
  readonly content: string;
}

const bytesAtOnce = 256 * 1024;
const [tab, lineFeed] = [0x09, 0x0a];

/**
 * Spools the configs of an import to disk, one per line, because they are read several times and may not fit in memory.
 * Buffers are reused, because V8 is slow to free off-heap memory.
 */
export class SpooledConfigs {
  readonly #waiting = Buffer.allocUnsafeSlow(bytesAtOnce);
  #length = 0;

  private constructor(
    private readonly path: string,
    private readonly file: FileHandle,
  ) {}

  static async in(directory: string): Promise<SpooledConfigs> {
    const path = join(directory, `import-${randomUUID()}`);
    return new SpooledConfigs(path, await open(path, 'wx+', 0o600));
  }

  async add(key: string, schema: string, content: JsonValue): Promise<void> {
    // JSON text contains no raw tabs, so a tab is a safe separator.
    const line = `${JSON.stringify(key)}\t${JSON.stringify(schema)}\t${canonicalText(content)}\n`;
    const length = Buffer.byteLength(line);
    if (this.#length + length > bytesAtOnce) await this.flush();
    if (length > bytesAtOnce) await this.file.appendFile(line);
    else this.#length += this.#waiting.write(line, this.#length);
  }

  /** Call this before reading. */
  async flush(): Promise<void> {
    const length = this.#length;
    this.#length = 0;
    if (length > 0) await this.file.appendFile(this.#waiting.subarray(0, length));
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<SpooledConfig, void> {
    for await (const line of this.#lines()) {
      const first = line.indexOf(tab);
      const second = line.indexOf(tab, first + 1);
      const [key, schema] = [line.subarray(0, first), line.subarray(first + 1, second)].map(
        (bytes) => JSON.parse(bytes.toString()) as string,
      );
      yield { key: key ?? '', schema: schema ?? '', content: line.toString('utf8', second + 1) };
    }
  }

  /** A yielded line is valid only until the next one is requested, because the buffer is reused. */
  async *#lines(): AsyncGenerator<Buffer, void> {
    let buffer = Buffer.allocUnsafeSlow(bytesAtOnce);
    let [position, begun] = [0, 0];
    for (;;) {
      const { bytesRead } = await this.file.read(buffer, begun, buffer.length - begun, position);
      if (bytesRead === 0) return;
      position += bytesRead;
      const read = buffer.subarray(0, begun + bytesRead);
      let from = 0;
      for (let end = read.indexOf(lineFeed, begun); end >= 0; end = read.indexOf(lineFeed, from)) {
        yield read.subarray(from, end);
        from = end + 1;
      }
      begun = read.length - from;
      const next = begun === buffer.length ? Buffer.allocUnsafeSlow(2 * begun) : buffer;
      read.copy(next, 0, from);
      buffer = next;
    }
  }

  async remove(): Promise<void> {
    await this.file.close();
    await rm(this.path, { force: true });
  }
}
