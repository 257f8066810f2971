import type { ApiKey } from '../options/api-key';
import type { Backoff } from '../common/backoff';
import type { ChangeStream, StreamEnd } from './change-stream';
import type { Clock } from '../common/clock';
import { listKeys } from '../common/list-keys';
import type { LiveValues, ProjectValues } from '../values/live-values';
import {
  hasNodeStatus,
  isNotPermitted,
  isSecretsKeyMissing,
  NodeResponseError,
  idleTimeoutMs,
} from '../http/node-requests';
import type { Nodes } from '../http/nodes';
import { sleep } from '../common/sleep';
import type { ProjectReads } from './project-reads';

const second = 1_000;
/** The client falls back to polling after this long without a stream. */
const fallBackAfterMs = 120 * second;
/** Values that no node has confirmed for this long mean an outage, and not just a failover or an election. */
export const outageAfterMs: number = 60 * second;
const pollIntervalMs = 10 * second;
const streamRetryIntervalMs = 300 * second;
/** The retry delay after the API key is rejected, which needs manual intervention. */
const rejectedKeyDelayMs = 30 * second;
/** The polling interval while no node can decrypt one of the configs. */
const partialPollIntervalMs = 5 * second;
/** A stream that ends sooner than this counts as a failure of its node. */
const minStableStreamMs = 10 * second;

const streamEndReasons: Readonly<Record<StreamEnd, string>> = {
  ended: 'closed the stream',
  silent: 'sends nothing on the stream',
  outdated: 'has lost contact with the cluster',
  garbled: 'sent an invalid event',
};

export interface ConnectionDependencies {
  readonly stream: ChangeStream;
  readonly reads: ProjectReads;
  readonly values: LiveValues;
  readonly nodes: Nodes;
  readonly apiKey: ApiKey;
  readonly backoff: Backoff;
  readonly clock: Clock;
  readonly random: () => number;
  readonly warn: (message: string) => void;
  /** Called after a successful poll. */
  readonly onPoll: () => void;
  /** Called when a node has accepted an API key for the first time. */
  readonly onNewKey: () => void;
}

/**
 * Keeps the values up to date until stopped, by streaming changes or by polling where streams do not work. It runs a
 * single loop, so there is never more than one connection or attempt at a time. A round is one attempt per node.
 *
 * Failure policy:
 * - A stream ends: reconnect after a backoff. The client keeps its node only if the node closed a stable stream.
 * - The API key may be at fault: reload the key. If it has changed, retry the same node after a backoff.
 * - The key is limited to other configs, or every node rejects it: warn once, and retry every 30 to 60 seconds.
 * - HTTP 429: try the next node after `Retry-After` or the backoff, whichever is longer.
 * - Any other error: try the next node immediately, and back off after a whole round has failed.
 * - A round fails in which a node could not decrypt a secret: read the other configs before the next round.
 * - No stream delivers data for two minutes: poll every ten seconds, and try a stream every five minutes.
 */
export class Connection {
  #lastStreamActivityAt: number;
  #nextStreamAttemptAt = 0;
  /**
   * Whether the next successful poll is followed by a stream attempt, instead of a warning about a proxy. It is set
   * when a stream works and when the nodes are unavailable, because a missing stream may then be due to an outage.
   */
  #retriesStreamAfterPoll = true;
  /**
   * The nodes that rejected the API key on their last attempt. One rejection is not conclusive, because a freshly
   * installed node does not know any keys yet.
   */
  readonly #rejectingNodes = new Set<URL>();
  /** The last node that could not decrypt a secret in the current round. */
  #decryptionFailure: { readonly node: URL; readonly reason: string } | undefined;
  /** Whether `#warnOnce` has logged a warning since a stream last worked. */
  #hasWarned = false;
  #outageLoggedAt = -Infinity;

  constructor(private readonly deps: ConnectionDependencies) {
    this.#lastStreamActivityAt = deps.clock.now();
  }

