// Reduces the evidence that the leader records during a rollout (recording.rules.ts) to a summary. The API returns it,
// and it is stored through the log after the rollout has ended, so its format must stay backward compatible.
import type { Count } from '../../instances/counters.rules';
import type { Row } from './findings.rules';
import type { Recording } from './recording.rules';
import { endRecovery, type Recovery } from './recovery.rules';
import { type Point, toPoints } from './series.rules';

/** The counts of one signal in one app: `with` the change, `without` it, and `before` the rollout. */
export interface SummaryRow extends Row {
  /** The points of a chart that shows the signal over time. See series.rules.ts. */
  readonly series?: readonly Point[] | undefined;
}

export interface EvidenceSummary {
  readonly rows: readonly SummaryRow[];
  /** Whether the former holders work again after a halt. Null if there was no halt. */
  readonly recovery: Recovery | null;
}

export const noEvidence: EvidenceSummary = { rows: [], recovery: null };

/** Rows are in order of importance, and only the first ones get a series. */
const maxSeries = 10;
/** Leaves room for the rest of the log entry within 64 KB. */
const maxStoredBytes = 63_000;

const toCount = ({ all, bad }: Count): Count => ({ all, bad });

export const summarize = ({ rows, recoveryWatch }: Recording): EvidenceSummary => ({
  rows: rows.map(({ samples, ...row }, position) => ({
    ...row,
    with: toCount(row.with),
    without: toCount(row.without),
    before: toCount(row.before),
    inFailure: undefined,
    series: position < maxSeries ? toPoints(samples) : undefined,
  })),
  recovery: recoveryWatch?.recovery ?? null,
});

/**
 * Call this before storing a summary. A stored one is not updated, so a recovery that is not proven or refuted yet gets
 * the state `unknown` (see recovery.rules.ts).
 */
export const finalize = ({ rows, recovery }: EvidenceSummary): EvidenceSummary => ({
  rows,
  recovery: recovery && endRecovery(recovery),
});

/** Drops the least important rows until the JSON fits in a log entry, which escapes it again as a string. */
export function serializeSummary(summary: EvidenceSummary): string {
  const text = JSON.stringify(summary);
  const fits = Buffer.byteLength(JSON.stringify(text)) <= maxStoredBytes;
  return fits || summary.rows.length === 0 ? text : serializeSummary({ ...summary, rows: summary.rows.slice(0, -1) });
}
