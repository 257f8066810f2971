import type { Clock } from '../../../../../libs/client/src/connect';
import type { AgentLog } from '../agent-log';
import { formatSeconds } from '../delays';
import { maxFailedProbes } from '../health-check';
import type { NeededRestart, TurnCluster, TurnFailure, TurnOutcome, TurnReply, TurnValues } from './turn-messages';
import { TurnOutbox } from './turn-outbox';

export interface TurnOptions {
  /** Undefined for an agent that drains, but takes no turns. */
  readonly maxUnavailable: string | undefined;
  /** How long the service is unready before a restart. */
  readonly drainMs: number;
  /** Without turns, the maximum random delay before a restart. */
  readonly spreadMs: number;
}

export type RestartDecision = 'restart' | 'skip';

export interface TurnDependencies {
  readonly clock: Clock;
  readonly random: () => number;
  readonly cluster: TurnCluster;
  readonly log: Pick<AgentLog, 'info' | 'warnIfNew'>;
  /** Compares the latest values with the running ones. `keys` is empty if they are equal. */
  readonly describeRestart: () => NeededRestart;
  /** Called once for each `requestRestart`, or series of them. */
  readonly onDecision: (decision: RestartDecision) => void;
}

/** `closed` is a failed probe that found the port closed. */
export type ProbeResult = 'good' | 'failed' | 'closed';

type Phase =
  | 'idle'
  /** A restart is needed, but the first probes have yet to show whether the service is serving. */
  | 'undecided'
  | 'asking'
  /** Without turns, a random delay takes the place of asking. */
  | 'spreading'
  /** The restart follows when the drain ends. */
  | 'granted'
  | 'restarting';

/** A start or reload. */
interface Start {
  readonly values: TurnValues;
  readonly at: number;
  /** The configs for which it took a turn. */
  readonly keys: readonly string[];
  outcome: 'open' | 'failed' | 'healthy';
}

/** Without a node, the holders of a candidate spread their restarts over this many times the duration of a start. */
const dropSpreadFactor = 10;

/**
 * Decides when the service restarts or reloads, and whether it takes traffic. A serving instance waits for a turn, and
 * then drains. Any other restarts immediately, because it cannot make its app less available.
 */
export class TurnTaker {
  readonly #outbox: TurnOutbox;
  #phase: Phase = 'idle';
  #health: 'unknown' | 'serving' | 'down' = 'unknown';
  #failedProbes = 0;
  #isPortClosed = false;
  #isStopped = false;
  #askedKeys: readonly string[] = [];
  #lastStart: Start | undefined;
  #lastStartDurationMs = 0;
  #isDropOverdue = false;
  #cancelDrain: (() => void) | undefined;
  #cancelSpread: (() => void) | undefined;
  #cancelDrop: (() => void) | undefined;

  constructor(
    private readonly options: TurnOptions,
    private readonly deps: TurnDependencies,
  ) {
    this.#outbox = new TurnOutbox(deps.cluster, deps.clock, deps.random, (reply) => this.#onReply(reply));
  }

  /** Whether a balancer should send requests to the service. */
  get isReady(): boolean {
    const isLeaving = this.#isStopped || this.#cancelDrain !== undefined || this.#phase === 'restarting';
    return this.#health === 'serving' && !this.#isPortClosed && !isLeaving;
  }

