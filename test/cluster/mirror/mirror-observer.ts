import type { Redis } from 'ioredis';
import { setTimeout as wait } from 'node:timers/promises';
import type { RedisServer } from '../../support/storage/redis-server';

/** A config as stored in Redis. */
export interface MirroredConfig {
  readonly index: number;
  readonly version: number;
  readonly content: string;
}

const pollIntervalMs = 5;
const maxViolations = 20;

/**
 * Continuously reads a project's configs from Redis and subscribes to change notifications. It checks that no key goes
 * back in time, no version has two contents, and each value's index matches its fence. Periods in which Redis is
 * unavailable are ignored.
 */
export class MirrorObserver {
  readonly violations: string[] = [];
  /** The number of values read and notifications received. */
  values = 0;
  notices = 0;
  readonly #reader: Redis;
  readonly #listener: Redis;
  readonly #newest = new Map<string, MirroredConfig>();
  readonly #fences = new Map<string, number>();
  readonly #notifiedIndexes = new Map<string, number>();
  #isStopped = false;
  #running: Promise<void> = Promise.resolve();

  constructor(
    redis: RedisServer,
    private readonly projectId: string,
    private readonly keys: readonly string[],
  ) {
    [this.#reader, this.#listener] = [redis.open(), redis.open()];
  }

  async start(): Promise<void> {
    this.#listener.on('message', (_: string, notice: string) => this.#onNotice(notice));
    await this.#listener.subscribe(`cfg:changes:${this.projectId}`);
    this.#running = this.#run();
  }

  async stop(): Promise<readonly string[]> {
    this.#isStopped = true;
    await this.#running;
    for (const client of [this.#reader, this.#listener]) client.disconnect();
    return this.violations;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped && this.#reader.status !== 'end') {
      await this.#compareAll();
      await wait(pollIntervalMs);
    }
  }

  /** Reads all keys and their fences atomically. */
  async #compareAll(): Promise<void> {
    const transaction = this.#reader.multi().hgetall(`cfg-fences:${this.projectId}`);
    for (const key of this.keys) transaction.hgetall(`cfg:${this.projectId}:${key}`);
    const replies = (await transaction.exec().catch(() => null)) ?? [];
    if (replies.length === 0 || replies.some(([error]) => error !== null)) return;
    const [fences = {}, ...values] = replies.map(([, reply]) => reply as Record<string, string>);
    for (const [i, key] of this.keys.entries()) this.#compare(key, values[i] ?? {}, fences[key]);
  }

  #compare(key: string, { index, version, content }: Readonly<Record<string, string>>, fence?: string): void {
    const before = this.#fences.get(key) ?? 0;
    if (fence !== undefined) {
      if (Number(fence) < before) this.#report(`the fence of ${key} went from ${before} to ${fence}`);
      this.#fences.set(key, Number(fence));
    }
    if (content === undefined) return;
    this.values += 1;
    if (index !== fence) this.#report(`${key} has index ${index} and the fence ${fence}`);
    const current = { index: Number(index), version: Number(version), content };
    const newest = this.#newest.get(key);
    if (newest && !isLaterOrSame(current, newest))
      this.#report(`${key} went from ${JSON.stringify(newest)} to ${JSON.stringify(current)}`);
    if (current.index < before) this.#report(`${key} reappeared with index ${index} after ${before}`);
    this.#newest.set(key, current);
  }

  #onNotice(notice: string): void {
    const { key, index } = JSON.parse(notice) as { readonly key: string; readonly index: number };
    this.notices += 1;
    const before = this.#notifiedIndexes.get(key) ?? 0;
    if (index < before) this.#report(`the notification for ${key} at ${index} came after the one at ${before}`);
    this.#notifiedIndexes.set(key, index);
  }

  #report(text: string): void {
    if (this.violations.length < maxViolations) this.violations.push(text);
  }
}

const isLaterOrSame = (current: MirroredConfig, before: MirroredConfig): boolean =>
  current.index === before.index
    ? current.version === before.version && current.content === before.content
    : current.index > before.index && current.version > before.version;
