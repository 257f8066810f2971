// Keeps the recent loads of an agent's service. A load is a start, restart or reload, with the values that the service
// got. An agent describes only its latest load, in each of its reports. Times are in milliseconds on a node's clock.

export interface HeldCandidate {
  readonly key: string;
  readonly rollout: string;
  readonly attempt: number;
}

export interface Load {
  /** The log index of the published values, or 0 if the agent cannot tell which values its service has. */
  readonly index: number;
  /** The candidates of rollouts that replace some of those values. */
  readonly candidates: readonly HeldCandidate[];
  /** The time of the start or reload. */
  readonly at: number;
  /** When the agent ordered the service to end: to restart it, or because the agent got a signal. */
  readonly stoppedAt?: number | undefined;
}

/** The field `service` of an agent's reports. */
export interface ServiceReport extends Pick<Load, 'index' | 'candidates'> {
  readonly serviceUptimeMs: number;
  /** The time since the last order to end the service, which may concern an earlier load. */
  readonly stopAgeMs?: number | undefined;
}

const maxLoads = 20;
/** A node remembers an ended process for this long, and its load shows whether the agent ordered that end. */
const memoryMs = 600_000;
/** A node derives times from ages, so they are late by the time that a report was under way. */
const toleranceMs = 1_000;

/** A report is not expected to be under way for longer. */
export const maxReportDelayMs = 10_000;

const isSameTime = (a: number, b: number): boolean => Math.abs(a - b) <= toleranceMs;

/** A service can be restarted within the tolerance. The order to end it then separates the two loads. */
const isSameLoad = (a: Load, b: Load): boolean =>
  isSameTime(a.at, b.at) && a.at < (b.stoppedAt ?? Infinity) && b.at < (a.stoppedAt ?? Infinity);

/** The values are those of `newer`. The earlier of two times has the smaller delay. */
function combine(older: Load, newer: Load): Load {
  const stoppedAt = Math.min(older.stoppedAt ?? Infinity, newer.stoppedAt ?? Infinity);
  return { ...newer, at: Math.min(older.at, newer.at), ...(stoppedAt < Infinity && { stoppedAt }) };
}

function addLoad(loads: readonly Load[], load: Load): readonly Load[] {
  const known = loads.findLast((other) => isSameLoad(other, load));
  const others = loads.filter((other) => other !== known);
  const sorted = [...others, known ? combine(known, load) : load].sort((a, b) => a.at - b.at);
  const lastOldPosition = sorted.findLastIndex(({ at }) => at < load.at - memoryMs);
  return sorted.slice(Math.max(0, lastOldPosition)).slice(-maxLoads);
}

/** Unites two nodes' lists. Where they describe the same load, `newer` has its current values. */
export const mergeLoads = (older: readonly Load[], newer: readonly Load[]): readonly Load[] =>
  newer.reduce(addLoad, older);

/**
 * A slow report makes its load look like a later one, whose values no further report would update. An agent describes
 * its latest load, so a later one that it should have described by now has never happened.
 */
const withoutLateCopies = (loads: readonly Load[], latest: Load, now: number): readonly Load[] =>
  loads.filter(
    ({ at, stoppedAt }) => at <= latest.at + toleranceMs || at > now - maxReportDelayMs || stoppedAt !== undefined,
  );

/** Returns the loads, oldest first, with what a report that arrives at `now` says. */
export function recordLoad(known: readonly Load[], report: ServiceReport, now: number): readonly Load[] {
  const { index, candidates, serviceUptimeMs, stopAgeMs } = report;
  const load = { index, candidates, at: now - serviceUptimeMs };
  const loads = withoutLateCopies(known, load, now);
  if (stopAgeMs === undefined) return addLoad(loads, load);
  const stoppedAt = now - stopAgeMs;
  if (stopAgeMs < serviceUptimeMs) return addLoad(loads, { ...load, stoppedAt });
  return addLoadAfterStop(loads, load, stoppedAt);
}

function addLoadAfterStop(loads: readonly Load[], load: Load, stoppedAt: number): readonly Load[] {
  const knownStops = loads.flatMap((known) => known.stoppedAt ?? []);
  const knownStop = knownStops.find((time) => isSameTime(time, stoppedAt));
  // The report of the stop may have been slower than this one, which must not reverse their order.
  if (knownStop !== undefined) return addLoad(loads, { ...load, at: Math.max(load.at, knownStop) });
  // This node has missed the report of the stop.
  const stopped = loads.findLast((known) => known.at < stoppedAt && !isSameLoad(known, load));
  const marked = loads.map((known) => (known === stopped ? combine(known, { ...known, stoppedAt }) : known));
  return addLoad(marked, load);
}

export const shiftLoad = (load: Load, offsetMs: number): Load => ({
  ...load,
  at: Math.round(load.at + offsetMs),
  ...(load.stoppedAt !== undefined && { stoppedAt: Math.round(load.stoppedAt + offsetMs) }),
});
