import { setImmediate } from 'node:timers/promises';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';
import { maxTurnsPerProject, recordTurns } from '../log/record-turns.command';
import { type AppName, currentValuesOf, loadTurns, toPayload } from '../log/stored-turns.rules';
import { restartTurns } from '../log/turns.table';
import type { Survey } from '../rule/availability.rules';
import { type AppWork, findTroubledInstances } from '../rule/gate.rules';
import { type Ask, type Conditions, decide, type Decision } from '../rule/grant.rules';
import type { AppTurns, CurrentValues } from '../rule/turn.rules';

/** An instance that waits for a turn on this node. */
export interface Waiter {
  readonly instance: string;
  /** Waiters with the same key get the same refusal, unless one of them holds a turn or is failing. */
  readonly askKey: string;
  /** Returns its ask, given the current values. */
  toAsk(work: AppWork, app: AppTurns): Ask;
  /** Called after each step that decides its ask. A granted turn is in the log by then. */
  onDecision(status: Decision['status'], ask: Ask, conditions: Conditions): void;
}

/** Applies what an instance has reported. Returns the same object if that changes nothing. */
type RecordResult = (app: AppTurns, values: CurrentValues, now: number) => AppTurns;

interface QueuedResult {
  readonly record: RecordResult;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export interface QueueDependencies {
  readonly consensus: Pick<ConsensusService, 'state' | 'now' | 'executeAsSystem'>;
  /** Returns a recent survey of the app's instances. */
  survey(): Promise<Survey>;
  findWork(): AppWork;
  onError(error: unknown): void;
  onIdle(): void;
}

/** No event marks the end of a trial that runs out of time, or an instance that becomes ready at another node. */
const checkIntervalMs = 500;
/** Results need no survey. */
const noSurvey: Survey = { connected: [], isComplete: false };

/**
 * The asks and results of one app on this node. An ask is an instance's request for a turn, which is the permission to
 * restart, and a result is its report after a start. See ../rule/turn.rules.ts.
 *
 * A step applies the results that have arrived, and then decides the ask of every waiter. It writes the outcome in one
 * command, and only if the app's turns have changed, so waiting costs the log nothing. Steps never overlap.
 */
export class TurnQueue {
  /** In the order of their arrival. */
  readonly #waiters = new Set<Waiter>();
  #results: readonly QueuedResult[] = [];
  #isStepDue = false;
  #isRunning = false;
  #checkTimer: NodeJS.Timeout | undefined;

  constructor(
    readonly name: AppName,
    private readonly dependencies: QueueDependencies,
  ) {}

  /** Returns a function that removes the waiter. */
  addWaiter(waiter: Waiter): () => void {
    this.#waiters.add(waiter);
    this.wake();
    return () => {
      this.#waiters.delete(waiter);
      if (this.#waiters.size === 0) this.wake();
    };
  }

  /** Resolves once the result is in the log, or has turned out to change nothing. */
  addResult(record: RecordResult): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#results = [...this.#results, { record, resolve, reject }];
      this.wake();
    });
  }

  /** Call this when the app's turns or values may have changed. It is safe to call while an entry is being applied. */
  wake(): void {
    this.#isStepDue = true;
    if (!this.#isRunning) void this.#run();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#isStepDue) {
      await setImmediate();
      clearTimeout(this.#checkTimer);
      this.#isStepDue = false;
      const results = this.#results;
      this.#results = [];
      await this.#step(results).catch((error: unknown) => {
        for (const { reject } of results) reject(error);
        this.dependencies.onError(error);
      });
    }
    this.#isRunning = false;
    if (this.#waiters.size === 0) this.dependencies.onIdle();
  }

  #wakeSoon(): void {
    this.#checkTimer = setTimeout(() => this.wake(), checkIntervalMs).unref();
  }

  async #step(results: readonly QueuedResult[]): Promise<void> {
    const { consensus } = this.dependencies;
    const survey = this.#waiters.size > 0 ? await this.dependencies.survey() : noSurvey;
    const { state, now } = consensus;
    const logged = loadTurns(state, this.name);
    const values = currentValuesOf(state, this.name.projectId);
    const afterResults = results.reduce((app, { record }) => record(app, values, now), logged);
    const conditions = { survey, work: this.dependencies.findWork(), now };
    const { next, decisions } = this.#decideAll(afterResults, conditions);
    if (decisions.some(({ status }) => status === 'waiting')) this.#wakeSoon();
    if (next !== logged) {
      const { result } = await consensus.executeAsSystem(recordTurns, toPayload(state, this.name, next));
      // Another node has written the app's turns first. This node has applied that write by now, so the step is
      // repeated.
      if (!result.isRecorded) return this.#repeat(results);
    }
    for (const { resolve } of results) resolve();
    for (const { waiter, status, ask } of decisions) waiter.onDecision(status, ask, conditions);
  }

  #repeat(results: readonly QueuedResult[]): void {
    this.#results = [...results, ...this.#results];
    this.#isStepDue = true;
  }

  /** Decides the asks in the order of their arrival. `next` is the app's turns after all decisions. */
  #decideAll(app: AppTurns, conditions: Conditions) {
    const { state } = this.dependencies.consensus;
    const holders = new Set(app.turns.map(({ instance }) => instance));
    const projectTurnCount = [...state.of(restartTurns).list('byProject', [this.name.projectId])].length;
    // The app may add as many turns as its project has room for. Beyond that, a waiter gets no decision in this step.
    const maxTurns = app.turns.length + maxTurnsPerProject - projectTurnCount;
    const decisions: { waiter: Waiter; status: Decision['status']; ask: Ask }[] = [];
    // A refusal is reused for equal asks, so that a large app does not need a decision for each instance.
    const refusals = new Map<string, { status: Decision['status']; ask: Ask }>();
    const troubled = new Set(findTroubledInstances(conditions.work));
    let next = app;
    for (const waiter of this.#waiters) {
      const isHolder = holders.has(waiter.instance);
      const refusalKey = `${troubled.has(waiter.instance)} ${waiter.askKey}`;
      const refusal = refusals.get(refusalKey);
      if (!isHolder && next.turns.length >= maxTurns) continue;
      if (!isHolder && refusal) {
        decisions.push({ waiter, ...refusal });
        continue;
      }
      const ask = waiter.toAsk(conditions.work, next);
      const { status, app: decided } = decide(next, ask, conditions);
      next = decided;
      decisions.push({ waiter, status, ask });
      if (!isHolder && status !== 'granted') refusals.set(refusalKey, { status, ask });
    }
    return { next, decisions };
  }
}
