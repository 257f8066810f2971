// Prints the evidence of a rollout.
import { formatApp, formatLevel, formatSample, levelOf, type MeasuredCounts } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { formatTable } from '../../terminal/table';

type Evidence = Partial<Pick<ApiSchemas['RolloutDto'], 'evidence' | 'assessments'>>;

/** With `onlyCounts`, omits the apps that have nothing to compare, because `untried` names those. */
export const describeAssessments = ({ assessments = [] }: Evidence, { onlyCounts = false } = {}): readonly string[] =>
  assessments
    .filter(({ code }) => !onlyCounts || ['good', 'worse', 'failing-anyway'].includes(code))
    .map((assessment) => `${formatApp(assessment)}: ${assessment.message}`);

/** Names each app once when the rollout turns out to be unable to judge it. */
export function describeNewWarnings(previous: Evidence | undefined, { assessments = [] }: Evidence): readonly string[] {
  const warnings = assessments
    .filter(({ code }) => code === 'not-measured' || code === 'failing-anyway')
    .filter(
      (warning) =>
        !previous?.assessments?.some((known) => formatApp(known) === formatApp(warning) && known.code === warning.code),
    );
  return describeAssessments({ assessments: warnings });
}

const formatCell = (signal: string, counts: MeasuredCounts | null): string =>
  counts ? `${formatLevel(signal, levelOf(counts))} (${formatSample(counts)})` : '-';

export function formatEvidenceTable({ evidence = [] }: Evidence): readonly string[] {
  if (evidence.length === 0) return [];
  const rows = evidence.map((row) => [
    formatApp(row),
    row.signal,
    ...[row.with, row.without, row.before].map((counts) => formatCell(row.signal, counts)),
    row.finding ?? '',
  ]);
  return ['', ...formatTable([['APP', 'SIGNAL', 'BAD WITH THE CHANGE', 'WITHOUT', 'BEFORE', 'FINDING'], ...rows])];
}
