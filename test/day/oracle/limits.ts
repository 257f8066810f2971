// Invariant A: no turn exceeds the limit, except for a proven recovery and the spare turn.
// Invariant B: between good published values, turns give values that break the start to one ready instance, and to one
// more for each spare turn.
// Invariant C: no turn takes the last ready instance, unless the limit allows it.
import type { Edits, Plan } from '../world';
import { Availability, reportMs, type Turn } from './availability';
import type { Finding } from './finding';
import { listFailedInstances, wasFailingRequests } from './outages';
import { editsAt, hasLoaded, type Period, type Timeline, within } from './timeline';

/** A time in which these edits, which break the start, were published or were a rollout's candidate. */
interface Episode extends Period {
  readonly edits: Edits;
  readonly isStaged?: true;
}

export function checkLimits(day: Timeline): readonly Finding[] {
  const availability = new Availability(day);
  return [
    ...availability.turns.flatMap((turn) => checkTurn(day, availability, turn)),
    ...listEpisodes(day).flatMap((episode) => checkEpisode(day, availability, episode) ?? []),
  ];
}

export function toLimit(maxUnavailable: Plan['maxUnavailable'], instanceCount: number): number {
  const number = Number.parseInt(maxUnavailable, 10);
  return maxUnavailable.endsWith('%') ? Math.max(1, Math.floor((instanceCount * number) / 100)) : number;
}

function checkTurn(day: Timeline, availability: Availability, turn: Turn): readonly Finding[] {
  const { instance, from: at } = turn;
  const unavailable = availability.listUnavailable(turn);
  const count = availability.countInstances(turn);
  const recoveryLimit = isProvenRecovery(day, turn) ? toLimit('50%', count) : 0;
  const limit = Math.max(toLimit(day.plan.maxUnavailable, count), recoveryLimit);
  const fits = unavailable.length < limit;
  const violation = `${instance} got a turn without ${unavailable.join(', ')}, at a limit of ${limit} in ${count}`;
  const isAllowed = fits || isSpare(day, availability, turn);
  const check = 'A no turn exceeds the limit';
  const missedHolder = !fits && unavailable.filter((name) => !seemsReplaced(day, name, at)).length < limit;
  if (missedHolder && !isAllowed) return [{ check, at, exemption: replacedHolder }];
  const isUnready = (name: string): boolean =>
    day.probeFaults.some((it) => it.instance === name && it.from <= at && at < it.to);
  if (!isAllowed && day.isAfterLeaderChange(at) && unavailable.every(isUnready))
    return [{ check, at, exemption: 'an unready instance may still be reconnecting' }];
  const forLimit: Finding = { check, at, violation: isAllowed ? undefined : violation };
  if (unavailable.length === 0) return [forLimit];
  const takesLast = unavailable.length === count - 1 && !fits;
  const forLast = { check: 'C no turn takes the last ready instance', at } as const;
  if (takesLast && missedHolder) return [forLimit, { ...forLast, exemption: replacedHolder }];
  return [forLimit, { ...forLast, violation: takesLast ? violation : undefined }];
}

const replacedHolder = 'another start looks like the replacement of a holder';
/** A starter's turn does not outlast an absence of this length. */
const maxHolderAbsenceMs = 180_000;

/** Whether another instance has started without a turn, and become ready, since this starter exited in its turn. */
function seemsReplaced(day: Timeline, instance: string, at: number): boolean {
  const exit = day.runs.findLast((run) => run.instance === instance && run.to <= at);
  if (day.plan.setup !== 'starter' || exit?.endedBy !== 'turn') return false;
  return day.runs
    .filter(({ previous, from }) => previous?.endedBy !== 'turn' || from - previous.to > maxHolderAbsenceMs)
    .some(({ from, readyAt }) => from >= exit.to - reportMs && readyAt <= at + reportMs);
}