  /** The configs for which the service waits to restart, or has restarted without an outcome so far. */
  get unreadKeys(): readonly string[] {
    if (!this.#takesTurns) return [];
    const startKeys = this.#lastStart?.outcome === 'open' ? this.#lastStart.keys : [];
    return [...new Set([...this.#askedKeys, ...startKeys])].sort();
  }

  /** Call this after a change, and again after each further one until the decision is made. */
  requestRestart(): void {
    if (this.#isStopped || this.#phase === 'restarting') return;
    const { keys, dropsCandidate } = this.deps.describeRestart();
    if (!dropsCandidate) this.#cancelDropping();
    if (keys.length === 0) return this.#skip();
    if (this.#health === 'unknown') this.#phase = 'undecided';
    else if (!this.#takesTurns) this.#spread();
    else if (this.#health === 'down') this.#restart();
    else this.#ask(keys);
  }

  /** Records that a restart or reload has begun. The retry of a failed one needs no further decision. */
  onRestarting(): void {
    this.#phase = 'restarting';
  }

  /** Records a start, restart or reload. The service counts as down until its next good probe. */
  onStarted(values: TurnValues): void {
    const isRestart = this.#phase === 'restarting';
    this.#recordStart(values, isRestart ? this.unreadKeys : []);
    if (isRestart) this.#endRestart();
    this.#setHealth('down');
  }

  /** Records the values of a service that may have been serving since before the agent started. */
  onFound(values: TurnValues): void {
    this.#recordStart(values, []);
  }

  /** The service may still be serving with its old values, so its later probes prove nothing about the new ones. */
  onRestartFailed(values: TurnValues): void {
    this.#endRestart();
    this.#recordStart(values, []);
    // Outside a turn, the usual cause is a service that has yet to start.
    if (this.#outbox.hasAsked) this.onFailure({ kind: 'reload' });
    this.#lastStart = undefined;
  }

  /** A good probe must have begun after the last start. */
  onProbe(result: ProbeResult): void {
    this.#isPortClosed = result === 'closed';
    if (this.#phase === 'restarting') return;
    if (result === 'good') return this.#onGoodProbe();
    this.#failedProbes += 1;
    const hasNotStarted = this.#health === 'unknown' && result === 'closed';
    if (hasNotStarted || this.#failedProbes >= maxFailedProbes) this.#setHealth('down');
  }

  /** Only a failure before the first good probe counts against the values. */
  onFailure(failure: TurnFailure): void {
    const start = this.#lastStart;
    if (this.#isStopped || start?.outcome !== 'open') return;
    start.outcome = 'failed';
    this.#report(start, { result: 'failed', failure });
  }

  /** Gives back a turn that was not used. One in which the service has restarted stays taken. */
  stop(): void {
    const wasWaiting = this.#isWaiting;
    this.#isStopped = true;
    this.#endWaiting('idle');
    if (wasWaiting) this.#withdraw();
  }

  whenDelivered(onDelivered: () => void): void {
    this.#outbox.whenDelivered(onDelivered);
  }

  get #takesTurns(): boolean {
    return this.options.maxUnavailable !== undefined && this.deps.cluster.acceptsTurns;
  }

  get #isWaiting(): boolean {
    return this.#phase !== 'idle' && this.#phase !== 'restarting';
  }

  #onGoodProbe(): void {
    const start = this.#lastStart;
    if (start && start.outcome !== 'healthy' && !this.#isStopped) {
      start.outcome = 'healthy';
      this.#lastStartDurationMs = this.deps.clock.now() - start.at;
      this.#report(start, { result: 'healthy' });
    }
    this.#failedProbes = 0;
    this.#setHealth('serving');
  }

  #setHealth(health: 'serving' | 'down'): void {
    if (health === this.#health) return;
    this.#health = health;
    if (this.#isWaiting) this.requestRestart();
  }

  /** A drain continues meanwhile, so that frequent changes cannot postpone the restart indefinitely. */
  #ask(keys: readonly string[]): void {
    const { maxUnavailable = '' } = this.options;
    if (this.#phase === 'idle' || this.#phase === 'undecided')
      this.deps.log.info(`Waiting for a turn to apply ${keys.join(', ')}.`);
    this.#askedKeys = keys;
    this.#cancelSpread?.();
    this.#phase = 'asking';
    this.#outbox.ask(() => ({ ...this.deps.describeRestart(), maxUnavailable }));
  }

  #spread(): void {
    if (this.#phase === 'spreading' || this.#phase === 'granted') return;
    this.#phase = 'spreading';
    this.#outbox.stopAsking();
    // If an older cluster gives no turns, draining would only add to the time for which all instances are down.
    const drains = this.options.maxUnavailable === undefined;
    this.#cancelSpread = this.deps.clock.after(this.options.spreadMs * this.deps.random(), () => this.#grant(drains));
  }

  #onReply(reply: TurnReply): void {
    if (reply.status === 'error') return this.#onAskFailed(reply.reason);
    this.#cancelDropping();
    const warning = 'Restarts have stopped, because an earlier one has not succeeded. The service keeps its values.';
    this.deps.log.warnIfNew('turns', reply.status === 'stopped' ? [warning] : []);
    if (reply.status === 'granted') this.#grant(reply.drain);
  }

  #onAskFailed(reason: string): void {
    if (!this.#takesTurns) return this.requestRestart();
    this.deps.log.warnIfNew('turns', [`Cannot ask for a turn, so the service keeps running: ${reason}`]);
    if (!this.deps.describeRestart().dropsCandidate) return;
    if (this.#isDropOverdue) return this.#dropCandidate();
    const delayMs = dropSpreadFactor * this.#lastStartDurationMs * this.deps.random();
    this.#cancelDrop ??= this.deps.clock.after(delayMs, () => {
      this.#isDropOverdue = true;
      // If the outage has ended, a node may be holding the current ask.
      if (!this.deps.cluster.isConnected) this.#dropCandidate();
    });
  }

  #dropCandidate(): void {
    this.deps.log.info('Dropping the candidate without a turn, because no node gives one.');
    this.#outbox.stopAsking();
    this.#grant(true);
  }

  #cancelDropping(): void {
    this.#cancelDrop?.();
    this.#cancelDrop = undefined;
    this.#isDropOverdue = false;
  }

  #grant(drains: boolean): void {
    const { drainMs } = this.options;
    if (!drains || drainMs === 0 || this.#health !== 'serving') return this.#restart();
    this.#phase = 'granted';
    if (this.#cancelDrain) return;
    this.deps.log.info(`Draining for ${formatSeconds(drainMs)}.`);
    this.#cancelDrain = this.deps.clock.after(drainMs, () => {
      this.#cancelDrain = undefined;
      // The values may have changed, in which case the service takes traffic until it is granted a turn for those.
      if (this.#phase === 'granted') this.#restart();
    });
  }

  #restart(): void {
    this.#endWaiting('restarting');
    this.deps.onDecision('restart');
  }

  #skip(): void {
    const wasWaiting = this.#isWaiting;
    this.#endWaiting('idle');
    if (this.#askedKeys.length > 0) this.deps.log.info('No turn is needed: the service runs with the current values.');
    this.#askedKeys = [];
    if (wasWaiting) this.#withdraw();
    this.deps.onDecision('skip');
  }

  #endWaiting(phase: 'idle' | 'restarting'): void {
    this.#phase = phase;
    this.#outbox.stopAsking();
    this.#cancelDrain?.();
    this.#cancelDrain = undefined;
    this.#cancelSpread?.();
    this.#cancelDropping();
    this.deps.log.warnIfNew('turns', []);
  }

  #endRestart(): void {
    this.#phase = 'idle';
    this.#askedKeys = [];
  }

  #recordStart(values: TurnValues, keys: readonly string[]): void {
    this.#lastStart = { values, keys, at: this.deps.clock.now(), outcome: 'open' };
  }

  #withdraw(): void {
    const { values = { index: 0, candidates: [] }, at = this.deps.clock.now() } = this.#lastStart ?? {};
    this.#outbox.withdraw(() => ({ ...values, result: 'skipped', serviceUptimeMs: this.#msSince(at) }));
  }

  #report({ values, at }: Start, outcome: TurnOutcome): void {
    if (this.#takesTurns) this.#outbox.report(() => ({ ...values, ...outcome, serviceUptimeMs: this.#msSince(at) }));
  }

  #msSince(time: number): number {
    return Math.floor(this.deps.clock.now() - time);
  }
}
