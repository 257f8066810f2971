import type { ApiKey } from './api-key';
import type { BackOff } from './back-off';
import type { Clock } from './clock';
import type { PartialValues, ProjectValues } from './live-values';
import { isKeyMissing, Refused } from './node-requests';
import type { Nodes } from './nodes';
import { pause } from './pause';
import type { ProjectReads } from './project-reads';

export interface FirstValues extends ProjectValues {
  /** Whether a quorum confirmed the values. Otherwise they are one node's local state. */
  readonly isConfirmed: boolean;
}

interface Round {
  readonly newest: FirstValues | undefined;
  /** The number of nodes that rejected the API key. */
  readonly refusals: number;
}

/** Tries the nodes in turn until one returns all values. */
export class FirstRead {
  /** The last error of each node. */
  readonly problems: Map<string, string> = new Map();
  /**
   * The configs that a node could serve although it cannot decrypt all of them. Used if no node serves all configs in
   * time.
   */
  partial: PartialValues | undefined;

  constructor(
    private readonly reads: ProjectReads,
    private readonly nodes: Nodes,
    private readonly apiKey: ApiKey,
    private readonly backOff: BackOff,
    private readonly clock: Clock,
    private readonly acceptsPartial: boolean,
  ) {}

  /** Returns undefined if the signal is aborted or all nodes reject the API key. */
  async within(waitMs: number, signal: AbortSignal): Promise<FirstValues | undefined> {
    const endsAt = this.clock.now() + waitMs;
    for (let wasRefused = false; !signal.aborted;) {
      const { newest, refusals } = await this.#round(endsAt, signal);
      if (newest) return newest;
      const isOtherKey = refusals > 0 && (await this.apiKey.renew());
      const isRefused = refusals === this.nodes.count;
      if (isRefused && (wasRefused || !isOtherKey)) return undefined;
      wasRefused = isRefused;
      // If a rejected key has just been replaced, retry immediately.
      if (!isRefused) await pause(this.clock, this.backOff.next(), signal);
    }
    return undefined;
  }

  /** Tries each node once. Without a quorum, returns the newest values that any node has. */
  async #round(endsAt: number, signal: AbortSignal): Promise<Round> {
    let newest: FirstValues | undefined;
    let refusals = 0;
    for (let left = this.nodes.count; left > 0 && !signal.aborted; left -= 1) {
      const node = this.nodes.current;
      // Split the remaining time, so that an unresponsive node leaves enough for the other nodes and for a local read.
      const asked = { patienceMs: Math.max(1, (endsAt - this.clock.now()) / (2 * left)), signal };
      try {
        const values = await this.reads.all(node, { ...asked, consistency: 'linearizable' });
        return { newest: { ...values, isConfirmed: true }, refusals };
      } catch (error) {
        if (signal.aborted) break;
        this.#note(node, error);
        // A node of another cluster does not know the key, so try the others too.
        if (error instanceof Refused && error.status === 401) refusals += 1;
        else if (isKeyMissing(error) && this.acceptsPartial) {
          const read = await this.reads.partial(node, { ...asked, consistency: 'linearizable' }).catch(() => undefined);
          if (read?.unavailable.length === 0) return { newest: { ...read, isConfirmed: true }, refusals };
          this.partial = read ?? this.partial;
        } else {
          const own = await this.reads.all(node, { ...asked, consistency: 'local' }).catch(() => undefined);
          if (own && own.index >= (newest?.index ?? 0)) newest = { ...own, isConfirmed: false };
        }
      }
      this.nodes.moveOn();
    }
    return { newest, refusals };
  }

  #note(node: URL, error: unknown): void {
    this.problems.set(node.origin, error instanceof Error ? error.message : String(error));
  }
}
