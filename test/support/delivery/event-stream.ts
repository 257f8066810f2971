import { type ClientRequest, type IncomingMessage, request } from 'node:http';

export interface StreamEvent {
  readonly id: string;
  readonly event: string;
  readonly data: unknown;
}

export interface StreamOptions {
  readonly headers?: Readonly<Record<string, string>>;
  readonly lastEventId?: string;
}

const timeoutMs = 120_000;

/**
 * A server-sent events client that follows the HTML standard: it ignores an event that does not end with a blank line.
 */
export class EventStream {
  readonly events: StreamEvent[] = [];
  readonly comments: string[] = [];
  /** The value that a reconnecting client would send as Last-Event-ID. */
  lastEventId: string | undefined;
  /** The age of the node's state in the latest heartbeat. */
  ageMs = 0;
  hasEnded = false;
  /** Resolves when the connection is closed. */
  readonly closed: Promise<void>;
  #unparsedText = '';
  #waiters: (() => void)[] = [];

  private constructor(
    private readonly outgoing: ClientRequest,
    readonly response: IncomingMessage,
    lastEventId: string | undefined,
  ) {
    this.lastEventId = lastEventId;
    response.setEncoding('utf8').on('data', (text: string) => this.#read(text));
    response.on('error', () => undefined);
    this.closed = new Promise((resolve) =>
      response.once('close', () => {
        this.hasEnded = true;
        this.#wakeWaiters();
        resolve();
      }),
    );
  }

  /** Resolves once the response headers arrive, whatever the status. */
  static open(url: string, { headers = {}, lastEventId }: StreamOptions = {}): Promise<EventStream> {
    return new Promise((resolve, reject) => {
      const resumeHeader = lastEventId === undefined ? {} : { 'Last-Event-ID': lastEventId };
      const outgoing = request(url, { headers: { ...headers, ...resumeHeader }, agent: false });
      outgoing.on('error', reject);
      outgoing.once('response', (response) => resolve(new EventStream(outgoing, response, lastEventId)));
      outgoing.end();
    });
  }

  get status(): number {
    return this.response.statusCode ?? 0;
  }

  /** Resolves with the first result of `find` that is neither undefined nor false. */
  async until<Found>(description: string, find: () => Found | undefined | false): Promise<Found> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      const found = find();
      if (found !== undefined && found !== false) return found;
      const remainingMs = deadline - performance.now();
      if (remainingMs <= 0)
        throw new Error(`timed out waiting for ${description}; events: ${JSON.stringify(this.events).slice(0, 2_000)}`);
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, remainingMs);
        this.#waiters.push(() => {
          clearTimeout(timer);
          resolve();
        });
      });
    }
  }

  /** Waits until there are `count` events, and returns them. */
  async first(count: number): Promise<readonly StreamEvent[]> {
    await this.until(`${count} events`, () => this.events.length >= count);
    return this.events.slice(0, count);
  }

  async ended(): Promise<void> {
    await this.until('the end', () => this.hasEnded);
  }

  close(): void {
    this.outgoing.destroy();
  }

  #read(text: string): void {
    const blocks = (this.#unparsedText + text).split('\n\n');
    this.#unparsedText = blocks.pop() ?? '';
    for (const block of blocks) this.#readBlock(block.split('\n'));
    this.#wakeWaiters();
  }

  #readBlock(lines: readonly string[]): void {
    const fields: Record<string, string> = {};
    for (const line of lines) {
      const [, name = '', value = ''] = /^([^:]*):? ?(.*)$/s.exec(line) ?? [];
      if (name === '') this.comments.push(value);
      else fields[name] = value;
    }
    if (fields['id'] !== undefined) this.lastEventId = fields['id'];
    if (fields['age'] !== undefined) this.ageMs = Number(fields['age']);
    if (fields['data'] === undefined) return;
    this.events.push({
      id: this.lastEventId ?? '',
      event: fields['event'] ?? 'message',
      data: JSON.parse(fields['data']),
    });
  }

  #wakeWaiters(): void {
    for (const wake of this.#waiters.splice(0)) wake();
  }
}
