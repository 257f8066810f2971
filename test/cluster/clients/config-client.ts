import { setTimeout as wait } from 'node:timers/promises';
import type { Random } from '../../sim/random';
import type { LocalRead } from '../checker/local-reads';
import type { Action, Operation } from '../checker/operation';
import type { Administrator } from './administrator';
import type { HistoryRecorder } from './history-recorder';
import { outcomeOf } from './outcomes';
import { indexOf, isAmbiguous, isRetryable, type NodeResponse, type Reply, replyText, send } from './request';

/** The project under test, with everything that clients need to access it. */
export interface TestedProject {
  readonly projectId: string;
  readonly apiKey: string;
  readonly schemaId: string;
  readonly keys: readonly string[];
}

export interface Target {
  readonly id: string;
  readonly url: string;
}

/** The state of a key as the client last saw it. `value` is null if it was deleted. */
interface KnownState {
  readonly version: number;
  readonly value: string | null;
}

/** Some are shorter than the server's timeout and some longer, so that either side may give up first. */
const requestTimeoutsMs = [1_000, 3_000, 8_000];
/** How long a write is retried with the same Idempotency-Key. */
const retryTimeoutMs = 6_000;

/** A client that creates, updates, deletes, rolls back and reads a few configs through any node. */
export class ConfigClient {
  /** Responses that the API does not specify. */
  readonly faults: string[] = [];
  readonly #knownStates = new Map<string, KnownState>();
  /** The content of each version that this client has seen, by key. */
  readonly #revisions = new Map<string, Map<number, string>>();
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
      const key = this.random.pick(this.project.keys) ?? '';
      const kind = this.random.next();
      if (kind < 0.3) await this.#read(key);
      else if (kind < 0.5) await this.#readLocally(key);
      else await this.#change(key);
      await wait(this.random.below(20));
    }
  }

  async #read(key: string): Promise<void> {
    const target = this.#target();
    const call = this.recorder.begin(this.id, key, { type: 'read' });
    const reply = await this.#fetchConfig(target, key, '');
    const result = this.#interpret(reply, call.action, key);
    if (result !== undefined) this.recorder.end(call, target.id, result.outcome, result.index);
  }

  async #readLocally(key: string): Promise<void> {
    const maxStalenessMs = this.random.pick([null, 300, 1_000, 5_000]) ?? null;
    const minIndex = this.random.happens(0.3) ? this.#newestIndex : null;
    await this.#localRead(this.#target(), key, { maxStalenessMs, minIndex, isOfOwnWrite: false });
  }

  async #localRead(
    target: Target,
    key: string,
    constraints: Omit<LocalRead, keyof Operation | 'index'>,
  ): Promise<void> {
    const { maxStalenessMs, minIndex } = constraints;
    const query = `consistency=local${maxStalenessMs === null ? '' : `&maxStaleness=${maxStalenessMs}ms`}${minIndex === null ? '' : `&minIndex=${minIndex}`}`;
    const action = { type: 'read' } as const;
    const call = { ...this.recorder.begin(this.id, key, action), action };
    const reply = await this.#fetchConfig(target, key, query);
    const result = this.#interpret(reply, action, key);
    if (result !== undefined)
      this.recorder.endLocal(call, target.id, result.outcome, { index: result.index, ...constraints });
  }

  /** Checks read-your-writes: given the write's index, any other node must return it. */
  async #readOwnWrite(key: string, writeTarget: Target, minIndex: number): Promise<void> {
    const others = this.targets().filter(({ id }) => id !== writeTarget.id);
    const target = this.random.pick(others);
    if (target) await this.#localRead(target, key, { maxStalenessMs: null, minIndex, isOfOwnWrite: true });
  }

  /** Uses either the management API or the read API, because they take different code paths. */
  #fetchConfig(target: Target, key: string, query: string): Promise<Reply> {
    const queryString = query === '' ? '' : `?${query}`;
    return this.random.happens(0.5)
      ? send(target.url, {
          method: 'GET',
          path: `/v1/read/${this.project.apiKey}/${key}${queryString}`,
          timeoutMs: this.#timeoutMs,
        })
      : this.admin.send(target.url, 'GET', `${this.#configs}/${key}${queryString}`, { timeoutMs: this.#timeoutMs });
  }

  async #change(key: string): Promise<void> {
    const change = this.#pickChange(key);
    const call = this.recorder.begin(this.id, key, change.action);
    const { reply, target, mayBeApplied } = await this.#sendWithRetries(change);
    const result = isAmbiguous(reply) || isRetryable(reply) ? undefined : this.#interpret(reply, change.action, key);
    if (result !== undefined) {
      this.recorder.end(call, target.id, result.outcome, result.index);
      if (result.outcome.type === 'done' && this.random.happens(0.2))
        await this.#readOwnWrite(key, target, result.index);
      return;
    }
    this.#knownStates.delete(key);
    if (mayBeApplied) this.recorder.end(call, target.id, { type: 'unknown' }, null);
  }

  /** Retries one write until it gets a definite response or the deadline passes. Some writes are not retried at all. */
  async #sendWithRetries(change: Change): Promise<{ reply: Reply; target: Target; mayBeApplied: boolean }> {
    const headers = { ...change.headers, 'idempotency-key': `${this.id}-${++this.#writeCount}-${change.salt}` };
    const shouldRetry = this.random.happens(0.7);
    let mayBeApplied = false;
    for (const deadline = performance.now() + retryTimeoutMs; ; await wait(50 + this.random.below(100))) {
      const target = this.#target();
      const { method, path, body } = change;
      const reply = await this.admin.send(target.url, method, path, { body, headers, timeoutMs: this.#timeoutMs });
      mayBeApplied ||= isAmbiguous(reply);
      const isSettled = !isAmbiguous(reply) && !isRetryable(reply);
      if (isSettled || !shouldRetry || performance.now() > deadline) return { reply, target, mayBeApplied };
    }
  }

  /** Records the state that a response shows. Returns its outcome, or undefined if the response is unusable. */
  #interpret(
    reply: Reply,
    action: Action,
    key: string,
  ): { outcome: Exclude<ReturnType<typeof outcomeOf>, undefined>; index: number } | undefined {
    if (reply.type !== 'response' || isRetryable(reply) || isAmbiguous(reply)) return undefined;
    const outcome = outcomeOf(reply, action);
    if (outcome === undefined) {
      this.faults.push(`${this.id} ${action.type} ${key}: ${replyText(reply)}`);
      return undefined;
    }
    this.#learn(key, action, outcome, reply);
    return { outcome, index: indexOf(reply) };
  }

  #learn(key: string, action: Action, outcome: NonNullable<ReturnType<typeof outcomeOf>>, result: NodeResponse): void {
    const index = indexOf(result);
    if (Number.isSafeInteger(index)) this.#newestIndex = Math.max(this.#newestIndex, index);
    const knownState = this.#knownStates.get(key);
    if (outcome.type === 'missing') this.#knownStates.set(key, { version: knownState?.version ?? 0, value: null });
    else if (outcome.type === 'conflict' || outcome.type === 'taken') this.#knownStates.delete(key);
    else if (outcome.type === 'done' && action.type === 'delete')
      this.#knownStates.set(key, { version: 0, value: null });
    else if (outcome.type === 'found') this.#remember(key, outcome.version, outcome.value);
    else if (outcome.type === 'done' && 'value' in action) this.#remember(key, outcome.version ?? 0, action.value);
  }

  #remember(key: string, version: number, value: string): void {
    this.#knownStates.set(key, { version, value });
    const revisions = this.#revisions.get(key) ?? new Map<number, string>();
    this.#revisions.set(key, revisions.set(version, value));
  }

  #pickChange(key: string): Change {
    const knownState = this.#knownStates.get(key);
    const content = { client: this.id, n: this.#writeCount };
    const value = JSON.stringify(content);
    const salt = Math.floor(this.random.next() * 2 ** 32);
    if (knownState === undefined || knownState.value === null) {
      const body = { key, schemaId: this.project.schemaId, content };
      return { action: { type: 'create', value }, method: 'POST', path: this.#configs, body, headers: {}, salt };
    }
    const isUnconditional = this.random.happens(0.2);
    const expectedVersion = isUnconditional ? null : knownState.version;
    const headers: Readonly<Record<string, string>> = isUnconditional ? { 'if-match': '*' } : {};
    const precondition = isUnconditional ? {} : { expectedVersion };
    const path = `${this.#configs}/${key}`;
    const kind = this.random.next();
    if (kind < 0.1) {
      const queryString = isUnconditional ? '' : `&expectedVersion=${knownState.version}`;
      return {
        action: { type: 'delete', expectedVersion },
        method: 'DELETE',
        path: `${path}?accept=deletes-followed-config${queryString}`,
        headers,
        salt,
      };
    }
    const revision = kind < 0.2 ? this.random.pick([...(this.#revisions.get(key) ?? [])]) : undefined;
    if (revision !== undefined) {
      const [targetVersion, old] = revision;
      const body = { targetVersion, ...precondition };
      return {
        action: { type: 'write', value: old, expectedVersion },
        method: 'POST',
        path: `${path}/rollback`,
        body,
        headers,
        salt,
      };
    }
    const body = { content, ...precondition };
    return { action: { type: 'write', value, expectedVersion }, method: 'PUT', path, body, headers, salt };
  }

  get #timeoutMs(): number {
    return this.random.pick(requestTimeoutsMs) ?? 1_000;
  }

  get #configs(): string {
    return `/v1/projects/${this.project.projectId}/configs`;
  }

  #target(): Target {
    return this.random.pick(this.targets()) ?? { id: 'none', url: '' };
  }
}

interface Change {
  readonly action: Exclude<Action, { type: 'read' }>;
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  readonly headers: Readonly<Record<string, string>>;
  /** A random number, so that a rerun against the same data uses different Idempotency-Keys. */
  readonly salt: number;
}