  async run(signal: AbortSignal): Promise<void> {
    // A start without a node has logged the outage already.
    if (this.deps.values.source !== 'live') this.#outageLoggedAt = this.deps.clock.now();
    while (!signal.aborted) {
      const delayMs = await this.#attempt(signal).catch((error: unknown) => this.#handleFailure(error, signal));
      if (delayMs > 0) await sleep(this.deps.clock, delayMs, signal);
    }
  }

  /** Makes one attempt. Resolves with the delay before the next one. */
  #attempt(signal: AbortSignal): Promise<number> {
    const now = this.deps.clock.now();
    const isWithoutStream = now - this.#lastStreamActivityAt >= fallBackAfterMs;
    if (isWithoutStream && now < this.#nextStreamAttemptAt) return this.#poll(signal);
    this.#nextStreamAttemptAt = now + streamRetryIntervalMs;
    return this.#stream(signal);
  }

  async #stream(signal: AbortSignal): Promise<number> {
    const { stream, nodes, values, apiKey, backoff, clock, onNewKey } = this.deps;
    const startedAt = clock.now();
    const node = nodes.current;
    const onStreamActivity = (): void => {
      this.#lastStreamActivityAt = clock.now();
      this.#retriesStreamAfterPoll = true;
      this.#hasWarned = false;
      this.#decryptionFailure = undefined;
      this.#rejectingNodes.clear();
      if (apiKey.markAccepted()) onNewKey();
    };
    const end = await stream.watch(node, signal, onStreamActivity);
    const hasConfirmedValues = values.confirmedAt >= startedAt;
    if (!hasConfirmedValues && !signal.aborted) this.#warnAboutOutage(`${node.origin} ${streamEndReasons[end]}`);
    const wasStable = clock.now() - startedAt >= minStableStreamMs;
    if (wasStable) {
      backoff.reset();
      nodes.beginRound();
    }
    if (end !== 'ended' || !wasStable) nodes.advance();
    return backoff.nextDelayMs();
  }

  async #poll(signal: AbortSignal): Promise<number> {
    const { reads, nodes, values, apiKey, backoff, random, onPoll, onNewKey } = this.deps;
    const indexBeforeRead = values.index;
    const update = await reads.readIfChanged(nodes.current, indexBeforeRead, {
      consistency: 'linearizable',
      timeoutMs: idleTimeoutMs,
      signal,
    });
    if (signal.aborted) return 0;
    backoff.reset();
    nodes.beginRound();
    this.#decryptionFailure = undefined;
    applyRead(values, update, indexBeforeRead);
    onPoll();
    if (apiKey.markAccepted()) onNewKey();
    if (this.#retriesStreamAfterPoll) this.#nextStreamAttemptAt = 0;
    else
      this.#warnOnce(
        'Watch streams are not getting through, probably because of a proxy. Polling every ten seconds instead.',
      );
    this.#retriesStreamAfterPoll = false;
    return pollIntervalMs * (0.8 + 0.2 * random());
  }

  /** Applies the failure policy to an attempt that threw. Resolves with the delay before the next one. */
  async #handleFailure(error: unknown, signal: AbortSignal): Promise<number> {
    if (signal.aborted) return 0;
    const { nodes, apiKey, backoff } = this.deps;
    const message = error instanceof Error ? error.message : String(error);
    if (mayNeedNewKey(error) && (await apiKey.reload())) return backoff.nextDelayMs();
    if (isKeyRejectedByNode(error)) this.#rejectingNodes.add(nodes.current);
    else this.#rejectingNodes.delete(nodes.current);
    const isRejectionConclusive = isNotPermitted(error) || this.#rejectingNodes.size === nodes.count;
    return isRejectionConclusive ? this.#onKeyRejected(message) : this.#failOver(error, message, signal);
  }

  /** Returns the delay before the next attempt. */
  #onKeyRejected(message: string): number {
    this.deps.nodes.advance();
    this.#warnOnce(`The API key was rejected, so the values are no longer updated: ${message}`);
    return rejectedKeyDelayMs * (1 + this.deps.random());
  }

  /** Moves on to the next node. Returns the delay before the next attempt. */
  #failOver(error: unknown, message: string, signal: AbortSignal): number | Promise<number> {
    const { nodes, backoff } = this.deps;
    if (isSecretsKeyMissing(error)) this.#decryptionFailure = { node: nodes.current, reason: message };
    const isNodeUnavailable = !(error instanceof NodeResponseError) || isSecretsKeyMissing(error);
    if (isNodeUnavailable) this.#retriesStreamAfterPoll = true;
    nodes.advance();
    if (!this.#decryptionFailure) this.#warnAboutOutage(message);
    if (error instanceof NodeResponseError && error.status === 429)
      return Math.max(error.retryAfterMs, backoff.nextDelayMs());
    return nodes.allTried ? this.#endFailedRound(signal) : 0;
  }

  /** Returns the delay before the next round. */
  #endFailedRound(signal: AbortSignal): number | Promise<number> {
    const { nodes, backoff } = this.deps;
    nodes.beginRound();
    const decryptionFailure = this.#decryptionFailure;
    this.#decryptionFailure = undefined;
    return decryptionFailure
      ? this.#pollPartially(decryptionFailure.node, decryptionFailure.reason, signal)
      : backoff.nextDelayMs();
  }

  /**
   * Keeps the decryptable configs up to date while no node can serve all of them. Resolves with the delay before the
   * next attempt.
   */
  async #pollPartially(node: URL, reason: string, signal: AbortSignal): Promise<number> {
    const { reads, values, random, warn } = this.deps;
    const { index, unavailable: previouslyUnavailable } = values;
    try {
      const read = await reads.readPartial(node, { consistency: 'linearizable', timeoutMs: idleTimeoutMs, signal });
      if (signal.aborted) return 0;
      if (read.unavailable.length > 0) values.replacePartial(read);
      else applyRead(values, read, index);
    } catch {
      // The values stay as they are until the next attempt.
    }
    const { unavailable } = values;
    if (unavailable.length > 0 && unavailable.join() !== previouslyUnavailable.join())
      warn(describeUnavailable(unavailable, reason));
    return partialPollIntervalMs * (0.8 + 0.2 * random());
  }

  /** Warns once per outage. An outage ends when a node confirms the values, and not when it merely opens a stream. */
  #warnAboutOutage(reason: string): void {
    const { values, clock, warn } = this.deps;
    if (values.ageMs <= outageAfterMs || values.confirmedAt < this.#outageLoggedAt) return;
    this.#outageLoggedAt = clock.now();
    warn(`Cannot watch any node, so the values are becoming stale: ${reason}`);
  }

  /** Logs only the first warning about the API key or a proxy, until a stream works again. */
  #warnOnce(message: string): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    this.deps.warn(message);
  }
}

