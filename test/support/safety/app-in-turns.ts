// Drives the pure rules of restart turns, for their unit tests.
import type { AppRestartsDto } from '../../../apps/server/src/safety/instances/app-restarts.dto';
import type { ListedInstance } from '../../../apps/server/src/safety/instances/connections.rules';
import type { HeldCandidate } from '../../../apps/server/src/safety/instances/loads.rules';
import type { AppWork } from '../../../apps/server/src/safety/turns/rule/gate.rules';
import {
  type Ask,
  type ChangeOrigin,
  classifyChanges,
  decide,
  type Decision,
  findChanges,
  needsDrain,
} from '../../../apps/server/src/safety/turns/rule/grant.rules';
import { HolderWatch } from '../../../apps/server/src/safety/turns/rule/holder-watch';
import { describeRestarts } from '../../../apps/server/src/safety/turns/rule/progress.rules';
import { recordGoodbye, recordResult, type Result } from '../../../apps/server/src/safety/turns/rule/result.rules';
import {
  type AppTurns,
  type Change,
  type CurrentValues,
  noTurns,
  withoutReleased,
} from '../../../apps/server/src/safety/turns/rule/turn.rules';

export interface AskOptions extends Partial<Ask> {
  readonly keys?: readonly string[];
  readonly index?: number;
  readonly kind?: ChangeOrigin['kind'];
  readonly candidates?: readonly HeldCandidate[];
}

/** An app of eight instances with the configs `env` and `other`. A client is named like its instance by default. */
export class App implements CurrentValues {
  now = 0;
  index = 10;
  /** By default, change health is off. */
  work: AppWork = { provenIndex: Infinity };
  /** The instances that the survey for an ask finds. */
  connected: readonly ListedInstance[] = Array.from('abcdefgh', (name) => listed(name));
  isSurveyComplete = true;
  /** Whether the latest asker would drain in its turn. */
  drains = false;
  readonly #madeAt = new Map<number, number>();
  readonly attempts = new Set<number>();
  readonly #indexes = new Map([
    ['env', 10],
    ['other', 5],
  ]);
  readonly #watch = new HolderWatch();
  #state = noTurns;

  get state(): AppTurns {
    return withoutReleased(this.#state, this);
  }

  get holders(): readonly string[] {
    return this.state.turns.map(({ instance, stop }) => (stop ? `${instance} ${stop.kind}` : instance));
  }

  changeOf: CurrentValues['changeOf'] = (key, candidates) => {
    const index = this.#indexes.get(key);
    const candidate = candidates.find((held) => held.key === key && this.attempts.has(held.attempt));
    if (candidate) return { key, index: candidate.attempt, rollout: candidate.rollout };
    return index === undefined ? undefined : { key, index };
  };

  isCurrent: CurrentValues['isCurrent'] = ({ key, index, rollout }) =>
    rollout === undefined ? this.#indexes.get(key) === index : this.attempts.has(index);

  publish(key: string): void {
    this.#indexes.set(key, ++this.index);
    this.#madeAt.set(this.index, ++this.now);
  }

  setUnready(instances: string): void {
    this.connected = this.connected.map((item) => ({ ...item, unready: instances.includes(item.instance) }));
  }

  startRollout(): readonly HeldCandidate[] {
    this.attempts.add(++this.index);
    return [{ key: 'env', rollout: 'r', attempt: this.index }];
  }

  ask(
    instance: string,
    { keys = ['env'], index = this.index, candidates = [], kind = 'edit', ...fields }: AskOptions = {},
  ): Decision['status'] {
    const defaults = {
      instance,
      client: instance,
      command: 'web',
      exits: false,
      isUnready: false,
      maxUnavailable: '25%',
    };
    const asked = findChanges(keys, { index, candidates }, this);
    const originOf = (change: Change) => ({ madeAt: this.#madeAt.get(change.index) ?? 0, kind });
    const ask = { ...defaults, ...asked, ...classifyChanges(asked, originOf, this.work, this.state), ...fields };
    const survey = { connected: this.connected, isComplete: this.isSurveyComplete };
    const conditions = { survey, work: this.work, now: ++this.now };
    const { status, app } = decide(this.state, ask, conditions);
    this.drains = needsDrain(ask, conditions);
    this.#state = app;
    return status;
  }

  askAll(instances: string, options?: AskOptions): readonly string[] {
    return Array.from(instances).filter((instance) => this.ask(instance, options) === 'granted');
  }

  report(instance: string, result: Result['result'], fields: Partial<Result> = {}): void {
    const values = { index: this.index, candidates: [] };
    const start = { instance, client: instance, command: 'web', values, startedAt: ++this.now };
    const report = { ...start, result, failure: { kind: 'exit' }, ...fields } as Result;
    this.#state = recordResult(this.state, report, this, ++this.now);
  }

  leave(instance: string, client = instance): void {
    this.#state = recordGoodbye(this.state, { instance, client }, this.now);
  }

  /** Lets the leader see these instances for some time. */
  watch(seconds: number, connected: readonly ListedInstance[]): void {
    const survey = { connected, isComplete: this.isSurveyComplete };
    this.#state = this.#watch.step(this.state, survey, this, this.now);
    this.now += seconds * 1_000;
    this.#state = this.#watch.step(this.state, survey, this, this.now);
  }

  describe(connected: readonly ListedInstance[]): AppRestartsDto | undefined {
    return describeRestarts('web', this.state, connected, { work: this.work, now: this.now, current: this });
  }

  /** Lets `a` restart with the current values. */
  prove(options?: AskOptions): this {
    this.ask('a', options);
    this.report('a', 'healthy');
    return this;
  }
}

export const listed = (instance: string, unreadKeys?: readonly string[]): ListedInstance => ({
  app: 'web',
  instance,
  appliedIndex: 9,
  lost: false,
  takesTurns: true,
  ...(unreadKeys && { unreadKeys }),
});
