import { encodeKey } from '../../consensus/state/table-definition';
import type { ReadLevel } from '../../common/http/request-context';
import { hashApiKey, hasApiKeyLength } from '../../projects/api-key';
import type { ReadSource } from '../fast/read-source';
import type { ServedConfig } from '../response-cache';
import type { Freshness, FromNode } from './messages';
import { monotonicMs } from './messages';

interface PendingConfirmation {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/** Maximum outstanding confirmation requests. Beyond that the node is so slow that reads are better forwarded to it. */
const maxPending = 1_000;

/** A worker's copy of the state that reads need. Only messages from the node change it. */
export class Replica implements ReadSource {
  readonly #configs = new Map<string, ServedConfig>();
  readonly #projects = new Map<string, string>();
  readonly #pending = new Map<number, PendingConfirmation>();
  readonly #batch: Partial<Record<ReadLevel, Promise<void>>> = {};
  #lastRequestId = 0;
  #isSynced = false;
  #index = 0;
  #firstOwnIndex = 0;
  #freshness: Freshness = { isServing: false, confirmedAt: null };

  constructor(
    private readonly sendRequest: (question: number, level: ReadLevel) => void,
    private readonly now: () => number = monotonicMs,
  ) {}

  get isServing(): boolean {
    return this.#isSynced && this.#freshness.isServing;
  }

  get wasConfirmed(): boolean {
    return this.#freshness.confirmedAt !== null;
  }

  get ageMs(): number {
    return this.now() - (this.#freshness.confirmedAt ?? Number.NEGATIVE_INFINITY);
  }

  get index(): number {
    return this.#index;
  }

  get firstOwnIndex(): number {
    return this.#firstOwnIndex;
  }

  projectOf(apiKey: string): string | undefined {
    return hasApiKeyLength(apiKey) ? this.projectOfHash(hashApiKey(apiKey)) : undefined;
  }

  projectOfHash(keyHash: string): string | undefined {
    return this.#projects.get(keyHash);
  }

  config(projectId: string, key: string): ServedConfig | undefined {
    return this.#configs.get(encodeKey([projectId, key]));
  }

  /** Always true, because the node or another worker may have served newer state. */
  get isBehind(): boolean {
    return true;
  }

  /** Never cached here: the node has this response, and forwarding is cheap relative to its size. */
  cachedProject(): undefined {
    return undefined;
  }

  confirm(): Promise<void> {
    return this.#question('linearizable');
  }

  catchUp(): Promise<void> {
    return this.#question('local');
  }

  /** All reads in one turn of the event loop share a confirmation request, which is sent at the end of the turn. */
  #question(level: ReadLevel): Promise<void> {
    const batched = this.#batch[level];
    if (batched) return batched;
    if (this.#pending.size >= maxPending) return Promise.reject(new Error('the node is not responding'));
    const question = ++this.#lastRequestId;
    const confirmed = new Promise<void>((resolve, reject) => this.#pending.set(question, { resolve, reject }));
    setImmediate(() => {
      this.#batch[level] = undefined;
      this.sendRequest(question, level);
    });
    return (this.#batch[level] = confirmed);
  }

  receive(message: FromNode): void {
    switch (message.type) {
      case 'begin':
        this.#isSynced = false;
        this.#configs.clear();
        return this.#projects.clear();
      case 'filled':
        this.#isSynced = true;
        return;
      case 'changes':
        return this.#applyChanges(message);
      case 'fresh':
        this.#freshness = message;
        return;
      case 'confirmed':
        this.#freshness = message;
        return this.#takePending(message.question)?.resolve();
      case 'unconfirmed':
        return this.#takePending(message.question)?.reject(new Error('the node could not confirm its state'));
      case 'settings':
      case 'key-pair':
      case 'stop':
        return;
    }
  }

  #applyChanges({ index, firstOwnIndex, configs, apiKeys }: FromNode & { readonly type: 'changes' }): void {
    for (const [projectId, key, config] of configs) {
      const rowKey = encodeKey([projectId, key]);
      if (config === null) this.#configs.delete(rowKey);
      else this.#configs.set(rowKey, config);
    }
    for (const [hash, projectId] of apiKeys) {
      if (projectId === null) this.#projects.delete(hash);
      else this.#projects.set(hash, projectId);
    }
    this.#index = index;
    this.#firstOwnIndex = firstOwnIndex;
  }

  #takePending(question: number): PendingConfirmation | undefined {
    const pending = this.#pending.get(question);
    this.#pending.delete(question);
    return pending;
  }
}
