import {
  type Blocking,
  type KvAnswer,
  kvAnswer,
  type KvQuery,
  mappingsIn,
  ownsKey,
  sortEntries,
} from '@config-guardian/protocols';
import type { AgentValues } from '../agent-values';
import { PreparedReply, ReplyCache } from '../http/reply';
import type { ConsulIndex } from './consul-index';
import type { ServedKeys } from './served-keys';
import type { UpstreamListing } from './upstream';

export const indexedReply = (answer: KvAnswer, index: number): PreparedReply =>
  new PreparedReply({
    ...answer,
    headers: { 'X-Consul-Index': String(index), 'X-Consul-KnownLeader': 'true', 'X-Consul-LastContact': '0' },
  });

/** Answers reads of the agent's keys, alone or merged with those of the upstream. */
export class KvReads {
  readonly #cache = new ReplyCache();

  constructor(
    private readonly values: AgentValues,
    private readonly keys: ServedKeys,
    private readonly index: ConsulIndex,
  ) {}

  /** Returns the reply that `read` has given to this target since the last change, if it is still valid. */
  cached(target: string): PreparedReply | undefined {
    // A config can become unavailable without a change.
    return this.values.status.unavailable ? undefined : this.#cache.get(target, this.index.value);
  }

  /** With `target`, the reply may be cached for it. */
  read(query: KvQuery, target?: string): PreparedReply {
    const { entries, hasCandidate } = this.keys.read(query);
    const { value } = this.index;
    const reply = indexedReply(kvAnswer(query, entries, value), value);
    // Each attempt of a rollout must see its candidate read.
    if (target !== undefined && !hasCandidate) this.#cache.set(target, value, reply);
    return reply;
  }

  /**
   * Reads a prefix with keys on both sides. Its index is the sum of both indexes, which rises with either and needs no
   * state between queries.
   */
  async readMerged(
    query: KvQuery,
    { minIndex, waitMs }: Blocking,
    list: (signal: AbortSignal, minIndex?: number) => Promise<UpstreamListing>,
    signal: AbortSignal,
  ): Promise<PreparedReply> {
    const deadline = performance.now() + waitMs;
    let listing = await list(signal);
    while (this.index.value + listing.index <= minIndex) {
      const round = new AbortController();
      const stop = (): void => round.abort();
      signal.addEventListener('abort', stop);
      const next = await Promise.race([
        list(round.signal, listing.index),
        this.index.waitUntilAbove(minIndex - listing.index, deadline - performance.now(), round.signal),
      ]).finally(() => {
        signal.removeEventListener('abort', stop);
        stop();
      });
      const hasAdvanced = next && next.index > listing.index;
      if (next) listing = next;
      if (!hasAdvanced) break;
    }
    signal.throwIfAborted();
    const mappings = mappingsIn(this.keys.map, query);
    const others = listing.entries.filter(({ key }) => !mappings.some((mapping) => ownsKey(mapping, key)));
    const entries = sortEntries([...this.keys.read(query).entries, ...others]);
    return indexedReply(kvAnswer(query, entries, this.index.value), this.index.value + listing.index);
  }
}
