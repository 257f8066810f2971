import { setTimeout as wait } from 'node:timers/promises';
import { EventStream } from '../../support/delivery/event-stream';
import type { TestedProject } from './config-client';

interface ConfigEvent {
  readonly key: string;
  readonly version: number;
  readonly deleted?: true;
}

const retryMs = 50;

/**
 * Watches the nodes in turn: when a stream ends, it resumes on the next node from the last ID that it received. It must
 * receive every version of every watched key, including deletions, exactly once and in order. Only an explicit resync
 * may skip versions.
 */
export class ResumingWatcher {
  /** The version of each existing key. */
  readonly versions = new Map<string, number>();
  readonly failures: string[] = [];
  /** The latest version of each deleted key. */
  readonly #deleted = new Map<string, number>();
  /** The last known version of each key that was absent from a resync. */
  readonly #absentFromResync = new Map<string, number>();
  changes = 0;
  resyncs = 0;
  reconnects = -1;
  #stream: EventStream | undefined;
  #processed = 0;
  #lastEventId = '0';
  #running: Promise<void> | undefined;
  #isStopped = false;

  constructor(
    private readonly project: Pick<TestedProject, 'apiKey'>,
    private readonly urls: () => readonly string[],
    private nextUrlIndex: number,
    /** Empty to watch the whole project. */
    private readonly keys: readonly string[] = [],
  ) {}

  start(): void {
    this.#running = this.#run();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stream?.close();
    await this.#running;
  }

  /** Filters the keys to those that are watched. */
  filterWatched(keys: readonly string[]): readonly string[] {
    return keys.filter((key) => this.#isWatched(key));
  }

  /** Processes the events that have arrived. */
  readEvents(): void {
    const stream = this.#stream;
    if (!stream) return;
    for (; this.#processed < stream.events.length; this.#processed += 1) {
      const { id, event, data } = stream.events[this.#processed] as EventStream['events'][number];
      if (Number(id) <= Number(this.#lastEventId)) this.#fail(`${id} came after ${this.#lastEventId}`);
      this.#lastEventId = id;
      if (event === 'resync') this.#resync((data as { items: readonly ConfigEvent[] }).items);
      else if (event === 'change') this.#change(data as ConfigEvent);
      else this.#fail(`unexpected event ${event}`);
    }
  }

  async #run(): Promise<void> {
    for (; !this.#isStopped; await wait(retryMs)) {
      const urls = this.urls();
      const url = urls[this.nextUrlIndex++ % urls.length] ?? '';
      const options = { lastEventId: this.#lastEventId };
      const query = this.keys.length === 0 ? '' : `?keys=${this.keys.join()}`;
      const path = `/v1/watch/${this.project.apiKey}${query}`;
      const stream = await EventStream.open(`${url}${path}`, options).catch(() => undefined);
      if (!stream) continue;
      if (stream.status === 200) await this.#consume(stream);
      else if (stream.status !== 503) this.#fail(`answered ${stream.status}`);
      stream.close();
    }
  }

  async #consume(stream: EventStream): Promise<void> {
    [this.#stream, this.#processed] = [stream, 0];
    this.reconnects += 1;
    if (this.#isStopped) return;
    await stream.closed;
    this.readEvents();
    // The position can advance without any config changing.
    this.#lastEventId = stream.lastEventId ?? this.#lastEventId;
  }

  #resync(items: readonly ConfigEvent[]): void {
    this.resyncs += 1;
    for (const [key, version] of [...this.versions, ...this.#deleted]) this.#absentFromResync.set(key, version);
    this.versions.clear();
    this.#deleted.clear();
    for (const { key, version } of items) {
      if (!this.#isWatched(key)) this.#fail(`a resync contains ${key}, which is not watched`);
      if (version < (this.#absentFromResync.get(key) ?? 0))
        this.#fail(`${key} went back to version ${version} in a resync`);
      this.#absentFromResync.delete(key);
      this.versions.set(key, version);
    }
  }

  #change({ key, version, deleted }: ConfigEvent): void {
    this.changes += 1;
    if (!this.#isWatched(key)) this.#fail(`${key} is not watched`);
    const before = this.#absentFromResync.get(key);
    // After a resync that omitted the config, it may have been created and deleted any number of times.
    const isNext =
      before === undefined ? version === (this.versions.get(key) ?? this.#deleted.get(key) ?? 0) + 1 : version > before;
    if (!isNext)
      this.#fail(`${key} ${version} came after ${this.versions.get(key) ?? this.#deleted.get(key) ?? before ?? 0}`);
    this.#absentFromResync.delete(key);
    (deleted ? this.versions : this.#deleted).delete(key);
    (deleted ? this.#deleted : this.versions).set(key, version);
  }

  #isWatched(key: string): boolean {
    return this.keys.length === 0 || this.keys.includes(key);
  }

  #fail(message: string): void {
    this.failures.push(message);
  }
}
