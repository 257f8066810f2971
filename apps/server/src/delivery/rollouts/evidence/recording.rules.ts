// Collects the evidence of one attempt, from its start until the end of its recovery.
import type { Account } from '../rule/account.rules';
import { addCounts, noCount } from '../rule/counters.rules';
import type { Evidence } from '../rule/evidence.rules';
import type { Progress } from '../rule/progress.rules';
import { reportIntervalOf } from '../rule/signals.rules';
import type { Work } from '../rule/signals.rules';
import { toRows } from './findings.rules';
import type { Row } from './findings.rules';
import { recoveryRolesOf } from './recovery-window.rules';
import { newWatch, watchRecovery } from './recovery.rules';
import type { RecoveryWatch } from './recovery.rules';
import { addIfDue, endAt } from './series.rules';
import type { Sample } from './series.rules';
import { countWork, openTally } from './tally.rules';
import type { Tally } from './tally.rules';

export interface RecordedRow extends Row<Work> {
  readonly samples: readonly Sample[];
}

export interface Recording {
  readonly tally: Tally;
  readonly rows: readonly RecordedRow[];
  /** Null until the rollout is halted. */
  readonly watch: RecoveryWatch | null;
}

type Reports = Pick<Evidence, 'now' | 'processes' | 'gap'>;

export const openRecording = (startedAt: number): Recording => ({ tally: openTally(startedAt), rows: [], watch: null });

/** The line of the holders continues with their work after a halt. */
function sampleOf({ app, signal }: Row, tally: Tally, rollout: Progress, at = tally.at): Sample {
  const totals = tally.apps.find((own) => own.app === app);
  return {
    seconds: (at - rollout.startedAt) / 1_000,
    with: addCounts(totals?.with.counts[signal] ?? noCount, totals?.after.counts[signal] ?? noCount),
    without: totals?.without.counts[signal] ?? noCount,
  };
}

const withSample = (row: RecordedRow, tally: Tally, rollout: Progress): RecordedRow => ({
  ...row,
  samples: addIfDue(row.samples, sampleOf(row, tally, rollout), reportIntervalOf(rollout) / 1_000),
});

export function recordStep(
  recording: Recording,
  rollout: Progress,
  reports: Reports,
  accounts: readonly Account[],
): Recording {
  const tally = countWork(recording.tally, rollout, reports);
  // The first report of a new row covers one interval.
  const firstSampleAt = Math.max(rollout.startedAt, recording.tally.at - reportIntervalOf(rollout));
  const rows = toRows(tally, rollout, accounts).map((row) => {
    const known = recording.rows.find(({ app, signal }) => app === row.app && signal === row.signal);
    const samples = known?.samples ?? [sampleOf(row, recording.tally, rollout, firstSampleAt)];
    return withSample({ ...row, samples }, tally, rollout);
  });
  return { tally, rows, watch: null };
}

/** The totals and findings of the rows stay as they were at the halt. */
export function recordRecovery(recording: Recording, rollout: Progress, reports: Reports): Recording {
  const roleOf = recoveryRolesOf(rollout);
  // A node that has not applied the halt yet still reports the earlier roles.
  const processes = reports.processes.filter((process) => process.role === 'control' && roleOf(process) === 'control');
  const tally = countWork(recording.tally, rollout, { ...reports, processes }, { isHalted: true });
  const endAtHalt = (row: RecordedRow): RecordedRow => ({
    ...row,
    samples: endAt(row.samples, sampleOf(row, recording.tally, rollout, rollout.stateChangedAt)),
  });
  const rows = recording.watch ? recording.rows : recording.rows.map(endAtHalt);
  return {
    tally,
    rows: rows.map((row) => withSample(row, tally, rollout)),
    watch: watchRecovery(recording.watch ?? newWatch, rollout, { ...reports, processes, tally, rows }),
  };
}

/** A recovery is watched for two more reports, so that a relapse shows. */
export function hasSettled({ watch, tally }: Recording, rollout: Progress): boolean {
  const seconds = watch?.recovery.seconds ?? Infinity;
  return tally.at >= rollout.stateChangedAt + seconds * 1_000 + 2 * reportIntervalOf(rollout);
}

/** The series are most of a recording's size, so the next leader starts them again. */
export const withoutSeries = (recording: Recording): Recording => ({
  ...recording,
  rows: recording.rows.map((row) => ({ ...row, samples: row.samples.slice(-1) })),
});
