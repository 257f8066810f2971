// A process that has just started may fail everything for a while, for example until its connection pool has filled.
// This file decides which work belongs to that warm-up, and ../../judging/scorecard.rules.ts limits the debt from it.
//
// The warm-up runs from the first request or job, and not from the start, because a service can take minutes to boot.
// It begins again whenever an agent restarts or reloads its service.
// The workers of a pool share one warm-up. Otherwise, workers that are replaced every few seconds would never be warm.
// Times are epoch milliseconds on the leader's clock.
import type { Counters } from '../../instances/counters.rules';
import { doesWork } from '../../instances/process-kinds.rules';
import { type HealthReport, type ObservedProcess, processKeyOf } from '../../judging/process.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';

/** For each process or pool that has worked, the time of the first report with work. */
export type FirstWorkTimes = ReadonlyMap<string, number>;

/** The work of a process in one step of the ledger, which ends with `report`. */
export interface ReportedWork {
  readonly process: ObservedProcess;
  readonly report: HealthReport;
  readonly work: Counters;
  /** Whether a part of the work may be from before the latest restart or reload by its agent. */
  readonly isAcrossLoad: boolean;
}

/** It covers 15 s. The rest is half a report interval, so that it always ends between two reports. */
const warmUpMs = 17_500;

const keyOf = ({ app, instance, client, pool }: ObservedProcess): string =>
  processKeyOf({ app, instance, client: pool ?? client });

const loadedAtOf = ({ loads }: ObservedProcess): number => loads?.at(-1)?.at ?? -Infinity;

const startOf = (process: ObservedProcess): number => Math.max(process.startedAt, loadedAtOf(process));

export function updateFirstWorkTimes(previous: FirstWorkTimes, step: readonly ReportedWork[]): FirstWorkTimes {
  const times = new Map<string, number>();
  for (const reported of step) {
    const key = keyOf(reported.process);
    const known = times.get(key) ?? previous.get(key);
    const isCurrent = known !== undefined && known >= loadedAtOf(reported.process);
    const time = isCurrent ? known : findFirstWorkTime(reported);
    if (time !== undefined) times.set(key, time);
  }
  return times;
}

function findFirstWorkTime({ process, report, work, isAcrossLoad }: ReportedWork): number | undefined {
  // A service that had worked before it joined the rollout warms up from its start.
  if (doesWork([report.counters?.before]) && loadedAtOf(process) < process.roleSince) return startOf(process);
  // Good work across a restart may all be the old service's, while the new one is still booting.
  const hasBegun = isAcrossLoad ? hasFailures(work) : doesWork([work]);
  return hasBegun ? report.at : undefined;
}

const hasFailures = ({ counts }: Counters): boolean =>
  Object.entries(counts).some(([signal, count]) => isResponsesOrOutcomes(signal) && Boolean(count?.bad));

/** A process that handles no requests or jobs warms up from its start. */
export const isWarmingUp = ({ process, report }: ReportedWork, times: FirstWorkTimes): boolean =>
  report.at - (times.get(keyOf(process)) ?? startOf(process)) < warmUpMs;
