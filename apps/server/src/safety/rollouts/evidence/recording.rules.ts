// Records the evidence that users see for one attempt of a rollout: a table of counts, with a plot for each row. An
// attempt is one run of the rollout, which can be started again after a halt.
//
// While the rollout is active, the leader calls `recordStep` each time it has collected the instances' reports (a
// step). After a halt, it calls `recordRecovery` instead, to show whether the former holders work well again.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { addCounts, noCount } from '../../instances/counters.rules';
import { reportIntervalOf } from '../../judging/report-periods.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import type { Work } from '../../judging/signals.rules';
import type { Evidence } from '../rule/evidence.rules';
import { findSuspicious } from '../rule/failed-work.rules';
import type { Progress } from '../rule/progress.rules';
import { toRows } from './rows.rules';
import type { Row } from './findings.rules';
import { formerHolderTest } from './recovery-window.rules';
import { newWatch, type RecoveryWatch, watchRecovery } from './recovery.rules';
import { addIfDue, endAt, type Sample } from './series.rules';
import { countWork, openTally, type Tally } from './tally.rules';

export interface RecordedRow extends Row<Work> {
  /** Snapshots of the running totals, oldest first. The plot shows the differences between them. */
  readonly samples: readonly Sample[];
}

export interface Recording {
  /** Each app's running totals: `with` the change, `without` it, `before` the rollout, and `after` a halt. */
  readonly tally: Tally;
  /** One row for each app and signal. */
  readonly rows: readonly RecordedRow[];
  /** Tracks whether the former holders have recovered. Null until the first step after a halt. */
  readonly recoveryWatch: RecoveryWatch | null;
}

/** The processes with their latest reports. `gap` says why reports may be missing, and is null if none are. */
type Reports = Pick<Evidence, 'now' | 'processes' | 'gap'>;

export const openRecording = (startedAt: number): Recording => ({
  tally: openTally(startedAt),
  rows: [],
  recoveryWatch: null,
});

/** After a halt, the `with` series continues with the former holders' counts, so that it shows their recovery. */
function sampleOf({ app, signal }: Row, tally: Tally, rollout: Progress, at = tally.at): Sample {
  const totals = tally.apps.find((appTally) => appTally.app === app);
  return {
    seconds: (at - rollout.startedAt) / 1_000,
    with: addCounts(totals?.with.counts[signal] ?? noCount, totals?.after.counts[signal] ?? noCount),
    without: totals?.without.counts[signal] ?? noCount,
  };
}

const addSampleIfDue = (row: RecordedRow, tally: Tally, rollout: Progress): RecordedRow => ({
  ...row,
  samples: addIfDue(row.samples, sampleOf(row, tally, rollout), reportIntervalOf(rollout) / 1_000),
});

/**
 * Adds the newly reported work to the tally, and rebuilds the rows from it. Each row keeps its earlier samples. The
 * scorecards say how badly each signal is failing: see ../../judging/scorecard.rules.ts.
 */
export function recordStep(
  recording: Recording,
  rollout: Progress,
  reports: Reports,
  scorecards: readonly Scorecard[],
): Recording {
  const previousTally = recording.tally;
  // Work that may not have used the change is counted only if it adds to a failure that is already suspected.
  const suspicious = findSuspicious(scorecards, rollout);
  const tally = countWork(previousTally, rollout, reports, { suspicious });
  // A new row needs a starting sample. Its first report arrived after the previous step (`previousTally.at`) and covers
  // one report interval, so its work began at most that long before the previous step.
  const firstSampleAt = Math.max(rollout.startedAt, previousTally.at - reportIntervalOf(rollout));
  const rows = toRows(tally, rollout, scorecards).map((row) => {
    const known = recording.rows.find(({ app, signal }) => app === row.app && signal === row.signal);
    const samples = known?.samples ?? [sampleOf(row, previousTally, rollout, firstSampleAt)];
    return addSampleIfDue({ ...row, samples }, tally, rollout);
  });
  return { tally, rows, recoveryWatch: null };
}

/** Extends the plots after a halt. The totals and findings of the rows stay as they were at the halt. */
export function recordRecovery(recording: Recording, rollout: Progress, allReports: Reports): Recording {
  // Only the former holders are counted now, into `after`, so the `without` series ends at the halt.
  const reports = selectRecoveryReports(allReports, rollout);
  const tally = countWork(recording.tally, rollout, reports, { isHalted: true });
  const isFirstStepAfterHalt = recording.recoveryWatch === null;
  const rows = isFirstStepAfterHalt ? endSamplesAtHalt(recording, rollout) : recording.rows;
  return {
    tally,
    rows: rows.map((row) => addSampleIfDue(row, tally, rollout)),
    recoveryWatch: watchRecovery(recording.recoveryWatch ?? newWatch, rollout, { ...reports, tally, rows }),
  };
}

/** Keeps the reports that the former holders have sent since the halt. */
function selectRecoveryReports(reports: Reports, rollout: Progress): Reports {
  const wasHolder = formerHolderTest(rollout);
  // A halt turns a holder into a control. A node that still lists it as a holder has counts from before the halt.
  const processes = reports.processes.filter((process) => wasHolder(process) && process.role === 'control');
  return { ...reports, processes };
}

/** A sample exactly at the halt keeps the failures before it out of the first point of the recovery. */
function endSamplesAtHalt({ rows, tally }: Recording, rollout: Progress): readonly RecordedRow[] {
  const haltedAt = rollout.stateChangedAt;
  return rows.map((row) => ({ ...row, samples: endAt(row.samples, sampleOf(row, tally, rollout, haltedAt)) }));
}

/** Returns whether the recording can end. It lasts two report intervals past a recovery, to show a relapse. */
export function hasSettled({ recoveryWatch, tally }: Recording, rollout: Progress): boolean {
  const secondsToRecover = recoveryWatch?.recovery.seconds ?? null;
  if (secondsToRecover === null) return false;
  const haltedAt = rollout.stateChangedAt;
  const recoveredAt = haltedAt + secondsToRecover * 1_000;
  return tally.at >= recoveredAt + 2 * reportIntervalOf(rollout);
}

/**
 * Returns the copy that the leader sends to the other nodes, in case one of them takes over. Samples are most of a
 * recording's size, so the next leader starts each plot again from the last one.
 */
export const withLastSamplesOnly = (recording: Recording): Recording => ({
  ...recording,
  rows: recording.rows.map((row) => ({ ...row, samples: row.samples.slice(-1) })),
});
