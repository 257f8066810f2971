// A process that has just started may fail everything for a while, for example until its connection pool has filled.
// This file decides which work belongs to that warm-up, and ../../judging/scorecard.rules.ts limits the debt from it.
//
// The warm-up runs from the first request or job, and not from the start, because a service can take minutes to boot.
// The workers of a pool share one warm-up. Otherwise, workers that are replaced every few seconds would never be warm.
// Times are epoch milliseconds on the leader's clock.
import type { Counters } from '../../instances/counters.rules';
import { doesWork } from '../../instances/process-kinds.rules';
import { processKeyOf } from '../../judging/process.rules';
import type { HealthReport, ObservedProcess } from '../../judging/process.rules';

/** For each process or pool that has worked, the time of the first report with work. */
export type FirstWorkTimes = ReadonlyMap<string, number>;

/** The work of a process in one step of the ledger, which ends with `report`. */
export interface ReportedWork {
  readonly process: ObservedProcess;
  readonly report: HealthReport;
  readonly work: Counters;
}

/** It covers 15 s. The rest is half a report interval, so that it always ends between two reports. */
const warmUpMs = 17_500;

const keyOf = ({ app, instance, client, pool }: ObservedProcess): string =>
  processKeyOf({ app, instance, client: pool ?? client });

export function updateFirstWorkTimes(previous: FirstWorkTimes, step: readonly ReportedWork[]): FirstWorkTimes {
  const times = new Map<string, number>();
  for (const reported of step) {
    const key = keyOf(reported.process);
    const time = previous.get(key) ?? times.get(key) ?? findFirstWorkTime(reported);
    if (time !== undefined) times.set(key, time);
  }
  return times;
}

function findFirstWorkTime({ process, report, work }: ReportedWork): number | undefined {
  // A process that had worked before it joined the rollout warms up from its start.
  if (doesWork([report.counters?.before])) return process.startedAt;
  return doesWork([work]) ? report.at : undefined;
}

/** A process that handles no requests or jobs warms up from its start. */
export const isWarmingUp = ({ process, report }: ReportedWork, times: FirstWorkTimes): boolean =>
  report.at - (times.get(keyOf(process)) ?? process.startedAt) < warmUpMs;
