// One process with the agent's own logic for turns, and a service that takes its time to start.
import type { NeededRestart } from '../../../../apps/cli/src/agent/turns/turn-messages';
import { TurnTaker } from '../../../../apps/cli/src/agent/turns/turn-taker';
import type { ObservedProcess, Role } from '../../../../apps/server/src/safety/judging/process.rules';
import type { ListedInstance } from '../../../../apps/server/src/safety/instances/connections.rules';
import type { Clock } from '../../../../libs/client/src/common/clock';
import type { Random } from '../../random';
import { type Cluster, rolloutId, type Snapshot } from './cluster';
import type { TurnScenario } from './scenario';

export interface World {
  readonly scenario: TurnScenario;
  readonly clock: Clock;
  readonly random: Random;
  readonly cluster: Cluster;
  roleOf(instance: string): Role;
  /** Called when a service that was serving stops in order to restart. */
  onRestart(): void;
  onExit(instance: Instance): void;
}

/** The service exits during its start if `env` has this text. */
export const breaksStart = 'broken';
const drainMs = 10_000;
const probeIntervalMs = 2_000;
const silentLog = { info: () => undefined, warnIfNew: () => undefined };

export class Instance {
  isServing = false;
  readonly #taker: TurnTaker;
  readonly #startedAt: number;
  readonly #streamDelayMs: number;
  #endedAt: number | undefined;
  #healthySince = 0;
  #received: Snapshot;
  #running: ReadonlyMap<string, string> = new Map();
  #runsCandidate = false;
  #cancelStart = (): void => undefined;
  #role: { readonly role: Role; readonly since: number };

  constructor(
    readonly name: string,
    private readonly client: string,
    private readonly world: World,
    startMs?: number,
  ) {
    const { scenario, clock, random, cluster } = world;
    const identity = { instance: name, client, command: 'web' };
    this.#startedAt = clock.now();
    this.#streamDelayMs = random.between(1, 500);
    this.#received = cluster.snapshot;
    this.#role = { role: world.roleOf(name), since: this.#startedAt };
    this.#taker = new TurnTaker(
      { maxUnavailable: scenario.maxUnavailable, drainMs, spreadMs: 0 },
      {
        clock,
        random: random.next,
        log: silentLog,
        cluster: {
          isConnected: true,
          ask: (ask, onReply) => cluster.ask(identity, ask, onReply),
          report: (result, onDone) => cluster.report(identity, result, onDone),
        },
        describeRestart: () => this.#describeRestart(),
        onDecision: (decision) => void (decision === 'restart' && this.#restart()),
      },
    );
    this.#start(startMs);
  }

  get isRunning(): boolean {
    return this.#endedAt === undefined;
  }

  get isUpToDate(): boolean {
    return this.isServing && this.#describeRestart().keys.length === 0;
  }

  get listed(): ListedInstance {
    const { unreadKeys } = this.#taker;
    const listed = { app: 'web', instance: this.name, lost: false, takesTurns: true };
    return { ...listed, appliedIndex: this.isServing ? 1 : 0, ...(unreadKeys.length > 0 && { unreadKeys }) };
  }

  get observed(): ObservedProcess {
    const at = this.#endedAt ?? this.world.clock.now();
    const { role, since: roleSince } = this.#role;
    const isUsed = this.isServing && this.#runsCandidate;
    const unreadKeys = role === 'holder' && !isUsed ? ['env'] : undefined;
    const status = isUsed ? 'healthy' : 'starting';
    return {
      app: 'web',
      instance: this.name,
      client: this.client,
      group: '',
      takesTurns: true,
      startedAt: this.#startedAt === 0 ? -86_400_000 : this.#startedAt,
      lastSeenAt: at,
      isConnected: this.isRunning,
      hasLeft: !this.isRunning,
      role,
      roleSince,
      triesOtherChange: false,
      report: { role, status, isUsed, unreadKeys, reason: null, at, healthySince: isUsed ? this.#healthySince : at },
    };
  }

  /** Call this when its values or its role may have changed. Its stream can be slower than the response to an ask. */
  deliver(snapshot: Snapshot): void {
    this.world.clock.after(this.#streamDelayMs, () => {
      this.#received = snapshot;
      this.#update();
    });
  }

  /** An application asks only once it is ready. */
  #update(): void {
    if (!this.isRunning) return;
    const role = this.world.roleOf(this.name);
    if (role !== this.#role.role) this.#role = { role, since: this.world.clock.now() };
    if (this.isServing || !this.world.scenario.exits) this.#taker.requestRestart();
  }

  get #latest(): { readonly texts: ReadonlyMap<string, string>; readonly attempt: number | undefined } {
    const { configs, candidate } = this.#received;
    const texts = new Map(Array.from(configs, ([key, { text }]) => [key, text]));
    if (!candidate || this.#role.role !== 'holder') return { texts, attempt: undefined };
    return { texts: texts.set('env', candidate.text), attempt: candidate.index };
  }

  #describeRestart(): NeededRestart {
    const { texts, attempt } = this.#latest;
    const keys = [...texts].flatMap(([key, text]) => (this.#running.get(key) === text ? [] : key));
    return {
      index: this.#received.index,
      candidates: attempt === undefined ? [] : [{ key: 'env', rollout: rolloutId, attempt }],
      keys,
      dropsCandidate: this.#runsCandidate && attempt === undefined && keys.includes('env'),
    };
  }

  #restart(): void {
    const wasServing = this.isServing;
    this.#cancelStart();
    this.#cancelStart = this.world.clock.after(this.world.random.between(10, 3_000), () => {
      if (this.world.scenario.exits) this.#exit();
      else this.#start();
    });
    this.isServing = false;
    if (wasServing) this.world.onRestart();
  }

  #start(startMs = this.world.scenario.startMs * (0.5 + this.world.random.next())): void {
    const { clock, random } = this.world;
    const { texts, attempt } = this.#latest;
    this.#running = texts;
    this.#runsCandidate = attempt !== undefined;
    this.#taker.onStarted(this.#describeRestart());
    this.#cancelStart = clock.after(startMs + random.below(probeIntervalMs), () => {
      if (texts.get('env') === breaksStart) return this.#crash();
      this.isServing = true;
      this.#healthySince = clock.now();
      this.#taker.onProbe('good');
      this.#update();
    });
  }

  /** The agent waits for five seconds at most to deliver its result. */
  #crash(): void {
    this.#taker.onFailure({ kind: 'exit', exitCode: 1 });
    this.#taker.stop();
    this.#taker.whenDelivered(() => this.#exit());
    this.world.clock.after(5_000, () => this.#exit());
  }

  #exit(): void {
    if (!this.isRunning) return;
    this.#endedAt = this.world.clock.now();
    this.world.cluster.sayGoodbye({ instance: this.name, client: this.client });
    this.world.onExit(this);
  }
}
