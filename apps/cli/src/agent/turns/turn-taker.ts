// Decides when the agent restarts or reloads its service after a change, and whether the service takes traffic.
//
// - A turn is the cluster's permission to restart. It gives only a few at a time, so that the app stays available. An
//   ask is the request for one. See turn-messages.ts.
// - To drain is to report "not ready" for a while before a restart, so that the load balancer stops sending requests.
// - A candidate is a value that a rollout is trying. To drop one is to restart without it after it has been withdrawn.
// - To reread is to confirm the values of all projects. A turn comes from the first project, and the stream of another
//   may have missed the fix of a bad value.
// - A probe is one check by the agent of whether the service is live, and whether it is ready.
//
// With turns, a serving instance asks for one, drains, rereads, restarts, and reports the result. One that is live but
// not ready asks too, because it may be about to serve. One that is down restarts immediately, because it cannot make
// its app less available. Without turns, each waits for a random delay.
// All methods are synchronous and run on the agent's event loop. Times are from the monotonic `clock.now()`.
import type { Clock } from '../../../../../libs/client/src/connect';
import type { AgentLog } from '../agent-log';
import { formatSeconds } from '../delays';
import { maxFailedProbes } from '../health-check';
import {
  type NeededRestart,
  type TurnCluster,
  type TurnFailure,
  type TurnOutcome,
  type TurnReply,
  type TurnValues,
  unknownValues,
} from './turn-messages';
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
  /**
   * Rereads the values, and returns a function that cancels this. If they have changed, `requestRestart` is called in
   * place of `onDone`. Omit it if the values cannot be stale.
   */
  readonly reread?: (onDone: (error: string | undefined) => void) => () => void;
  /** Called once with the decision, however often `requestRestart` was called while the decision was open. */
  readonly onDecision: (decision: RestartDecision) => void;
}

/** `unready` found the service live but not ready. `closed` is a failed probe that found the port closed. */
export type ProbeResult = 'good' | 'unready' | 'failed' | 'closed';

/** `unknown` is the state before the first probes, and while the agent holds the service down after a failed start. */
type Health = 'unknown' | 'serving' | 'unready' | 'down';

type Phase =
  /** No restart is needed. */
  | 'idle'
  /** A restart is needed, but the service's health is unknown. */
  | 'undecided'
  /** The agent waits for a turn. */
  | 'asking'
  /** Without turns, the agent waits for a random delay, so that the instances do not all restart together. */
  | 'spreading'
  /** The turn has been granted or the delay has passed, and the restart follows when the drain ends. */
  | 'granted'
  /** The drain has ended, and the restart follows if a reread confirms the values. */
  | 'rereading'
  /** A reread has failed, and the turn has been given back. The agent asks again once one succeeds. */
  | 'unconfirmed'
  /** The restart or reload is running. */
  | 'restarting';

/** A start or reload. */
interface Start {
  readonly values: TurnValues;
  readonly at: number;
  /** The configs named in the ask for this start's turn. Empty if it had no turn. */
  readonly keys: readonly string[];
  /** It is `unknown` until the first good probe, or a failure before that. */
  outcome: 'unknown' | 'failed' | 'healthy';
}

/**
 * While no node responds, a candidate is dropped after a random delay of up to this many times the last start's
 * duration. About a tenth of the instances that drop it are then down at the same time.
 */
const dropSpreadFactor = 10;
const rereadRetryMs = 5_000;

export class TurnTaker {
  readonly #outbox: TurnOutbox;
  #phase: Phase = 'idle';
  #health: Health = 'unknown';
  #failedProbes = 0;
  #unreadyProbes = 0;
  /** Whether the last probe found the port closed, or the service not ready. */
  #rejectsTraffic = false;
  #isStopped = false;
  /** The configs that the latest ask named. */
  #askedKeys: readonly string[] = [];
  #lastStart: Start | undefined;
  /** The time from the last successful start to its first good probe. */
  #lastStartDurationMs = 0;
  /** Whether the delay before dropping a candidate without a turn has passed. */
  #isDropOverdue = false;
  // Each of these cancels a timer.
  #cancelDrain: (() => void) | undefined;
  #cancelSpread: (() => void) | undefined;
  #cancelDropDelay: (() => void) | undefined;
  /** Cancels a reread, or the delay before the next one. */
  #cancelReread: (() => void) | undefined;
  /** Whether the last reread has failed. */
  #isUnconfirmed = false;
  /** In the phase `rereading`: whether a drain came first. If so, the service stays unready during the reread. */
  #hasDrained = false;

