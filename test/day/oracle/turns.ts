// Invariant 5: with turns, a change without stages reaches one running instance if it fails requests that are counted.
// Harmless changes complete, and their restarts fail no request.
import { countsRequests, formatSeconds } from '../history';
import type { EditName } from '../world';
import { Availability, reportMs, type Turn } from './availability';
import { coldOutage, hadColdOutage } from './calm';
import type { Finding } from './finding';
import { recoveryMs, wasAlreadyFailing } from './outages';
import {
  allowForTurns,
  awaitsRemoval,
  drainMs,
  findRestartDeadline,
  listBackOffs,
  removedInTurn,
} from './restart-times';
import { areEqual, type Change, containsChange, editsAt, hasLoaded, type Run, type Timeline, within } from './timeline';

/** A holder of untested values counts as gone after this long. */
const maxAbsenceMs = 180_000;
const sickInstance = 'a sick instance can stall the restarts';
const keptDown = 'a back-off keeps a holder down';

export function checkTurns(day: Timeline): readonly Finding[] {
  const { turns } = new Availability(day);
  return day.changes.flatMap((change) => {
    if (change.isStaged) return [];
    const isHarmless = day.badEditsIn(change.edits).length === 0;
    return (isHarmless ? checkCompletion(day, change, turns) : checkContainment(day, change, turns)) ?? [];
  });
}

function checkContainment(day: Timeline, change: Change, turns: readonly Turn[]): Finding | undefined {
  const [check, { at }] = ['5 a bad change reaches one instance', change] as const;
  const [edit] = day.badEditsIn(change.added);
  if (edit === undefined || day.runsAt(at).length < 2) return undefined;
  // Invariant B covers the values that break the start.
  if (day.effectOf(edit) !== 'fails-requests' || !countsRequests(day.plan.setup)) return undefined;
  // A change to a failing app is taken for a fix, which restarts half of the instances together.
  if (wasAlreadyFailing(day, at)) return { check, at, exemption: 'the app was already failing' };
  const bad = turns.filter(({ run }) => run.next && hasLoaded(run.next, edit) && !hasLoaded(run, edit));
  const firstTurns = bad.filter((turn) => turn === bad.find(({ instance }) => instance === turn.instance));
  if (firstTurns.length <= 1) return { check, at };
  if (firstTurns.every(({ run }) => run.to <= at + reportMs))
    return { check, at, exemption: 'several instances were already restarting' };
  const exemptions = firstTurns.slice(1).map((turn) => findExemption(day, turn, edit));
  if (exemptions.every(Boolean)) return { check, at, exemption: exemptions[0] };
  return { check, at, violation: `turns gave ${edit} to ${firstTurns.map(({ instance }) => instance).join(', ')}` };
}

/** Returns why a further instance may get the bad edit in this turn. */
function findExemption(day: Timeline, { instance, run, from }: Turn, edit: EditName): string | undefined {
  const lastRequest = within(day.requests, run.readyAt, from + 1).findLast((request) => request.instance === instance);
  if (lastRequest?.failure === 'sick' || lastRequest?.failure === 'incident') return 'the app was already failing';
  const others = day.runs.filter((other) => other.instance !== instance && other.from < from && hasLoaded(other, edit));
  if (others.every((other) => !day.isWanted(other.instance, from))) return 'the failing instance was removed';
  if (day.probeFaults.some((fault) => fault.from < from && from - drainMs < fault.to)) return sickInstance;
  if (listBackOffs(day).some((wait) => wait.from < from - drainMs && from - drainMs < wait.to)) return keptDown;
  const isAttempt = day.rollouts.some(
    ({ publish }) => publish.key === day.keyOf(edit) && isCandidateOf(day, run.next!, publish.edit),
  );
  return isAttempt ? 'a staged attempt at a fix still had the bad value' : undefined;
}

const isCandidateOf = (day: Timeline, run: Run, edit: EditName): boolean =>
  hasLoaded(run, edit) && !day.publishedAt(run.from).includes(edit);

