import type { ApiKey } from './api-key';
import type { BackOff } from './back-off';
import type { ChangeStream } from './change-stream';
import type { Clock } from './clock';
import type { LiveValues, ProjectValues } from './live-values';
import { isKeyMissing, Refused, silenceMs } from './node-requests';
import type { Nodes } from './nodes';
import { pause } from './pause';
import type { ProjectReads } from './project-reads';

const second = 1_000;
/** The client falls back to polling after this long without a stream. */
const fallBackAfterMs = 120 * second;
const pollEveryMs = 10 * second;
const streamAgainAfterMs = 300 * second;
/** The retry delay after the API key is rejected, which needs manual intervention. */
const refusedKeyPauseMs = 30 * second;
/** The polling interval while no node can decrypt one of the configs. */
const partialPollMs = 5 * second;
/** A stream that ends sooner than this counts as a failure of its node. */
const steadyMs = 10 * second;

export interface ConnectionParts {
  readonly stream: ChangeStream;
  readonly reads: ProjectReads;
  readonly values: LiveValues;
  readonly nodes: Nodes;
  readonly apiKey: ApiKey;
  readonly backOff: BackOff;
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
 * single loop, so there is never more than one connection or attempt at a time.
 */
export class Connection {
  #streamedAt: number;
  #streamAgainAt = 0;
  /** Whether no node has responded since the connection was lost. In that case it is unknown whether streams work. */
  #wasAway = true;
  /**
   * The nodes that rejected the API key on their last attempt. A freshly installed node knows no keys, even though the
   * others do.
   */
  readonly #refusing = new Set<URL>();
  /** The last node in this round that could not decrypt a secret. */
  #withoutKey: { readonly node: URL; readonly reason: string } | undefined;
  /** The last warning, cleared once the connection recovers. */
  #warned: string | undefined;

  constructor(private readonly parts: ConnectionParts) {
    this.#streamedAt = parts.clock.now();
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const pauseMs = await this.#once(signal).catch((error: unknown) => this.#afterFailure(error, signal));
      if (pauseMs > 0) await pause(this.parts.clock, pauseMs, signal);
    }
  }

  /** Makes one attempt. Resolves with the delay before the next one. */
  #once(signal: AbortSignal): Promise<number> {
    const now = this.parts.clock.now();
    const isWithoutStream = now - this.#streamedAt >= fallBackAfterMs;
    if (isWithoutStream && now < this.#streamAgainAt) return this.#poll(signal);
    this.#streamAgainAt = now + streamAgainAfterMs;
    return this.#follow(signal);
  }

  async #follow(signal: AbortSignal): Promise<number> {
    const { stream, nodes, apiKey, backOff, clock, onNewKey } = this.parts;
    const beganAt = clock.now();
    const end = await stream.follow(nodes.current, signal, () => {
      this.#streamedAt = clock.now();
      this.#wasAway = true;
      this.#warned = undefined;
      this.#withoutKey = undefined;
      this.#refusing.clear();
      if (apiKey.accept()) onNewKey();
    });
    const wasSteady = clock.now() - beganAt >= steadyMs;
    if (wasSteady) {
      backOff.reset();
      nodes.beginRound();
    }
    if (end !== 'ended' || !wasSteady) nodes.moveOn();
    return backOff.next();
  }

  async #poll(signal: AbortSignal): Promise<number> {
    const { reads, nodes, values, apiKey, backOff, random, onPoll, onNewKey } = this.parts;
    const before = values.index;
    const news = await reads.news(nodes.current, { consistency: 'linearizable', patienceMs: silenceMs, signal });
    if (signal.aborted) return 0;
    backOff.reset();
    nodes.beginRound();
    this.#withoutKey = undefined;
    takeRead(values, news, before);
    onPoll();
    if (apiKey.accept()) onNewKey();
    if (this.#wasAway) this.#streamAgainAt = 0;
    else
      this.#warn(
        'Watch streams are not getting through, probably because of a proxy. Polling every ten seconds instead.',
      );
    this.#wasAway = false;
    return pollEveryMs * (0.8 + 0.2 * random());
  }

  async #afterFailure(error: unknown, signal: AbortSignal): Promise<number> {
    if (signal.aborted) return 0;
    const { nodes, apiKey, backOff, values } = this.parts;
    const message = error instanceof Error ? error.message : String(error);
    if (error instanceof Refused && error.status === 401) {
      if (await apiKey.renew()) return backOff.next();
      this.#refusing.add(nodes.current);
    } else this.#refusing.delete(nodes.current);
    if (this.#refusing.size === nodes.count) {
      nodes.moveOn();
      this.#warn(`The API key was rejected, so the values are no longer updated: ${message}`);
      return refusedKeyPauseMs * (1 + this.parts.random());
    }
    if (isKeyMissing(error)) this.#withoutKey = { node: nodes.current, reason: message };
    this.#wasAway ||= !(error instanceof Refused) || isKeyMissing(error);
    nodes.moveOn();
    if (values.ageMs > fallBackAfterMs && !this.#withoutKey)
      this.#warn(`Cannot watch any node, so the values are becoming stale: ${message}`);
    if (error instanceof Refused && error.status === 429) return Math.max(error.retryAfterMs, backOff.next());
    if (!nodes.wereAllAsked) return 0;
    nodes.beginRound();
    const withoutKey = this.#withoutKey;
    this.#withoutKey = undefined;
    return withoutKey ? this.#pollPartially(withoutKey.node, withoutKey.reason, signal) : backOff.next();
  }

  /**
   * Keeps the decryptable configs up to date while no node can serve all of them. Resolves with the delay before the
   * next attempt.
   */
  async #pollPartially(node: URL, reason: string, signal: AbortSignal): Promise<number> {
    const { reads, values, random, warn } = this.parts;
    const { index, unavailable: before } = values;
    try {
      const read = await reads.partial(node, { consistency: 'linearizable', patienceMs: silenceMs, signal });
      if (signal.aborted) return 0;
      if (read.unavailable.length > 0) values.replacePartly(read);
      else takeRead(values, read, index);
    } catch (error) {
      // Nodes before 0.4.0 serve all configs or none.
      if (isKeyMissing(error) && before.length === 0) values.unavailable = values.keys;
    }
    const { unavailable } = values;
    if (unavailable.length > 0 && unavailable.join() !== before.join()) warn(describeUnavailable(unavailable, reason));
    return partialPollMs * (0.8 + 0.2 * random());
  }

  /** Warns only once per outage. */
  #warn(message: string): void {
    if (this.#warned !== undefined) return;
    this.#warned = message;
    this.parts.warn(message);
  }
}

export function describeUnavailable(keys: readonly string[], reason: string): string {
  const names = keys.slice(0, 10).join(', ') + (keys.length > 10 ? ` and ${keys.length - 10} more` : '');
  return `The nodes cannot serve ${names}. These configs are not updated until SECRETS_KEYS is corrected: ${reason}`;
}

/**
 * Applies the result of a linearizable read. Within one cluster, it is never older than the index known when the
 * request was sent, but changes that arrived in the meantime may be newer.
 */
export function takeRead(
  values: LiveValues,
  { configs, index, ageMs, project }: Omit<ProjectValues, 'configs'> & Partial<ProjectValues>,
  knownBefore: number,
): void {
  const isOfAnotherHistory = index < knownBefore;
  if (configs && (isOfAnotherHistory || index >= values.index))
    return values.replace({ configs, index, ageMs, project });
  values.reach(index);
  values.confirm(ageMs);
}