  constructor(
    private readonly options: TurnOptions,
    private readonly deps: TurnDependencies,
  ) {
    this.#outbox = new TurnOutbox(deps.cluster, deps.clock, deps.random, (reply) => this.#onReply(reply));
  }

  /** Whether a balancer should send requests to the service. */
  get isReady(): boolean {
    const isDraining = this.#cancelDrain !== undefined || (this.#phase === 'rereading' && this.#hasDrained);
    return this.canServe && !isDraining;
  }

  /** Like `isReady`, but also true during a drain, after which the service may take traffic again. */
  get canServe(): boolean {
    const isLeaving = this.#isStopped || this.#phase === 'restarting';
    return this.#health === 'serving' && !this.#rejectsTraffic && !isLeaving;
  }

  /**
   * The configs that the agent reports as pending, which the protocol calls unread. The service waits for a turn to use
   * them, or has restarted with them and has neither failed nor become healthy yet.
   */
  get unreadKeys(): readonly string[] {
    if (!this.#takesTurns) return [];
    const startKeys = this.#lastStart?.outcome === 'unknown' ? this.#lastStart.keys : [];
    return [...new Set([...this.#askedKeys, ...startKeys])].sort();
  }

  /** Call this after every change of the values, even while an earlier call still waits for `onDecision`. */
  requestRestart(): void {
    if (this.#isStopped || this.#phase === 'restarting') return;
    const { keys, dropsCandidate } = this.deps.describeRestart();
    if (!dropsCandidate) this.#resetDropDelay();
    if (keys.length === 0) return this.#skip();
    this.#cancelReread?.();
    const { maxUnavailable } = this.options;
    // `#setHealth` calls this method again once the probes show whether the service is serving.
    if (this.#health === 'unknown') this.#phase = 'undecided';
    else if (maxUnavailable === undefined) this.#spread();
    else if (this.#health === 'down') this.#restart();
    else if (this.#isUnconfirmed && !this.#mayRestartUnconfirmed) this.#waitForConfirmation();
    else this.#ask(keys, maxUnavailable);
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

  /**
   * Replaces `onStarted` if the agent finds its files up to date, so that the service may be serving with them already.
   */
  onFound(values: TurnValues): void {
    this.#recordStart(values, []);
  }

  /** Makes the next restart need a turn, although the last start has no result yet. */
  assumeServing(): void {
    this.#setHealth('serving');
  }

  /** Records that the restart or reload could not be done. */
  onRestartFailed(values: TurnValues): void {
    this.#endRestart();
    this.#recordStart(values, []);
    // Without a turn, the failure is not reported: its usual cause is a service that has yet to start, not the values.
    if (this.#outbox.hasAsked) this.onFailure({ kind: 'reload' });
    // The service may still be serving with its old values, so its later probes prove nothing about the new ones.
    this.#lastStart = undefined;
  }

  /**
   * Records a probe. The caller omits a live one that began before the last start. One that has `failed` may also have
   * found the service not ready.
   */
  onProbe(result: ProbeResult, isUnready = result === 'unready'): void {
    this.#rejectsTraffic = result === 'closed' || isUnready;
    // During a restart, a probe may reach the old process or none, so it is no evidence about the new values.
    if (this.#phase === 'restarting') return;
    if (result === 'good') return this.#onGoodProbe();
    if (result === 'unready') return this.#onUnreadyProbe();
    this.#failedProbes += 1;
    // One failed probe can be a glitch, but a port that is closed before any good probe shows that the service is down.
    const hasNotStarted = this.#health === 'unknown' && result === 'closed';
    if (hasNotStarted || this.#failedProbes >= maxFailedProbes) this.#setHealth('down');
  }

  /** Records that the service has failed. Only a failure before its first good probe counts against the values. */
  onFailure(failure: TurnFailure): void {
    const start = this.#lastStart;
    if (this.#isStopped || start?.outcome !== 'unknown') return;
    start.outcome = 'failed';
    this.#report(start, { result: 'failed', failure });
  }

  /** Records that the service has exited during its start. No restart is decided until its next start. */
  onFailedStart(exitCode: number): void {
    this.#endWaiting(this.#isWaiting ? 'undecided' : 'idle');
    this.#askedKeys = [];
    this.#health = 'unknown';
    this.onFailure({ kind: 'exit', exitCode });
  }

  /** Gives back an unused turn. A turn in which the service has restarted stays taken, because it may be down. */
  stop(): void {
    const wasWaiting = this.#isWaiting;
    this.#isStopped = true;
    this.#endWaiting('idle');
    if (wasWaiting && !this.#isInUsedTurn) this.giveBackTurn();
  }

  /** Ends a turn without a result, if the agent has asked for one. */
  giveBackTurn(): void {
    const values = this.#lastStart?.values ?? unknownValues;
    const at = this.#lastStart?.at ?? this.deps.clock.now();
    this.#outbox.withdraw(() => ({ ...values, result: 'skipped', serviceUptimeMs: this.#msSince(at) }));
  }

  /** Calls back once no result is left to send to the cluster, so that the agent can exit. */
  whenDelivered(onDelivered: () => void): void {
    this.#outbox.whenDelivered(onDelivered);
  }

  get #takesTurns(): boolean {
    return this.options.maxUnavailable !== undefined;
  }

  get #isWaiting(): boolean {
    return this.#phase !== 'idle' && this.#phase !== 'restarting';
  }

  /** Whether the service has restarted in a turn, and has not been ready since. */
  get #isInUsedTurn(): boolean {
    const start = this.#lastStart;
    return start !== undefined && start.keys.length > 0 && start.outcome !== 'healthy';
  }

  #onUnreadyProbe(): void {
    this.#failedProbes = 0;
    this.#unreadyProbes += 1;
    // The cluster grants an unready instance its turn regardless of `maxUnavailable`. A serving instance therefore counts
    // as unready only after several such probes, so that one glitch cannot bypass the limit.
    if (this.#health === 'down' || this.#unreadyProbes >= maxFailedProbes) this.#setHealth('unready');
  }

  #onGoodProbe(): void {
    const start = this.#lastStart;
    // A start that was reported as failed can still become healthy. A stopping service is not reported as healthy.
    if (start && start.outcome !== 'healthy' && !this.#isStopped) {
      start.outcome = 'healthy';
      this.#lastStartDurationMs = this.deps.clock.now() - start.at;
      this.#report(start, { result: 'healthy' });
    }
    this.#failedProbes = 0;
    this.#unreadyProbes = 0;
    this.#setHealth('serving');
  }

  #setHealth(health: Exclude<Health, 'unknown'>): void {
    if (health === this.#health) return;
    this.#health = health;
    if (this.#isWaiting) this.requestRestart();
  }

  /** A drain continues during a new ask, so that frequent changes cannot postpone the restart indefinitely. */
  #ask(keys: readonly string[], maxUnavailable: string): void {
    if (this.#phase === 'idle' || this.#phase === 'undecided')
      this.deps.log.info(`Waiting for a turn to apply ${keys.join(', ')}.`);
    this.#askedKeys = keys;
    this.#cancelSpread?.();
    this.#phase = 'asking';
    this.#outbox.ask(() => ({
      ...this.deps.describeRestart(),
      maxUnavailable,
      ...(this.#health === 'unready' && { unready: true }),
    }));
  }

  #spread(): void {
    if (this.#phase === 'spreading' || this.#phase === 'granted') return;
    this.#phase = 'spreading';
    this.#outbox.stopAsking();
    // With `maxUnavailable`, this is the fallback for a cluster that is too old to give turns. All instances may then
    // restart together, and draining would only keep them down for longer.
    const drains = this.options.maxUnavailable === undefined;
    const delayMs = this.options.spreadMs * this.deps.random();
    this.#cancelSpread = this.deps.clock.after(delayMs, () => this.#grant({ drains }));
  }

  #onReply(reply: TurnReply): void {
    if (reply.status === 'error') return this.#onAskFailed(reply.reason);
    this.#resetDropDelay();
    const warning = 'Restarts have stopped, because an instance has failed. The service keeps its values.';
    this.deps.log.warnIfNew('turns', reply.status === 'stopped' ? [warning] : []);
    if (reply.status === 'granted') this.#grant({ drains: reply.drain });
  }

  /** While no node responds, the service restarts only to drop a withdrawn candidate, which may be harmful. */
  #onAskFailed(reason: string): void {
    this.deps.log.warnIfNew('turns', [`Cannot ask for a turn, so the service keeps running: ${reason}`]);
    if (!this.deps.describeRestart().dropsCandidate) return;
    if (this.#isDropOverdue) return this.#dropCandidate();
    const delayMs = dropSpreadFactor * this.#lastStartDurationMs * this.deps.random();
    this.#cancelDropDelay ??= this.deps.clock.after(delayMs, () => {
      this.#isDropOverdue = true;
      // If a node is reachable again, the current ask may still get a turn.
      if (!this.deps.cluster.isConnected) this.#dropCandidate();
    });
  }

  #dropCandidate(): void {
    this.deps.log.info('Dropping the candidate without a turn, because no node gives one.');
    this.#outbox.stopAsking();
    this.#grant({ drains: true });
  }

  #resetDropDelay(): void {
    this.#cancelDropDelay?.();
    this.#cancelDropDelay = undefined;
    this.#isDropOverdue = false;
  }

  #grant({ drains }: { readonly drains: boolean }): void {
    const { drainMs } = this.options;
    // A service that is not serving gets no traffic, so it has nothing to drain.
    if (!drains || drainMs === 0 || this.#health !== 'serving') return this.#rereadAndRestart({ hasDrained: false });
    this.#phase = 'granted';
    if (this.#cancelDrain) return;
    this.deps.log.info(`Draining for ${formatSeconds(drainMs)}.`);
    this.#cancelDrain = this.deps.clock.after(drainMs, () => {
      this.#cancelDrain = undefined;
      // If the values changed during the drain, the agent is asking again, and the service takes traffic meanwhile.
      if (this.#phase === 'granted') this.#rereadAndRestart({ hasDrained: true });
    });
  }

  /**
   * Whether the service may restart although a reread has failed. A service that is not serving has nothing to lose,
   * and a withdrawn candidate may be harmful.
   */
  get #mayRestartUnconfirmed(): boolean {
    return this.#health !== 'serving' || this.deps.describeRestart().dropsCandidate;
  }

  #rereadAndRestart({ hasDrained }: { readonly hasDrained: boolean }): void {
    const { reread } = this.deps;
    // A restart without a turn either needs no node, or has found none.
    if (!reread || !this.#takesTurns || this.#isDropOverdue) return this.#restart();
    this.#phase = 'rereading';
    this.#hasDrained = hasDrained;
    this.#cancelReread = reread((error) => {
      if (error === undefined || this.#mayRestartUnconfirmed) return this.#restart();
      this.deps.log.warnIfNew('turns', [`Gave the turn back, and the service keeps running. ${error}`]);
      this.#isUnconfirmed = true;
      this.giveBackTurn();
      this.#waitForConfirmation();
    });
  }

  /** Asking before a reread succeeds would drain the service again and again, and keep others from their turns. */
  #waitForConfirmation(): void {
    this.#phase = 'unconfirmed';
    this.#cancelReread = this.deps.reread?.((error) => {
      this.#isUnconfirmed = error !== undefined;
      this.#cancelReread = this.deps.clock.after(this.#isUnconfirmed ? rereadRetryMs : 0, () => this.requestRestart());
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
    if (wasWaiting && !this.#isInUsedTurn) this.giveBackTurn();
    this.deps.onDecision('skip');
  }

  #endWaiting(phase: 'idle' | 'undecided' | 'restarting'): void {
    this.#phase = phase;
    this.#outbox.stopAsking();
    this.#cancelDrain?.();
    this.#cancelDrain = undefined;
    this.#cancelSpread?.();
    this.#cancelReread?.();
    this.#isUnconfirmed = false;
    this.#resetDropDelay();
    // An empty list clears the last warning, so that it is logged again if it recurs.
    this.deps.log.warnIfNew('turns', []);
  }

  #endRestart(): void {
    this.#phase = 'idle';
    this.#askedKeys = [];
  }

  #recordStart(values: TurnValues, keys: readonly string[]): void {
    this.#lastStart = { values, keys, at: this.deps.clock.now(), outcome: 'unknown' };
  }

  #report({ values, at }: Start, outcome: TurnOutcome): void {
    if (this.#takesTurns) this.#outbox.report(() => ({ ...values, ...outcome, serviceUptimeMs: this.#msSince(at) }));
  }

  #msSince(time: number): number {
    return Math.floor(this.deps.clock.now() - time);
  }
}