/** A gateway may check API keys too, so any 401 is a reason to look for a new key. */
const mayNeedNewKey = (error: unknown): boolean =>
  isNotPermitted(error) || (error instanceof NodeResponseError && error.status === 401);

/** Unlike `mayNeedNewKey`, this ignores a gateway's 401, which does not show that the nodes reject the key. */
const isKeyRejectedByNode = (error: unknown): boolean => isNotPermitted(error) || hasNodeStatus(error, 401);

export function describeUnavailable(keys: readonly string[], reason: string): string {
  return `The nodes cannot serve ${listKeys(keys)}. These configs are not updated until SECRETS_KEYS is corrected: ${reason}`;
}

/**
 * Applies the result of a linearizable read. Within one cluster, the result is never older than `indexBeforeRead`, so
 * a lower index means a different history, such as a restored backup. Changes that arrived while the read was in
 * flight may be newer than the result, and are kept.
 */
export function applyRead(
  values: LiveValues,
  { configs, index, ageMs, project }: Omit<ProjectValues, 'configs'> & Partial<ProjectValues>,
  indexBeforeRead: number,
): void {
  const isDifferentHistory = index < indexBeforeRead;
  if (configs && (isDifferentHistory || index >= values.index))
    return values.replace({ configs, index, ageMs, project });
  values.advanceTo(index);
  values.markCurrent(ageMs);
}