function checkCompletion(day: Timeline, change: Change, turns: readonly Turn[]): Finding | undefined {
  const [check, { at }] = ['5 harmless restarts complete', change] as const;
  const outdated = day.runsAt(at).filter((run) => !areEqual(editsAt(run, at), change.edits));
  if (outdated.length === 0) return undefined;
  // A fix reaches the working instances once the failing ones have recovered.
  const isFix = wasAlreadyFailing(day, at);
  const deadline = findRestartDeadline(day, at, allowForTurns(day, outdated.length) + (isFix ? recoveryMs : 0));

  const doneAt = Math.max(...outdated.map((run) => findUpdate(day, run, change)));
  const until = Math.min(doneAt, deadline);
  const isInterrupted = day.stepsOf(['publish', 'undo', 'restore', 'stop-app'], at + 1, until).length > 0;
  const hasRollout = day.rollouts.some(({ from, to }) => from < until && to > at);
  if (until > day.endsAt || isInterrupted || hasRollout) return undefined;
  if (day.probeFaults.some(({ from, to }) => from < until && to > at)) return { check, at, exemption: sickInstance };
  const hasOtherFailure = within(day.failures, at - recoveryMs, until).some(
    ({ failure }) => failure === 'incident' || failure === 'sick',
  );
  if (hasOtherFailure) return { check, at, exemption: 'a failure with another cause holds the turns' };

  const stop = within(day.statements, at, until).find(
    ({ restarts }) => restarts?.state === 'stopped' && restarts.changes.includes(change.index),
  );
  if (awaitsRemoval(day, { from: at, to: until }) && (stop || doneAt > deadline))
    return { check, at, exemption: removedInTurn };
  if (stop && hadColdOutage(day, stop.at)) return { check, at, exemption: coldOutage };
  if (stop && listBackOffs(day).some(({ from, to }) => from + maxAbsenceMs <= stop.at && stop.at <= to + reportMs))
    return { check, at, exemption: keptDown };
  if (stop) return { check, at, violation: `the restarts for #${change.index} stopped: ${stop.restarts?.text}` };
  if (doneAt > deadline)
    return { check, at, violation: `#${change.index} was not everywhere after ${formatSeconds(deadline - at)}` };
  if (isFix) return { check, at };
  const own = turns.filter(({ run }) => at <= run.to && run.to < doneAt);
  return checkDrains(day, change, own) ?? { check, at, measurement: measureWait(day, change, own, doneAt) };
}

/** Only an edit is drained, because an undo or a restore is urgent. */
function checkDrains(day: Timeline, { at, index }: Change, turns: readonly Turn[]): Finding | undefined {
  const check = '5 harmless restarts complete';
  const isEdit = day.stepsOf(['publish']).some(({ outcome }) => outcome.index === index);
  const undrained = turns.filter(({ instance, run, to }) =>
    within(day.failures, run.to, to).some((request) => request.instance === instance && request.failure === 'down'),
  );
  if (!isEdit || undrained.length === 0) return undefined;
  const wrong = undrained.find(({ from }) =>
    [from - reportMs, from].every((time) => day.wantedRunsAt(time).length > 1),
  );
  if (!wrong) return { check, at, exemption: 'an only instance does not drain' };
  return { check, at, violation: `${wrong.instance} got a request during its turn for #${index}` };
}

/** Returns when the instance was ready with the change, or was stopped. */
function findUpdate(day: Timeline, outdated: Run, change: Change): number {
  const runs = day.runs.filter(({ instance, from }) => instance === outdated.instance && from >= outdated.from);
  const times = runs.map((run) => {
    const hasChange = containsChange(editsAt(run, run.from), change);
    return Math.min(hasChange ? run.readyAt : Infinity, run.stoppedAt);
  });
  return Math.min(...times);
}

/** Measures how long the second instance waited after the first was ready, which is the price of the proof. */
function measureWait(day: Timeline, { at }: Change, turns: readonly Turn[], doneAt: number): Finding['measurement'] {
  const [first, second] = turns;
  if (!first || !second || day.deadline(at, doneAt - at) > doneAt) return undefined;
  const name = `wait after the first harmless restart, ${day.plan.coldMs > 0 ? 'with' : 'without'} cold starts`;
  return { name, ms: Math.max(0, second.from - first.to) };
}
