import type { ApiKey } from '../options/api-key';
import type { Backoff } from '../common/backoff';
import type { Clock } from '../common/clock';
import type { PartialValues, ProjectValues } from '../values/live-values';
import { hasNodeStatus, isNotPermitted, isSecretsKeyMissing } from '../http/node-requests';
import type { Nodes } from '../http/nodes';
import { sleep } from '../common/sleep';
import type { ProjectReads } from './project-reads';

export interface InitialValues extends ProjectValues {
  /** Whether a quorum confirmed the values. Otherwise they are one node's local state. */
  readonly isConfirmed: boolean;
}

/** The result of trying each node once. */
interface Round {
  readonly newest: InitialValues | undefined;
  /** The number of nodes that rejected the API key. */
  readonly rejectionCount: number;
}

/** Tries the nodes in turn until one returns all values. */
export class InitialRead {
  /** The last error of each node. */
  readonly errorsByNode: Map<string, string> = new Map();
  /**
   * A partial result from a node that could not decrypt every config. It is used if no node serves all configs in
   * time.
   */
  partial: PartialValues | undefined;
  /** Whether the last error was that the API key does not permit all requested configs. */
  isForbidden = false;
  /** Whether the attempts ended because every node rejected the API key. */
  isRejected = false;

  constructor(
    private readonly reads: ProjectReads,
    private readonly nodes: Nodes,
    private readonly apiKey: ApiKey,
    private readonly backoff: Backoff,
    private readonly clock: Clock,
    private readonly acceptsPartial: boolean,
  ) {}

  /** Returns undefined if the signal is aborted or all nodes reject the API key. */
  async run(waitMs: number, signal: AbortSignal): Promise<InitialValues | undefined> {
    const deadline = this.clock.now() + waitMs;
    for (let wasRejected = false; !signal.aborted;) {
      const { newest, rejectionCount } = await this.#tryEachNode(deadline, signal);
      if (newest) return newest;
      const hasNewKey = rejectionCount > 0 && (await this.apiKey.reload());
      const isRejected = rejectionCount === this.nodes.count;
      this.isRejected = isRejected && (wasRejected || !hasNewKey);
      if (this.isRejected) return undefined;
      wasRejected = isRejected;
      // If a rejected key has just been replaced, retry immediately.
      if (!isRejected) await sleep(this.clock, this.backoff.nextDelayMs(), signal);
    }
    return undefined;
  }

  /** Tries each node once. Without a quorum, returns the newest values that any node has. */
  async #tryEachNode(deadline: number, signal: AbortSignal): Promise<Round> {
    let newest: InitialValues | undefined;
    let rejectionCount = 0;
    for (let remaining = this.nodes.count; remaining > 0 && !signal.aborted; remaining -= 1) {
      const node = this.nodes.current;
      // Split the remaining time, so that an unresponsive node leaves enough for the other nodes and for a local read.
      const request = { timeoutMs: Math.max(1, (deadline - this.clock.now()) / (2 * remaining)), signal };
      try {
        const values = await this.reads.readAll(node, { ...request, consistency: 'linearizable' });
        return { newest: { ...values, isConfirmed: true }, rejectionCount };
      } catch (error) {
        if (signal.aborted) break;
        this.#recordError(node, error);
        this.isForbidden = isNotPermitted(error);
        if (this.isForbidden) return { newest: undefined, rejectionCount: this.nodes.count };
        // A node of another cluster does not know the key, so try the others too.
        if (hasNodeStatus(error, 401)) rejectionCount += 1;
        else if (isSecretsKeyMissing(error) && this.acceptsPartial) {
          const read = await this.reads
            .readPartial(node, { ...request, consistency: 'linearizable' })
            .catch(() => undefined);
          if (read?.unavailable.length === 0) return { newest: { ...read, isConfirmed: true }, rejectionCount };
          this.partial = read ?? this.partial;
        } else {
          const local = await this.reads.readAll(node, { ...request, consistency: 'local' }).catch(() => undefined);
          if (local && local.index >= (newest?.index ?? 0)) newest = { ...local, isConfirmed: false };
        }
      }
      this.nodes.advance();
    }
    return { newest, rejectionCount };
  }

  #recordError(node: URL, error: unknown): void {
    this.errorsByNode.set(node.origin, error instanceof Error ? error.message : String(error));
  }
}
