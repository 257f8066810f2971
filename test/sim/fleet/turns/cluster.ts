// The nodes as the instances of one app see them: a log with the server's rules for turns, behind a network.
import type { TurnAsk, TurnReply, TurnResult } from '../../../../apps/cli/src/agent/turns/turn-messages';
import type { Survey } from '../../../../apps/server/src/safety/turns/rule/availability.rules';
import type { AppWork } from '../../../../apps/server/src/safety/turns/rule/gate.rules';
import {
  classifyChanges,
  decide,
  findChanges,
  needsDrain,
} from '../../../../apps/server/src/safety/turns/rule/grant.rules';
import { HolderWatch } from '../../../../apps/server/src/safety/turns/rule/holder-watch';
import type { ListedInstance } from '../../../../apps/server/src/safety/instances/connections.rules';
import { recordGoodbye, recordResult } from '../../../../apps/server/src/safety/turns/rule/result.rules';
import {
  type AppTurns,
  type Change,
  type Client,
  type ClientName,
  type CurrentValues,
  noTurns,
  withoutReleased,
} from '../../../../apps/server/src/safety/turns/rule/turn.rules';
import type { Clock } from '../../../../libs/client/src/common/clock';
import type { Random } from '../../random';
import type { TurnScenario } from './scenario';

export interface Config {
  readonly index: number;
  readonly text: string;
  readonly isUndo?: boolean;
}

export type Snapshot = Readonly<Pick<Cluster, 'index' | 'configs' | 'candidate'>>;

interface Waiter {
  readonly client: Client;
  readonly ask: TurnAsk;
  readonly reply: (reply: TurnReply) => void;
}

export const rolloutId = 'rollout';
const maxWaitMs = 25_000;
const watchIntervalMs = 2_000;
/** No work is reported, so each trial takes its longest time. The random day covers failing work. */
const work: AppWork = { provenIndex: 0 };

export class Cluster implements CurrentValues {
  index = 2;
  readonly configs = new Map<string, Config>([
    ['env', { index: 1, text: 'first' }],
    ['other', { index: 2, text: 'first' }],
  ]);
  /** The candidate for `env`. Its index is the attempt. */
  candidate: Config | undefined;
  hasEverStopped = false;
  #turns = noTurns;
  #watch = new HolderWatch();
  #electedAt = 0;
  readonly #waiters = new Set<Waiter>();

  constructor(
    private readonly scenario: TurnScenario,
    private readonly clock: Clock,
    private readonly random: Random,
    private readonly listInstances: () => readonly ListedInstance[],
  ) {
    this.#scheduleElection();
    this.#watchHolders();
  }

  get turns(): AppTurns {
    return withoutReleased(this.#turns, this);
  }

  /** The values that a stream delivers now. */
  get snapshot(): Snapshot {
    return { index: this.index, configs: new Map(this.configs), candidate: this.candidate };
  }

  readonly changeOf: CurrentValues['changeOf'] = (key, candidates) => {
    const held = candidates.find((candidate) => candidate.key === key && candidate.attempt === this.candidate?.index);
    return held ? { key, index: held.attempt, rollout: rolloutId } : { key, index: this.configs.get(key)!.index };
  };

  readonly isCurrent: CurrentValues['isCurrent'] = ({ key, index, rollout }) =>
    (rollout === undefined ? this.configs.get(key) : this.candidate)?.index === index;

  publish(key: string, value: Omit<Config, 'index'>): void {
    this.configs.set(key, { ...value, index: ++this.index });
    this.#grant();
  }

  ask(client: Client, ask: TurnAsk, onReply: (reply: TurnReply) => void): () => void {
    let isCanceled = false;
    const waiter: Waiter = {
      client,
      ask,
      reply: (reply) => {
        if (!this.#waiters.delete(waiter)) return;
        const received: TurnReply = this.#isLost() ? { status: 'error', reason: 'lost' } : reply;
        this.#transmit(() => void (isCanceled || onReply(received)));
      },
    };
    this.#transmit(() => {
      if (isCanceled) return;
      this.#waiters.add(waiter);
      if (!this.#hasLeader) return waiter.reply({ status: 'error', reason: 'no leader' });
      this.clock.after(maxWaitMs, () => waiter.reply({ status: 'waiting' }));
      this.#grant();
    });
    return () => {
      isCanceled = true;
      this.#transmit(() => void this.#waiters.delete(waiter));
    };
  }

  report(client: Client, result: TurnResult, onDone: (isDelivered: boolean) => void): () => void {
    let isCanceled = false;
    this.#transmit(() => {
      const isRecorded = this.#hasLeader;
      const start = { ...client, values: result, startedAt: this.clock.now() - result.serviceUptimeMs };
      if (isRecorded) this.#write(recordResult(this.turns, { ...result, ...start }, this, this.clock.now()));
      const isDelivered = isRecorded && !this.#isLost();
      this.#transmit(() => void (isCanceled || onDone(isDelivered)));
    });
    return () => void (isCanceled = true);
  }

  sayGoodbye(client: ClientName): void {
    if (this.#hasLeader) this.#write(recordGoodbye(this.turns, client, this.clock.now()));
  }

  get #hasLeader(): boolean {
    return this.clock.now() >= this.#electedAt;
  }

  #survey(): Survey {
    return { connected: this.listInstances(), isComplete: true };
  }

  #isLost(): boolean {
    return this.random.happens(this.scenario.lostShare);
  }

  #transmit(deliver: () => void): void {
    this.clock.after(this.random.between(1, 100), deliver);
  }

  #write(turns: AppTurns): void {
    if (turns === this.#turns) return;
    this.#turns = turns;
    this.hasEverStopped ||= turns.turns.some(({ stop }) => stop !== undefined);
    this.#grant();
  }

  #grant(): void {
    if (!this.#hasLeader || this.#waiters.size === 0) return;
    const conditions = { survey: this.#survey(), work, now: this.clock.now() };
    for (const { client, ask, reply } of this.#waiters) {
      const asked = findChanges(ask.keys, ask, this);
      const kindOf = (key: string) => (this.configs.get(key)?.isUndo ? 'undo' : 'edit');
      const originOf = ({ key }: Change) =>
        ({ madeAt: 0, kind: ask.dropsCandidate ? 'known-good' : kindOf(key) }) as const;
      const { exits, maxUnavailable } = this.scenario;
      const classes = classifyChanges(asked, originOf, work, this.turns);
      const fullAsk = { ...client, ...asked, ...classes, exits, isUnready: false, maxUnavailable };
      const { status, app } = decide(this.turns, fullAsk, conditions);
      this.#turns = app;
      if (status === 'granted') reply({ status, drain: needsDrain(fullAsk, conditions) });
    }
  }

  #scheduleElection(): void {
    const { leaderLifeMs } = this.scenario;
    if (leaderLifeMs === Infinity) return;
    this.clock.after(this.random.exponentialDelay(leaderLifeMs), () => {
      this.#electedAt = this.clock.now() + this.random.between(500, 4_000);
      this.#watch = new HolderWatch();
      for (const { reply } of this.#waiters) reply({ status: 'error', reason: 'the node is gone' });
      this.#scheduleElection();
    });
  }

  #watchHolders(): void {
    this.clock.after(watchIntervalMs, () => this.#watchHolders());
    // A trial may have run out.
    this.#grant();
    if (!this.#hasLeader || this.#turns.turns.length === 0) return;
    this.#write(this.#watch.step(this.turns, this.#survey(), this, this.clock.now()));
  }
}
