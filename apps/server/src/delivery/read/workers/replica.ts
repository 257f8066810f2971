import { encodeKey } from '../../../storage/consensus/state/table-definition';
import type { ReadLevel } from '../../../common/http/request-context';
import type { ReadSource } from '../fast/read-source';
import type { ServedConfig } from '../response-cache';
import { type Freshness, monotonicMs, type NodeMessage } from './messages';

interface PendingConfirmation {
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/** Maximum outstanding confirmation requests. Beyond that the node is so slow that reads are better forwarded to it. */
const maxPending = 1_000;

/** A worker's copy of the state that reads need. Only messages from the node change it. */
export class Replica implements ReadSource {
  readonly #configs = new Map<string, ServedConfig | 'unresolved'>();
  readonly #projectIdsByKeyHash = new Map<string, string>();
  readonly #pending = new Map<number, PendingConfirmation>();
  readonly #batchedRequests: Partial<Record<ReadLevel, Promise<void>>> = {};
  #lastRequestId = 0;
  #isSynced = false;
  #index = 0;
  #firstOwnIndex = 0;
  #freshness: Freshness = { isServing: false, confirmedAt: null };

  constructor(
    private readonly sendRequest: (requestId: number, level: ReadLevel) => void,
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

  /** A worker knows only default keys, so it forwards reads with named keys to the node. */
  projectOfHash(keyHash: string): string | undefined {
    return this.#projectIdsByKeyHash.get(keyHash);
  }

  config(projectId: string, key: string): ServedConfig | 'unresolved' | undefined {
    return this.#configs.get(encodeKey([projectId, key]));
  }

  /** Always true, because the node or another worker may have served newer state. */
  get isBehind(): boolean {
    return true;
  }

  /**
   * Workers never cache the response with all configs of a project. The node has it, and forwarding is cheap relative
   * to its size.
   */
  cachedProject(): undefined {
    return undefined;
  }

  confirm(): Promise<void> {
    return this.#requestConfirmation('linearizable');
  }

  catchUp(): Promise<void> {
    return this.#requestConfirmation('local');
  }

  /** All reads in one turn of the event loop share a confirmation request, which is sent at the end of the turn. */
  #requestConfirmation(level: ReadLevel): Promise<void> {
    const batched = this.#batchedRequests[level];
    if (batched) return batched;
    if (this.#pending.size >= maxPending) return Promise.reject(new Error('the node is not responding'));
    const requestId = ++this.#lastRequestId;
    const confirmed = new Promise<void>((resolve, reject) => this.#pending.set(requestId, { resolve, reject }));
    setImmediate(() => {
      this.#batchedRequests[level] = undefined;
      this.sendRequest(requestId, level);
    });
    return (this.#batchedRequests[level] = confirmed);
  }

  receive(message: NodeMessage): void {
    switch (message.type) {
      case 'begin':
        this.#isSynced = false;
        this.#configs.clear();
        return this.#projectIdsByKeyHash.clear();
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

  #applyChanges({ index, firstOwnIndex, configs, apiKeys }: NodeMessage & { readonly type: 'changes' }): void {
    for (const [projectId, key, config] of configs) {
      const rowKey = encodeKey([projectId, key]);
      if (config === null) this.#configs.delete(rowKey);
      else this.#configs.set(rowKey, config);
    }
    for (const [hash, projectId] of apiKeys) {
      if (projectId === null) this.#projectIdsByKeyHash.delete(hash);
      else this.#projectIdsByKeyHash.set(hash, projectId);
    }
    this.#index = index;
    this.#firstOwnIndex = firstOwnIndex;
  }

  #takePending(requestId: number): PendingConfirmation | undefined {
    const pending = this.#pending.get(requestId);
    this.#pending.delete(requestId);
    return pending;
  }
}
