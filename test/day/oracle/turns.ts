// Invariant 5: with turns, a change without stages reaches one running instance if it breaks the start, or fails
// requests that are counted. Harmless changes complete, and their restarts fail no request.
import { countsRequests, formatSeconds } from '../history';
import { supervisorDelayMs } from '../world';
import type { ServedRequest } from '../world';
import type { Finding } from './finding';
import { recoveryMs, wasAlreadyFailing } from './outages';
import { areEqual, containsChange, editsAt, hasLoaded, within } from './timeline';
import type { Change, Run, Timeline } from './timeline';

/** The default of `--unready-for`. */
const drainMs = 10_000;
/** The time to end one turn and grant the next. */
const handoverMs = 5_000;
const maxExtraMs = 35_000;

/** A service that has yet to pass a probe, and so to get a request, needs no turn and does not count as running. */
const isTurn = (day: Timeline, { instance, previous }: Run): boolean =>
  previous?.endedBy === 'turn' &&
  within(day.requests, previous.readyAt, previous.to).some((request) => request.instance === instance);

export function checkTurns(day: Timeline): readonly Finding[] {
  return day.changes.flatMap((change) => {
    if (change.isStaged) return [];
    const isHarmless = day.badEditsIn(change.edits).length === 0;
    return (isHarmless ? checkCompletion(day, change) : checkContainment(day, change)) ?? [];
  });
}

function checkContainment(day: Timeline, change: Change): Finding | undefined {
  const [check, { at }] = ['5 a bad change reaches one instance', change] as const;
  const [edit] = day.badEditsIn(change.added);
  if (edit === undefined || day.runsAt(at).length < 2) return undefined;
  if (day.effectOf(edit) === 'fails-requests' && !countsRequests(day.plan.setup)) return undefined;
  // A change to a failing app is taken for a fix, which restarts half of the instances together.
  if (wasAlreadyFailing(day, at)) return { check, at, exemption: 'the app was already failing' };
  const turns = day.runs.filter((run) => hasLoaded(run, edit) && isTurn(day, run));
  const reached = new Set(turns.map((run) => run.instance));
  const alreadyDown = new Set(turns.filter((run) => run.previous!.to <= at).map((run) => run.instance));
  if (reached.size > 1 && alreadyDown.size === reached.size)
    return { check, at, exemption: 'several instances were already restarting' };
  const hasHaltedRollout = day.rollouts.some(
    ({ publish, result }) => result.state === 'halted' && turns[0] !== undefined && hasLoaded(turns[0], publish.edit),
  );
  if (reached.size > 1 && day.effectOf(edit) === 'breaks-start' && hasHaltedRollout)
    return { check, at, exemption: 'the failed start also had a candidate' };
  return { check, at, violation: reached.size > 1 ? `turns gave ${edit} to ${[...reached].join(', ')}` : undefined };
}

function checkCompletion(day: Timeline, change: Change): Finding | undefined {
  const [check, { at }] = ['5 harmless restarts complete', change] as const;
  const { startMs, coldMs, setup } = day.plan;
  const outdated = day.runsAt(at).filter((run) => !areEqual(editsAt(run, at), change.edits));
  if (outdated.length === 0) return undefined;
  const turnMs = drainMs + startMs + handoverMs + (setup === 'starter' ? supervisorDelayMs : 0);
  // Each cold start is a suspicion, which holds the next turn until it has passed.
  const coldDelayMs = coldMs > 0 ? outdated.length * (coldMs + 20_000) : 0;
  // A fix reaches the working instances once the failing ones have recovered.
  const isFix = wasAlreadyFailing(day, at);
  const holdMs = coldDelayMs + (isFix ? recoveryMs : 0);
  const deadline = day.deadline(at, (outdated.length + 1) * turnMs + holdMs + maxExtraMs);

  const doneAt = Math.max(...outdated.map((run) => findUpdate(day, run, change)));
  const until = Math.min(doneAt, deadline);
  const isInterrupted = day.stepsOf(['publish', 'undo', 'restore', 'stop-app'], at + 1, until).length > 0;
  const hasRollout = day.rollouts.some(({ from, to }) => from < until && to > at);
  if (until > day.endsAt || isInterrupted || hasRollout) return undefined;
  const hasOtherFailure = within(day.failures, at - recoveryMs, until).some(
    ({ failure }) => failure === 'incident' || failure === 'sick',
  );
  if (hasOtherFailure) return { check, at, exemption: 'a failure with another cause holds the turns' };

  const stop = within(day.statements, at, until).find(
    ({ restarts }) => restarts?.state === 'stopped' && restarts.changes.includes(change.index),
  );
  if (stop) return { check, at, violation: `the restarts for #${change.index} stopped: ${stop.restarts?.text}` };
  if (doneAt > deadline)
    return { check, at, violation: `#${change.index} was not everywhere after ${formatSeconds(deadline - at)}` };
  if (isFix) return { check, at };
  const dropped = findDroppedRequest(day, change, doneAt);
  if (dropped)
    return { check, at, violation: `${dropped.instance} got a request during its turn for #${change.index}` };
  return { check, at, measurement: measureWait(day, change, doneAt) };
}

/** Only an edit is drained. An undo or a restore is urgent, and a single instance has no other to take its requests. */
function findDroppedRequest(day: Timeline, { at, index }: Change, doneAt: number): ServedRequest | undefined {
  const isEdit = day.stepsOf(['publish']).some(({ outcome }) => outcome.index === index);
  if (!isEdit || day.runsAt(at).length < 2) return undefined;
  const turns = day.runs.filter(
    (run) => at <= (run.previous?.to ?? -Infinity) && run.from < doneAt && isTurn(day, run),
  );
  const failures = turns.flatMap(({ instance, previous, readyAt }) =>
    within(day.failures, previous!.to, readyAt).filter((request) => request.instance === instance),
  );
  return failures.find(({ failure }) => failure === 'down');
}

/** Returns when the instance was ready with the change, or was stopped. */
function findUpdate(day: Timeline, outdated: Run, change: Change): number {
  const runs = day.runs.filter(({ instance, from }) => instance === outdated.instance && from >= outdated.from);
  const times = runs.map((run) => {
    if (containsChange(editsAt(run, run.from), change)) return run.readyAt;
    return run.endedBy === 'stop' ? run.to : Infinity;
  });
  return Math.min(...times);
}

/** Measures how long the second instance waited after the first was ready, which is the price of the proof. */
function measureWait(day: Timeline, { at }: Change, doneAt: number): Finding['measurement'] {
  const [first, second] = day.runs.filter((run) => at < run.from && run.from < doneAt && isTurn(day, run));
  if (!first || !second?.previous || day.deadline(at, doneAt - at) > doneAt) return undefined;
  const name = `wait after the first harmless restart, ${day.plan.coldMs > 0 ? 'with' : 'without'} cold starts`;
  return { name, ms: Math.max(0, second.previous.to - drainMs - first.readyAt) };
}
