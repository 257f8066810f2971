// Invariant E: the restarts' statement, which `cg wait` reads, exists while an instance whose start failed is not back.
// A stop names its first bad change.
import { formatTime } from '../history';
import { reportMs } from './availability';
import type { Finding } from './finding';
import { type Change, editsAt, type FailedStart, type Timeline, within } from './timeline';

export function checkStops(day: Timeline): readonly Finding[] {
  return day.failedStarts
    .flatMap((failure) => [checkVisibility(day, failure), checkBlame(day, failure)])
    .filter((finding) => finding !== undefined);
}

function checkVisibility(day: Timeline, { instance, from, to }: FailedStart): Finding | undefined {
  const statements = within(day.statements, day.deadline(from, reportMs), to);
  if (statements.length === 0) return undefined;
  const empty = statements.find(({ restarts }) => restarts === undefined);
  const violation = empty && `no restarts were shown, but ${instance} had been down since ${formatTime(from)}`;
  return { check: 'E a failed start stays visible', at: empty?.at ?? from, violation };
}

function checkBlame(day: Timeline, { instance, from, to, firstRun }: FailedStart): Finding | undefined {
  const check = 'E a stop names its first bad change';
  const stops = within(day.statements, from + reportMs, to).filter(
    ({ restarts }) => restarts?.stop?.instance === instance && restarts.stop.kind !== 'worse',
  );
  const culprit = editsAt(firstRun, firstRun.from)
    .filter((edit) => day.effectOf(edit) === 'breaks-start')
    .flatMap((edit) => day.changes.findLast(({ at, added }) => at <= firstRun.from && added.includes(edit)) ?? [])
    .sort((a, b) => a.at - b.at)[0];
  // A stop continues if its holder restarts again before a probe has seen it ready.
  const continuesStop = day.failedStarts.some(
    (other) => other.instance === instance && other.from < from && firstRun.from - other.to < reportMs,
  );
  if (!culprit || stops.length === 0 || continuesStop) return undefined;
  // A sickness can have stopped the restarts for an earlier change.
  if (within(day.statements, 0, culprit.at).at(-1)?.restarts?.stop?.instance === instance) return undefined;
  // The stop can begin later than the failure, as after a halt. Its advice matters only until the culprit is undone.
  const wrong = within(stops, stops[0]!.at + reportMs, to)
    .filter(({ at }) => day.publishedAt(at).some((edit) => culprit.added.includes(edit)))
    .find(({ restarts }) => ![...restarts!.changes, ...(restarts!.laterChanges ?? [])].includes(culprit.index));
  if (!wrong) return { check, at: from };
  const stoppingRun = day.runs.findLast((run) => run.instance === instance && run.to <= stops[0]!.at) ?? firstRun;
  if (wasSuperseded(day, culprit, stoppingRun.from))
    return { check, at: from, exemption: 'its config changed again before the start that stopped the turn' };
  if (day.wantedRunsAt(wrong.at).length === 1) return { check, at: from, exemption: 'no other instance waits' };
  return {
    check,
    at: wrong.at,
    violation: `the stop names [${wrong.restarts!.changes.join()}], not #${culprit.index}`,
  };
}

/** Whether the config had a newer version, or a candidate, by that time. */
function wasSuperseded(day: Timeline, culprit: Change, at: number): boolean {
  const keys = culprit.added.map((edit) => day.keyOf(edit));
  const later = within(day.changes, culprit.at + 1, at + 1).flatMap(({ added, removed }) => [...added, ...removed]);
  const candidates = day.rollouts.filter(({ from, to }) => from <= at && at < to).map(({ publish }) => publish.edit);
  return [...later, ...candidates].some((edit) => keys.includes(day.keyOf(edit)));
}
