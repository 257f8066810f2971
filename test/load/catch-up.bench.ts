import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import type { Position, Timings, Workload } from './log-node';
import { LOG_NODES, runLogNode, startLog, nextMessage } from './log-node';

/**
 * Measures how long a follower takes to catch up after missing a million small entries that are all still in the log,
 * and how that affects concurrent writes at a fixed rate.
 *
 * npm run bench -- catch-up
 */
const ENTRIES = Number(process.env.ENTRIES ?? 1_000_000);
const PER_SECOND = Number(process.env.PER_SECOND ?? 500);
const PACED_MS = 10_000;
const BYTES = 16;
const print = (line: string): void => void process.stdout.write(`${line} (load average ${loadavg()[0]!.toFixed(1)})\n`);
const formatTimings = ({ rate, p50, p99 }: Timings): string =>
  `${rate.toFixed(0)} writes/s, p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms`;

/** A Raft log whose child processes can be killed and restarted. */
class LogCluster {
  constructor(
    private readonly directory: string,
    readonly children: ChildProcess[],
  ) {}

  broadcast(message: object): void {
    for (const child of this.children) if (child.connected) child.send(message);
  }

  async requestTimings(message: object): Promise<Timings> {
    const figures = nextMessage(this.children, 'figures');
    this.broadcast(message);
    return figures;
  }

  async position(n: number): Promise<Position> {
    const position = nextMessage([this.children[n]!], 'position');
    this.children[n]!.send({ position: true });
    return position;
  }

  async leader(): Promise<number> {
    const positions = await Promise.all(this.children.map((_, n) => this.position(n)));
    return positions.findIndex(({ leads }) => leads);
  }

  async kill(n: number): Promise<void> {
    const exited = once(this.children[n]!, 'exit');
    this.children[n]!.kill('SIGKILL');
    await exited;
  }

  async restart(n: number, peerAddresses: Readonly<Record<string, string>>): Promise<void> {
    const child = fork(__filename, ['node', LOG_NODES[n]!, this.directory]);
    this.children[n] = child;
    this.broadcast({ ...peerAddresses, [LOG_NODES[n]!]: await nextMessage([child], 'address') });
  }
}

async function run(log: LogCluster, addresses: Readonly<Record<string, string>>): Promise<void> {
  const measurePacedWrites = async (until: Promise<unknown>): Promise<Timings> => {
    log.broadcast({ pace: PER_SECOND });
    await until;
    return log.requestTimings({ endPace: true });
  };
  const fill = (count: number): Promise<Timings> =>
    log.requestTimings({ measure: { count, inFlight: 1024, bytes: BYTES } satisfies Workload });
  await fill(20_000);
  const before = await measurePacedWrites(wait(PACED_MS));
  print(`All three up: ${formatTimings(before)}`);
  const leader = await log.leader();
  const stopped = (leader + 1) % LOG_NODES.length;
  await log.kill(stopped);
  const fillTimings = await fill(ENTRIES);
  print(`${ENTRIES} entries of ${BYTES} bytes written without ${LOG_NODES[stopped]}: ${fillTimings.rate.toFixed(0)}/s`);
  const degraded = await measurePacedWrites(wait(PACED_MS));
  print(`Two up: ${formatTimings(degraded)}`);
  const commitAtRestart = (await log.position(leader)).commit;
  const during = await measurePacedWrites(restartAndCatchUp(log, { leader, stopped, addresses, commitAtRestart }));
  print(
    `During catch-up: ${formatTimings(during)}; p99 is ${(during.p99 / before.p99).toFixed(2)} times the baseline ` +
      '(target: at most 2.00)',
  );
}

interface Outage {
  readonly leader: number;
  readonly stopped: number;
  readonly addresses: Readonly<Record<string, string>>;
  /** The leader's commit index when the follower restarted. */
  readonly commitAtRestart: number;
}

async function restartAndCatchUp(
  log: LogCluster,
  { leader, stopped, addresses, commitAtRestart }: Outage,
): Promise<void> {
  const startedAt = performance.now();
  await log.restart(stopped, addresses);
  const openedAt = performance.now();
  for (;;) {
    const [leaderPosition, followerPosition] = [await log.position(leader), await log.position(stopped)];
    if (
      followerPosition.applied >= commitAtRestart &&
      followerPosition.applied >= leaderPosition.commit - PER_SECOND / 10
    )
      break;
    await wait(20);
  }
  const seconds = (performance.now() - openedAt) / 1000;
  print(
    `${LOG_NODES[stopped]} opened its log in ${((openedAt - startedAt) / 1000).toFixed(1)} s and caught up ${ENTRIES} entries in ` +
      `${seconds.toFixed(1)} s: ${(ENTRIES / seconds).toFixed(0)} entries/s`,
  );
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(process.env.BENCH_DIR ?? tmpdir(), 'catch-up-bench-'));
  const { children, addresses } = await startLog(__filename, directory);
  try {
    await run(new LogCluster(directory, children), addresses);
  } finally {
    const running = children.filter(({ connected }) => connected);
    const exited = running.map((child) => once(child, 'exit'));
    for (const child of running) child.disconnect();
    await Promise.all(exited);
    rmSync(directory, { recursive: true });
  }
}

const [role, first, second] = process.argv.slice(2);
if (role === 'node') void runLogNode(first!, second!, { keptEntries: 4 * ENTRIES, keptBytes: 2 ** 32 });
else void main();
