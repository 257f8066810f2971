import { setTimeout as wait } from 'node:timers/promises';
import type { RedisServer } from '../../support/storage/redis-server';
import type { Random } from '../../sim/random';
import { Nemesis } from '../nemesis/nemesis';
import type { Fault } from '../nemesis/schedule';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import type { FaultWindow } from './log-errors';

const allKinds = [
  'kill',
  'kill-leader',
  'restart',
  'pause',
  'database-crash',
  'database',
  'redis',
  'redis-hung',
] as const;
type Kind = (typeof allKinds)[number];

const quietPeriodMs = { from: 3_000, to: 8_000 };
const durationMs = { from: 500, to: 4_000 };
const recoveryMs = 90_000;

/** Faults that end a process. */
const processEndingKinds: ReadonlySet<Kind> = new Set(['kill', 'restart']);

/**
 * Injects one fault at a time, and waits for the cluster to recover after each. The last node's process is never ended,
 * so that it runs long enough to reveal a memory leak.
 */
export class FaultInjector {
  readonly faultWindows: FaultWindow[] = [];
  readonly #nemesis: Nemesis;
  #remainingKinds: Kind[] = [];

  constructor(
    private readonly cluster: ClusterOfProcesses,
    private readonly redis: RedisServer | undefined,
    private readonly random: Random,
    private readonly log: (line: string) => void,
  ) {
    this.#nemesis = new Nemesis(cluster);
  }

  /** Stops only between faults. */
  async run(shouldContinue: () => boolean): Promise<void> {
    while (shouldContinue()) {
      await wait(this.random.between(quietPeriodMs.from, quietPeriodMs.to));
      if (shouldContinue()) await this.#injectNext();
    }
  }

  async #injectNext(): Promise<void> {
    const [kind, ms] = [this.#nextKind(), this.random.between(durationMs.from, durationMs.to)];
    const { length } = this.cluster.nodes;
    const nodeIndex = this.random.below(processEndingKinds.has(kind) ? length - 1 : length);
    if (kind === 'kill-leader') await this.#moveLeaderOffLastNode(this.random.below(length - 1));
    const from = Date.now();
    const victim = await this.#inject(kind, nodeIndex, ms);
    await this.#waitForRecovery();
    this.faultWindows.push({ fault: kind, from, to: Date.now() });
    this.log(`${kind} ${victim} for ${ms} ms; recovered after ${Date.now() - from} ms`);
  }

  async #moveLeaderOffLastNode(next: number): Promise<void> {
    if ((await this.cluster.leader()) === this.cluster.nodes.at(-1))
      await this.#nemesis.run([{ atMs: 0, fault: 'transfer', victims: [next], durationMs: 0 }]);
  }

  /** Uses each kind once before repeating any. */
  #nextKind(): Kind {
    const possible = allKinds.filter((kind) => this.redis !== undefined || !kind.startsWith('redis'));
    if (this.#remainingKinds.length === 0) this.#remainingKinds = this.random.shuffle(possible);
    return this.#remainingKinds.pop() ?? 'kill';
  }

  async #inject(kind: Kind, nodeIndex: number, ms: number): Promise<string> {
    const node = this.cluster.nodes[nodeIndex];
    if (node === undefined) throw new Error(`node ${nodeIndex} does not exist`);
    switch (kind) {
      case 'restart':
        await node.stop();
        await wait(ms);
        await node.spawn();
        return node.id;
      case 'redis':
        await this.redis?.kill();
        await wait(ms);
        await this.redis?.start();
        return '';
      case 'redis-hung':
        this.redis?.pause();
        await wait(ms);
        this.redis?.resume();
        return '';
      default:
        return this.#injectWithNemesis(kind, nodeIndex, ms);
    }
  }

  async #injectWithNemesis(fault: Fault, nodeIndex: number, ms: number): Promise<string> {
    const leader = await this.cluster.leader();
    await this.#nemesis.run([{ atMs: 0, fault, victims: [nodeIndex], durationMs: ms }]);
    return fault === 'kill-leader' ? leader.id : (this.cluster.nodes[nodeIndex]?.id ?? '');
  }

  async #waitForRecovery(): Promise<void> {
    await Promise.all(this.cluster.nodes.map((node) => node.untilReady(recoveryMs)));
    await this.cluster.caughtUp(this.cluster.nodes);
  }
}
