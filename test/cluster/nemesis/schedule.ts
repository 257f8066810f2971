import { Random } from '../../sim/random';

export const allFaults = [
  'kill',
  'pause',
  'cut',
  'cut-one-way',
  'kill-leader',
  'restart-all',
  'transfer',
  'membership',
  'replace',
  'database',
  'database-crash',
] as const;

/** Faults of the primary and standby that all replicas share. */
export const pairFaults = [
  'primary-dies',
  'primary-hangs',
  'primary-lives-on',
  'waits-cancelled',
  'commits-lost',
] as const;
export type PairFault = (typeof pairFaults)[number];

export type Fault = (typeof allFaults)[number] | PairFault;

/** Faults for a single node. */
export const singleNodeFaults: readonly Fault[] = [
  'kill',
  'pause',
  'kill-leader',
  'restart-all',
  'database',
  'database-crash',
];

/** Faults for replicas that share a database. They have no links to each other and no membership to change. */
export const replicaFaults: readonly Fault[] = [
  ...(['kill', 'pause', 'kill-leader', 'restart-all', 'transfer', 'database', 'database-crash'] as const),
  ...pairFaults,
];

export interface ScheduledFault {
  readonly atMs: number;
  readonly fault: Fault;
  /** Node indexes. A fault that targets the leader looks it up when it starts. */
  readonly victims: readonly number[];
  readonly durationMs: number;
}

export interface ScheduleOptions {
  readonly nodes: number;
  readonly lengthMs: number;
  readonly faults: readonly Fault[];
}

const gapMs = { from: 400, to: 2_000 };
const faultDurationMs = { from: 300, to: 3_500 };

/**
 * Builds a run's fault schedule, which depends only on the seed. Each kind is used once before any repeats. A third of
 * the faults start before the previous one has ended, so that they overlap.
 */
export function schedule(seed: number, { nodes, lengthMs, faults }: ScheduleOptions): readonly ScheduledFault[] {
  const random = new Random(seed);
  const scheduled: ScheduledFault[] = [];
  let remainingKinds: Fault[] = [];
  for (let atMs = random.between(gapMs.from, gapMs.to); ;) {
    const durationMs = random.between(faultDurationMs.from, faultDurationMs.to);
    if (atMs + durationMs > lengthMs) return scheduled;
    if (remainingKinds.length === 0) remainingKinds = random.shuffle(faults);
    const fault = remainingKinds.pop();
    if (fault === undefined) return scheduled;
    scheduled.push({ atMs, fault, victims: victimsOf(fault, nodes, random), durationMs });
    atMs += (random.happens(1 / 3) ? durationMs >> 1 : durationMs) + random.between(gapMs.from, gapMs.to);
  }
}

function victimsOf(fault: Fault, nodes: number, random: Random): readonly number[] {
  const nodeIndexes = random.shuffle([...Array(nodes).keys()]);
  switch (fault) {
    case 'kill':
    case 'pause':
    case 'database':
    case 'database-crash':
      // Sometimes this takes out enough nodes to lose the quorum.
      return nodeIndexes.slice(0, random.between(1, Math.max(1, Math.ceil(nodes / 2))));
    case 'cut':
      return nodeIndexes.slice(0, random.between(1, Math.max(1, nodes - 1)));
    case 'cut-one-way':
      // Only the direction from the first to the second node is cut.
      return nodeIndexes.slice(0, 2);
    case 'transfer':
    case 'membership':
    case 'replace':
      return nodeIndexes.slice(0, 1);
    case 'restart-all':
      return nodeIndexes;
    case 'kill-leader':
    case 'primary-dies':
    case 'primary-hangs':
    case 'primary-lives-on':
    case 'waits-cancelled':
    case 'commits-lost':
      return [];
  }
}

export const formatScheduledFault = ({ atMs, fault, victims, durationMs }: ScheduledFault): string =>
  `${(atMs / 1000).toFixed(1)}s ${fault} ${victims.map((nodeIndex) => `node-${nodeIndex + 1}`).join(' ')} for ${durationMs} ms`;