/** Whether the turn brings an undo, a restore, the end of a candidate or a fix, with which a service has been ready. */
function isProvenRecovery(day: Timeline, { run, from: at }: Turn): boolean {
  const mayBeFix = wasFailingRequests(day, at);
  const steps = day.stepsOf(mayBeFix ? ['undo', 'restore', 'publish'] : ['undo', 'restore'], run.from, at);
  // A halt is seen only at the next observation.
  const halts = day.rollouts
    .filter(({ result, publish }) => result.state === 'halted' && hasLoaded(run, publish.edit))
    .map(({ to }) => to - reportMs);
  // A new instance starts without the candidate of a rollout that has not picked it yet.
  const fixes = day.rollouts.filter(({ from, to }) => mayBeFix && from <= at && at < to).map(({ from }) => from);
  const since = Math.min(...steps.map((step) => step.at), ...halts, ...fixes);
  return day.runs.some(({ from, readyAt }) => since <= from && readyAt <= at);
}

/** Any candidate may be the fix of a failed start, and any change may be the fix of failing requests. */
function isSpare(day: Timeline, availability: Availability, turn: Turn): boolean {
  const at = turn.from;
  const unavailable = availability.listUnavailable(turn);
  const failed = day.failedStarts.filter(({ from, to }) => from <= at && at < to).map(({ instance }) => instance);
  // The end of a rollout is seen only at the next observation.
  const hasCandidate = day.rollouts.some(
    ({ from, to, publish }) =>
      from <= at && (at + reportMs < to || (at < to && turn.run.next && hasLoaded(turn.run.next, publish.edit))),
  );
  // A stop outlasts the removal of its holder, and the holder's return with a candidate.
  if (unavailable.length === 0) return hasCandidate || wasFailingRequests(day, at);
  if (unavailable.length > 1) return false;
  // A sick holder fails its turn without an exit.
  const timedOut = within(day.statements, at - reportMs, at + reportMs).flatMap((statements) => [
    statements.restarts?.stop?.instance,
    ...listFailedInstances(statements),
  ]);
  return (hasCandidate && [...failed, ...timedOut].includes(unavailable[0])) || wasFailingRequests(day, at);
}

function listEpisodes(day: Timeline): readonly Episode[] {
  const breaksStart = (edit: string): boolean => day.effectOf(edit) === 'breaks-start';
  const published: Episode[] = [];
  for (const { at, edits: allEdits } of day.changes) {
    const edits = allEdits.filter(breaksStart);
    const open = published.at(-1)?.to === Infinity ? published.pop() : undefined;
    if (edits.length > 0)
      published.push({ from: open?.from ?? at, to: Infinity, edits: [...new Set([...(open?.edits ?? []), ...edits])] });
    else if (open) published.push({ ...open, to: at });
  }
  const staged = day.rollouts.filter(({ publish }) => breaksStart(publish.edit));
  return [
    ...published,
    ...staged.map(({ from, to, publish }) => ({ from, to, edits: [publish.edit], isStaged: true as const })),
  ];
}

function checkEpisode(
  day: Timeline,
  availability: Availability,
  { from, to, edits, isStaged }: Episode,
): Finding | undefined {
  const [check, at] = ['B bad values reach one ready instance', from] as const;
  const reached = availability.turns.filter(({ run: { next } }) => {
    // A start that an action has ended showed nothing about its values.
    if (next?.endedBy === 'stop') return false;
    if (!next || next.from < from || next.from > to + reportMs) return false;
    return editsAt(next, next.from).some((edit) => edits.includes(edit));
  });
  if (reached.length === 0) return undefined;
  const counted = reached
    .filter((turn) => turn === reached.find(({ instance }) => instance === turn.instance))
    .filter((turn, position) => position === 0 || isStaged || !isSpare(day, availability, turn));
  if (counted.length === 1) return { check, at };
  if (counted.every(({ run }) => run.to <= from + reportMs))
    return { check, at, exemption: 'several instances were already restarting' };
  if (counted.length === 2 && seemsReplaced(day, counted[0]!.instance, counted[1]!.from))
    return { check, at, exemption: replacedHolder };
  const names = counted.map(({ instance }) => instance).join(', ');
  return { check, at: counted[1]!.from, violation: `turns gave ${edits.join(', ')} to ${names}` };
}
