// Collects the evidence of one run of a rollout, from its start until the end of its recovery: the running totals (the
// tally), and for each app and signal a row with its counts and the samples for its plot.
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

/** After a halt, the `with` series continues with the former holders' counts, so that it shows their recovery. */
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
  const previousTally = recording.tally;
  const tally = countWork(previousTally, rollout, reports);
  // A plot needs two samples, so a new row starts with the previous totals, dated one report interval earlier.
  const firstSampleAt = Math.max(rollout.startedAt, previousTally.at - reportIntervalOf(rollout));
  const rows = toRows(tally, rollout, accounts).map((row) => {
    const known = recording.rows.find(({ app, signal }) => app === row.app && signal === row.signal);
    const samples = known?.samples ?? [sampleOf(row, previousTally, rollout, firstSampleAt)];
    return withSample({ ...row, samples }, tally, rollout);
  });
  return { tally, rows, watch: null };
}

/** The totals and findings of the rows stay as they were at the halt. */
export function recordRecovery(recording: Recording, rollout: Progress, reports: Reports): Recording {
  const previousTally = recording.tally;
  // After a halt, only the former holders report, and they do so in the role of controls.
  const expectedRoleOf = recoveryRolesOf(rollout);
  const formerHolders = reports.processes.filter((process) => expectedRoleOf(process) === 'control');
  // A node that has not applied the halt yet still lists them as holders, with their counts from before it.
  const processes = formerHolders.filter(({ role }) => role === 'control');
  const tally = countWork(previousTally, rollout, { ...reports, processes }, { isHalted: true });
  const endAtHalt = (row: RecordedRow): RecordedRow => ({
    ...row,
    samples: endAt(row.samples, sampleOf(row, previousTally, rollout, rollout.stateChangedAt)),
  });
  // A sample exactly at the halt keeps the failures before it out of the first point of the recovery.
  const isFirstStep = recording.watch === null;
  const rows = isFirstStep ? recording.rows.map(endAtHalt) : recording.rows;
  return {
    tally,
    rows: rows.map((row) => withSample(row, tally, rollout)),
    watch: watchRecovery(recording.watch ?? newWatch, rollout, { ...reports, processes, tally, rows }),
  };
}

/** A recovery is watched for two more reports, so that a relapse shows. */
export function hasSettled({ watch, tally }: Recording, rollout: Progress): boolean {
  const secondsToRecover = watch?.recovery.seconds ?? null;
  if (secondsToRecover === null) return false;
  const haltedAt = rollout.stateChangedAt;
  const recoveredAt = haltedAt + secondsToRecover * 1_000;
  return tally.at >= recoveredAt + 2 * reportIntervalOf(rollout);
}

/** The series are most of a recording's size, so the next leader starts them again. */
export const withLastSamplesOnly = (recording: Recording): Recording => ({
  ...recording,
  rows: recording.rows.map((row) => ({ ...row, samples: row.samples.slice(-1) })),
});
