/** The faults that the simulator injects and counts. A run must cover each of them. */
export const FAULTS = [
  'loss',
  'duplicate',
  'reorder',
  'delay',
  'partition',
  'one-way',
  'pause',
  'skew',
  'power-loss',
  'kill',
  'lost-write',
  'torn-write',
  'lost-apply',
  'bit-flip',
  'disk-full',
  'sync-error',
  'slow-disk',
] as const;
export type Fault = (typeof FAULTS)[number];

/** Normal cluster activity. It is counted like the faults, and a run must cover it too. */
export const ACTIVITIES = [
  'proposals',
  'acknowledged',
  'refused',
  'reads',
  'reads aborted',
  'elections',
  'commits',
  'membership changes',
  'joint changes',
  'members replaced',
  'transfers',
  'snapshots sent',
  'snapshots installed',
  'log compactions',
  'restarts',
  'inspections',
] as const;
export type Activity = (typeof ACTIVITIES)[number];

export type Counts = Record<Fault | Activity, number>;

export function emptyCounts(): Counts {
  return Object.fromEntries([...FAULTS, ...ACTIVITIES].map((name) => [name, 0])) as Counts;
}

export function addCounts(total: Counts, more: Counts): void {
  for (const name of [...FAULTS, ...ACTIVITIES]) total[name] += more[name];
}
