import { StringDecoder } from 'node:string_decoder';

/** One block of a server-sent event stream. A block without `data` only advances the position. */
export interface StreamBlock {
  readonly id: string | undefined;
  readonly event: string | undefined;
  readonly data: string | undefined;
  /** The maximum age of the node's state, in milliseconds. */
  readonly age: string | undefined;
}

type Field = keyof StreamBlock;
const fields: ReadonlySet<string> = new Set<Field>(['id', 'event', 'data', 'age']);

/**
 * Parses server-sent events from chunks of any size. A block that does not end with an empty line is incomplete and is
 * ignored.
 */
export class EventParser {
  readonly #decoder = new StringDecoder('utf8');
  /** The chunks of the current incomplete line. */
  #lineChunks: string[] = [];
  #block: Partial<Record<Field, string>> = {};

  constructor(private readonly onBlock: (block: StreamBlock) => void) {}

  push(chunk: Buffer): void {
    const text = this.#decoder.write(chunk);
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.#lineChunks.push(text.slice(start, end));
      const line = this.#lineChunks.join('');
      this.#lineChunks = [];
      start = end + 1;
      this.#readLine(line.endsWith('\r') ? line.slice(0, -1) : line);
    }
    if (start < text.length) this.#lineChunks.push(text.slice(start));
  }

  #readLine(line: string): void {
    if (line === '') return this.#dispatch();
    const colon = line.indexOf(':');
    const name = colon < 0 ? line : line.slice(0, colon);
    // Ignore comments, which have no name, and `retry`, because this client has its own backoff.
    if (!fields.has(name)) return;
    const value = colon < 0 ? '' : line.slice(line[colon + 1] === ' ' ? colon + 2 : colon + 1);
    const previousData = name === 'data' ? this.#block.data : undefined;
    this.#block[name as Field] = previousData === undefined ? value : `${previousData}\n${value}`;
  }

  #dispatch(): void {
    const { id, event, data, age } = this.#block;
    this.#block = {};
    this.onBlock({ id, event, data, age });
  }
}
