import { Chance } from '../../sim/chance';

export const everyFault = [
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
export const faultsOfPair = [
  'primary-dies',
  'primary-hangs',
  'primary-lives-on',
  'waits-cancelled',
  'commits-lost',
] as const;
export type PairFault = (typeof faultsOfPair)[number];

export type Fault = (typeof everyFault)[number] | PairFault;

/** Faults for a single node. */
export const faultsOfOne: readonly Fault[] = [
  'kill',
  'pause',
  'kill-leader',
  'restart-all',
  'database',
  'database-crash',
];

/** Faults for replicas that share a database. They have no links to each other and no membership to change. */
export const faultsOfReplicas: readonly Fault[] = [
  ...(['kill', 'pause', 'kill-leader', 'restart-all', 'transfer', 'database', 'database-crash'] as const),
  ...faultsOfPair,
];

export interface Strike {
  readonly atMs: number;
  readonly fault: Fault;
  /** Node indexes. A fault that targets the leader looks it up when it starts. */
  readonly victims: readonly number[];
  readonly lastsMs: number;
}

export interface ScheduleOptions {
  readonly nodes: number;
  readonly lengthMs: number;
  readonly faults: readonly Fault[];
}

const gapMs = { from: 400, to: 2_000 };
const strikeMs = { from: 300, to: 3_500 };

/**
 * Builds a run's fault schedule, which depends only on the seed. Each kind is used once before any repeats. A third of
 * the faults start before the previous one has ended, so that they overlap.
 */
export function schedule(seed: number, { nodes, lengthMs, faults }: ScheduleOptions): readonly Strike[] {
  const chance = new Chance(seed);
  const strikes: Strike[] = [];
  let waiting: Fault[] = [];
  for (let atMs = chance.between(gapMs.from, gapMs.to); ;) {
    const lastsMs = chance.between(strikeMs.from, strikeMs.to);
    if (atMs + lastsMs > lengthMs) return strikes;
    if (waiting.length === 0) waiting = chance.shuffled(faults);
    const fault = waiting.pop();
    if (fault === undefined) return strikes;
    strikes.push({ atMs, fault, victims: victimsOf(fault, nodes, chance), lastsMs });
    atMs += (chance.happens(1 / 3) ? lastsMs >> 1 : lastsMs) + chance.between(gapMs.from, gapMs.to);
  }
}

function victimsOf(fault: Fault, nodes: number, chance: Chance): readonly number[] {
  const places = chance.shuffled([...Array(nodes).keys()]);
  switch (fault) {
    case 'kill':
    case 'pause':
    case 'database':
    case 'database-crash':
      // Sometimes this takes out enough nodes to lose the quorum.
      return places.slice(0, chance.between(1, Math.max(1, Math.ceil(nodes / 2))));
    case 'cut':
      return places.slice(0, chance.between(1, Math.max(1, nodes - 1)));
    case 'cut-one-way':
      // Only the direction from the first to the second node is cut.
      return places.slice(0, 2);
    case 'transfer':
    case 'membership':
    case 'replace':
      return places.slice(0, 1);
    case 'restart-all':
      return places;
    case 'kill-leader':
    case 'primary-dies':
    case 'primary-hangs':
    case 'primary-lives-on':
    case 'waits-cancelled':
    case 'commits-lost':
      return [];
  }
}

export const strikeText = ({ atMs, fault, victims, lastsMs }: Strike): string =>
  `${(atMs / 1000).toFixed(1)}s ${fault} ${victims.map((place) => `node-${place + 1}`).join(' ')} for ${lastsMs} ms`;
