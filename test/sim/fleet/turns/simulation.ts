// Plays the changes of a scenario to an app that restarts in turns. A rollout uses the server's rule and default stages.
import { defaultStages } from '../../../../apps/server/src/content/write-gate/stages.rules';
import type { Role } from '../../../../apps/server/src/safety/judging/process.rules';
import { rolesOf } from '../../../../apps/server/src/safety/rollouts/rule/cuts.rules';
import type { AppProgress, Progress } from '../../../../apps/server/src/safety/rollouts/rule/progress.rules';
import { cutStage } from '../../../../apps/server/src/safety/rollouts/rule/stage-picks.rules';
import { toStageTurns } from '../../../../apps/server/src/safety/rollouts/rule/turns.rules';
import { judge } from '../../../../apps/server/src/safety/rollouts/rule/verdict.rules';
import type { Clock } from '../../../../libs/client/src/common/clock';
import { EventQueue } from '../../event-queue';
import { Random } from '../../random';
import { logUniform, minute } from '../noise';
import { Cluster, rolloutId } from './cluster';
import { breaksStart, Instance, type World } from './instance';
import { isBad, isStaged, type TurnScenario } from './scenario';

export interface TurnResult {
  readonly scenario: TurnScenario;
  /** The most instances that were down at a time. */
  readonly maxDown: number;
  /** The restarts of services that were serving. */
  readonly restartCount: number;
  readonly hasStopped: boolean;
  readonly hasHalted: boolean;
  /** Whether every instance served the latest values in the end. */
  readonly isComplete: boolean;
}

const stepMs = 5_000;
const maxSettlingMs = 6 * 60 * minute;

class SimulatedClock implements Clock {
  #now = 0;
  readonly #events = new EventQueue();

  readonly now = (): number => this.#now;
  readonly date = this.now;

  after(ms: number, run: () => void): () => void {
    let isCanceled = false;
    this.#events.add(this.#now + ms, () => void (isCanceled || run()));
    return () => void (isCanceled = true);
  }

  advance(ms: number): void {
    let isDue = false;
    this.after(ms, () => (isDue = true));
    for (let event = this.#events.removeFirst(); event; event = isDue ? undefined : this.#events.removeFirst()) {
      this.#now = event.at;
      event.run();
    }
  }
}

class App implements World {
  readonly clock = new SimulatedClock();
  readonly random: Random;
  readonly cluster: Cluster;
  maxDown = 0;
  restartCount = 0;
  #roleOf: ReturnType<typeof rolesOf> = () => 'none';
  /** It keeps the processes that have ended. */
  readonly #processes: Instance[] = [];
  #running: readonly Instance[] = [];

  constructor(readonly scenario: TurnScenario) {
    this.random = new Random(scenario.seed);
    this.cluster = new Cluster(scenario, this.clock, this.random, () => this.#running.map(({ listed }) => listed));
    for (let count = 0; count < scenario.size; count++) this.#startProcess(undefined, 0);
    this.clock.advance(minute);
  }

  get isComplete(): boolean {
    return this.#running.filter(({ isUpToDate }) => isUpToDate).length === this.scenario.size;
  }

  roleOf(instance: string): Role {
    return this.#roleOf({ app: 'web', instance });
  }

  onRestart(): void {
    const servingCount = this.#running.filter(({ isServing }) => isServing).length;
    this.maxDown = Math.max(this.maxDown, this.scenario.size - servingCount);
    this.restartCount += 1;
  }

  onExit({ name }: Instance): void {
    const { keepsNames, supervisorMs } = this.scenario;
    this.#running = this.#running.filter(({ isRunning }) => isRunning);
    this.clock.after(supervisorMs, () => this.#startProcess(keepsNames ? name : undefined));
  }

  publish(key: string, text: string, isUndo = false): void {
    this.cluster.publish(key, { text, isUndo });
    this.#deliver();
  }

  /** Returns whether the rollout has finished. */
  rollOut(text: string): boolean {
    const { cluster, clock } = this;
    const attempt = ++cluster.index;
    cluster.candidate = { index: attempt, text };
    let rollout = this.#startStage({ startedAt: clock.now(), stage: 0 }, []);
    for (;;) {
      this.#roleOf = rolesOf(rollout);
      this.#deliver();
      clock.advance(stepMs);
      const processes = this.#processes.map(({ observed }) => observed);
      const turns = new Map([['web', toStageTurns(cluster.turns, attempt)]]);
      const evidence = { now: clock.now(), processes, turns, gap: null, checkResults: new Map() };
      const { outcome, apps } = judge(rollout, evidence, []);
      if (outcome.kind === 'wait') rollout = { ...rollout, apps };
      else if (outcome.kind === 'pass' && rollout.percent < 100) rollout = this.#startStage(rollout, apps);
      else {
        cluster.candidate = undefined;
        if (outcome.kind === 'pass') cluster.publish('env', { text });
        this.#deliver();
        return outcome.kind === 'pass';
      }
    }
  }

  settle(): void {
    const deadline = this.clock.now() + maxSettlingMs;
    do this.clock.advance(stepMs);
    while (!this.isComplete && this.clock.now() < deadline);
  }

  #startStage({ startedAt, stage }: Pick<Progress, 'startedAt' | 'stage'>, apps: readonly AppProgress[]): Progress {
    const now = this.clock.now();
    const { percent, seconds } = defaultStages[stage]!;
    const audience = { participants: this.#running.map(({ observed }) => observed), bystanders: [], ended: [] };
    return {
      rolloutId,
      startedAt,
      stage: stage + 1,
      percent,
      stageMs: seconds * 1_000,
      stageEndsAt: now + seconds * 1_000,
      isPaused: false,
      stateChangedAt: startedAt,
      checks: [],
      ignore: [],
      apps: cutStage(apps, { ...audience, rolloutId, percent, now }),
    };
  }

  #deliver(): void {
    const { snapshot } = this.cluster;
    for (const instance of this.#running) instance.deliver(snapshot);
  }

  #startProcess(name: string | undefined, startMs?: number): void {
    const client = String(this.#processes.length);
    const instance = new Instance(name ?? `pod-${client}`, client, this, startMs);
    this.#processes.push(instance);
    this.#running = [...this.#running, instance];
  }
}

/** Each change can arrive while the instances still restart for the previous one. */
function publishSeries(app: App): void {
  for (let count = 0; count < 5; count++) {
    app.publish(app.random.pick(['env', 'other'])!, `version ${count}`);
    app.clock.advance(logUniform(app.random, 100, 5 * minute));
  }
}

/** The failed instance is in a crash loop for ten minutes, while another config changes and changes back. */
function publishAndUndo(app: App): void {
  app.publish('env', breaksStart);
  app.clock.advance(5 * minute);
  app.publish('other', 'unrelated');
  app.clock.advance(4 * minute);
  app.publish('other', 'first');
  app.clock.advance(minute);
  app.publish('env', 'first', true);
}

export function simulateTurns(scenario: TurnScenario): TurnResult {
  const app = new App(scenario);
  let hasHalted = false;
  if (isStaged(scenario)) hasHalted = !app.rollOut(isBad(scenario) ? breaksStart : 'harmless');
  else if (isBad(scenario)) publishAndUndo(app);
  else if (scenario.kind === 'turns-series') publishSeries(app);
  else app.publish('env', 'harmless');
  app.settle();
  const { maxDown, restartCount, isComplete } = app;
  return { scenario, maxDown, restartCount, hasStopped: app.cluster.hasEverStopped, hasHalted, isComplete };
}
