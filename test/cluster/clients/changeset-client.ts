import { setTimeout as wait } from 'node:timers/promises';
import type { Chance } from '../../sim/chance';
import type { Administrator } from './administrator';
import type { ConfigPlace, Target } from './config-client';
import type { Action } from '../checker/operation';
import type { ChangedItem } from '../checker/whole-reads';
import type { Begun, HistoryRecorder } from './history-recorder';
import type { Reply } from './request';
import { codeOf, isAmbiguous, isRetryable, replyText, send } from './request';

interface Seen {
  readonly key: string;
  readonly version: number;
}

/** A changeset item, with the equivalent action for the checker. */
interface Change {
  readonly item: {
    readonly projectId: string;
    readonly key: string;
    readonly operation: ChangedItem['operation'];
    readonly schemaId?: string;
    readonly content?: object;
    readonly expectedVersion?: number;
  };
  readonly action: Action;
}

const requestTimes = [1_000, 3_000, 8_000];
/** How long a changeset is retried with the same Idempotency-Key. */
const patienceMs = 6_000;

/**
 * A client that reads the whole project and then creates, updates or deletes several configs in one changeset, through
 * any node.
 */
export class ChangesetClient {
  /** Responses that the API does not specify. */
  readonly faults: string[] = [];
  #newestIndex = 0;
  #written = 0;
  #isStopped = false;

  constructor(
    private readonly id: string,
    private readonly place: ConfigPlace,
    private readonly targets: () => readonly Target[],
    private readonly admin: Administrator,
    private readonly recorder: HistoryRecorder,
    private readonly chance: Chance,
  ) {}

  stop(): void {
    this.#isStopped = true;
  }

  async run(): Promise<void> {
    while (!this.#isStopped && this.faults.length === 0) {
      const seen = await this.#readAll();
      const changes = seen === undefined ? [] : this.#changesOf(seen);
      if (changes.length > 1 && this.chance.happens(0.5)) await this.#change(changes);
      await wait(this.chance.below(20));
    }
  }

  /** Returns undefined if there is no usable response. */
  async #readAll(): Promise<readonly Seen[] | undefined> {
    const target = this.#target();
    const isLocal = this.chance.happens(0.5);
    // Half of the local reads set maxStaleness, which takes a different code path on the node.
    const age = this.chance.happens(0.5) ? '&maxStaleness=1s' : '';
    const local = `consistency=local&minIndex=${this.#newestIndex}${age}`;
    const query = isLocal ? local : 'consistency=linearizable';
    const called = this.recorder.beginWholeRead();
    const path = `/v1/read/${this.place.apiKey}?${query}`;
    const reply = await send(target.url, { method: 'GET', path, timeoutMs: this.#timeoutMs });
    if (reply.type !== 'answer' || isRetryable(reply) || isAmbiguous(reply)) return undefined;
    if (reply.status !== 200) {
      this.faults.push(`${this.id} read all: ${replyText(reply)}`);
      return undefined;
    }
    const items = reply.body['items'] as readonly Seen[];
    const versions = new Map(items.map(({ key, version }) => [key, version]));
    this.recorder.addWholeRead({ client: this.id, node: target.id, isLocal, called, versions });
    return items;
  }

  /** Updates or deletes some of the existing configs, and creates some of the missing ones. */
  #changesOf(seen: readonly Seen[]): readonly Change[] {
    const content = { client: this.id, n: ++this.#written };
    const value = JSON.stringify(content);
    const { projectId, schemaId, keys } = this.place;
    const versions = new Map(seen.map(({ key, version }) => [key, version]));
    const isDeletion = this.chance.happens(0.2);
    return keys
      .filter(() => this.chance.happens(0.7))
      .map((key): Change => {
        const expectedVersion = versions.get(key);
        if (expectedVersion === undefined) {
          const item = { projectId, key, operation: 'create', schemaId, content } as const;
          return { item, action: { type: 'create', value } };
        }
        const about = { projectId, key, expectedVersion };
        return isDeletion
          ? { item: { ...about, operation: 'delete' }, action: { type: 'delete', expectedVersion } }
          : { item: { ...about, operation: 'update', content }, action: { type: 'write', value, expectedVersion } };
      });
  }

  async #change(changes: readonly Change[]): Promise<void> {
    const begun = changes.map(({ item, action }) => this.recorder.begin(this.id, item.key, action));
    const body = { title: 'together', items: changes.map(({ item }) => item) };
    const { reply, target, mayBeDone } = await this.#repeated(body);
    if (reply.type !== 'answer' || isAmbiguous(reply) || isRetryable(reply)) {
      if (mayBeDone) for (const one of begun) this.recorder.end(one, target.id, { type: 'unknown' }, null);
    } else if (reply.status === 201) this.#done(begun, target, reply.body);
    else if (codeOf(reply) === 'version-conflict') this.#lost(begun, target, reply.body);
    // These codes mean that a config was concurrently deleted or created, so nothing was applied.
    else if (codeOf(reply) !== 'config-not-found' && codeOf(reply) !== 'key-taken')
      this.faults.push(`${this.id} together: ${replyText(reply)}`);
  }

  #done(begun: readonly Begun[], target: Target, body: Readonly<Record<string, unknown>>): void {
    const items = body['items'] as readonly ChangedItem[];
    const index = Number(body['index']);
    this.#newestIndex = Math.max(this.#newestIndex, index);
    if (begun[0]) this.recorder.addChangeset(begun[0], items);
    for (const [place, one] of begun.entries())
      this.recorder.end(one, target.id, { type: 'done', version: items[place]?.version ?? 0 }, index);
  }

  /** The response lists only the conflicting configs. The others were not changed either. */
  #lost(begun: readonly Begun[], target: Target, body: Readonly<Record<string, unknown>>): void {
    const errors = body['errors'] as readonly { readonly pointer: string; readonly currentVersion?: number }[];
    for (const { pointer, currentVersion } of errors) {
      const one = begun[Number(pointer.split('/')[2])];
      if (one && currentVersion !== undefined)
        this.recorder.end(one, target.id, { type: 'outdated', currentVersion }, null);
    }
  }

  /** Retries one changeset until it gets a definite response or the deadline passes. */
  async #repeated(body: object): Promise<{ reply: Reply; target: Target; mayBeDone: boolean }> {
    const headers = { 'idempotency-key': `${this.id}-${this.#written}-${Math.floor(this.chance.next() * 2 ** 32)}` };
    let mayBeDone = false;
    for (const deadline = performance.now() + patienceMs; ; await wait(50 + this.chance.below(100))) {
      const target = this.#target();
      const ask = { body, headers, timeoutMs: this.#timeoutMs };
      const reply = await this.admin.send(target.url, 'POST', '/v1/changesets', ask);
      mayBeDone ||= isAmbiguous(reply);
      const isSettled = !isAmbiguous(reply) && !isRetryable(reply);
      if (isSettled || performance.now() > deadline) return { reply, target, mayBeDone };
    }
  }

  get #timeoutMs(): number {
    return this.chance.pick(requestTimes) ?? 1_000;
  }

  #target(): Target {
    return this.chance.pick(this.targets()) ?? { id: 'none', url: '' };
  }
}
