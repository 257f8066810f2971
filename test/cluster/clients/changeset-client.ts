import { setTimeout as wait } from 'node:timers/promises';
import type { Random } from '../../sim/random';
import type { Administrator } from './administrator';
import type { TestedProject, Target } from './config-client';
import type { Action } from '../checker/operation';
import type { ChangedItem } from '../checker/snapshot-reads';
import type { PendingCall, HistoryRecorder } from './history-recorder';
import { codeOf, isAmbiguous, isRetryable, type Reply, replyText, send } from './request';

interface ConfigVersion {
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

const requestTimeoutsMs = [1_000, 3_000, 8_000];
/** How long a changeset is retried with the same Idempotency-Key. */
const retryTimeoutMs = 6_000;

/**
 * A client that reads the whole project and then creates, updates or deletes several configs in one changeset, through
 * any node.
 */
export class ChangesetClient {
  /** Responses that the API does not specify. */
  readonly faults: string[] = [];
  #newestIndex = 0;
  #writeCount = 0;
  #isStopped = false;

  constructor(
    private readonly id: string,
    private readonly project: TestedProject,
    private readonly targets: () => readonly Target[],
    private readonly admin: Administrator,
    private readonly recorder: HistoryRecorder,
    private readonly random: Random,
  ) {}

  stop(): void {
    this.#isStopped = true;
  }

  async run(): Promise<void> {
    while (!this.#isStopped && this.faults.length === 0) {
      const current = await this.#readAll();
      const changes = current === undefined ? [] : this.#pickChanges(current);
      if (changes.length > 1 && this.random.happens(0.5)) await this.#change(changes);
      await wait(this.random.below(20));
    }
  }

  /** Returns undefined if there is no usable response. */
  async #readAll(): Promise<readonly ConfigVersion[] | undefined> {
    const target = this.#target();
    const isLocal = this.random.happens(0.5);
    // Half of the local reads set maxStaleness, which takes a different code path on the node.
    const age = this.random.happens(0.5) ? '&maxStaleness=1s' : '';
    const local = `consistency=local&minIndex=${this.#newestIndex}${age}`;
    const query = isLocal ? local : 'consistency=linearizable';
    const called = this.recorder.beginWholeRead();
    const path = `/v1/read/${this.project.apiKey}?${query}`;
    const reply = await send(target.url, { method: 'GET', path, timeoutMs: this.#timeoutMs });
    if (reply.type !== 'response' || isRetryable(reply) || isAmbiguous(reply)) return undefined;
    if (reply.status !== 200) {
      this.faults.push(`${this.id} read all: ${replyText(reply)}`);
      return undefined;
    }
    const items = reply.body['items'] as readonly ConfigVersion[];
    const versions = new Map(items.map(({ key, version }) => [key, version]));
    this.recorder.addWholeRead({ client: this.id, node: target.id, isLocal, called, versions });
    return items;
  }

  /** Updates or deletes some of the existing configs, and creates some of the missing ones. */
  #pickChanges(current: readonly ConfigVersion[]): readonly Change[] {
    const content = { client: this.id, n: ++this.#writeCount };
    const value = JSON.stringify(content);
    const { projectId, schemaId, keys } = this.project;
    const versions = new Map(current.map(({ key, version }) => [key, version]));
    const isDeletion = this.random.happens(0.2);
    return keys
      .filter(() => this.random.happens(0.7))
      .map((key): Change => {
        const expectedVersion = versions.get(key);
        if (expectedVersion === undefined) {
          const item = { projectId, key, operation: 'create', schemaId, content } as const;
          return { item, action: { type: 'create', value } };
        }
        const target = { projectId, key, expectedVersion };
        return isDeletion
          ? { item: { ...target, operation: 'delete' }, action: { type: 'delete', expectedVersion } }
          : { item: { ...target, operation: 'update', content }, action: { type: 'write', value, expectedVersion } };
      });
  }

  async #change(changes: readonly Change[]): Promise<void> {
    const calls = changes.map(({ item, action }) => this.recorder.begin(this.id, item.key, action));
    const body = { title: 'together', items: changes.map(({ item }) => item) };
    const { reply, target, mayBeApplied } = await this.#sendWithRetries(body);
    if (reply.type !== 'response' || isAmbiguous(reply) || isRetryable(reply)) {
      if (mayBeApplied) for (const call of calls) this.recorder.end(call, target.id, { type: 'unknown' }, null);
    } else if (reply.status === 201) this.#recordSuccess(calls, target, reply.body);
    else if (codeOf(reply) === 'version-conflict') this.#recordConflict(calls, target, reply.body);
    // These codes mean that a config was concurrently deleted or created, so nothing was applied.
    else if (codeOf(reply) !== 'config-not-found' && codeOf(reply) !== 'key-taken')
      this.faults.push(`${this.id} together: ${replyText(reply)}`);
  }

  #recordSuccess(calls: readonly PendingCall[], target: Target, body: Readonly<Record<string, unknown>>): void {
    const items = body['items'] as readonly ChangedItem[];
    const index = Number(body['index']);
    this.#newestIndex = Math.max(this.#newestIndex, index);
    if (calls[0]) this.recorder.addChangeset(calls[0], items);
    for (const [position, call] of calls.entries())
      this.recorder.end(call, target.id, { type: 'done', version: items[position]?.version ?? 0 }, index);
  }

  /** The response lists only the conflicting configs. The others were not changed either. */
  #recordConflict(calls: readonly PendingCall[], target: Target, body: Readonly<Record<string, unknown>>): void {
    const errors = body['errors'] as readonly { readonly pointer: string; readonly currentVersion?: number }[];
    for (const { pointer, currentVersion } of errors) {
      const call = calls[Number(pointer.split('/')[2])];
      if (call && currentVersion !== undefined)
        this.recorder.end(call, target.id, { type: 'outdated', currentVersion }, null);
    }
  }

  /** Retries one changeset until it gets a definite response or the deadline passes. */
  async #sendWithRetries(body: object): Promise<{ reply: Reply; target: Target; mayBeApplied: boolean }> {
    const headers = { 'idempotency-key': `${this.id}-${this.#writeCount}-${Math.floor(this.random.next() * 2 ** 32)}` };
    let mayBeApplied = false;
    for (const deadline = performance.now() + retryTimeoutMs; ; await wait(50 + this.random.below(100))) {
      const target = this.#target();
      const options = { body, headers, timeoutMs: this.#timeoutMs };
      const reply = await this.admin.send(target.url, 'POST', '/v1/changesets?accept=deletes-followed-config', options);
      mayBeApplied ||= isAmbiguous(reply);
      const isSettled = !isAmbiguous(reply) && !isRetryable(reply);
      if (isSettled || performance.now() > deadline) return { reply, target, mayBeApplied };
    }
  }

  get #timeoutMs(): number {
    return this.random.pick(requestTimeoutsMs) ?? 1_000;
  }

  #target(): Target {
    return this.random.pick(this.targets()) ?? { id: 'none', url: '' };
  }
}
