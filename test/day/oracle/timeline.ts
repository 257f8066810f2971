// Indexes a history for the checks. It derives facts from the truth and the actions, and knows no rule of the product.
import type { History, Step } from '../history';
import type {
  Action,
  Announcement,
  ConfigKey,
  EditName,
  Edits,
  Effect,
  InstanceEvent,
  Plan,
  Publish,
  RolloutStatement,
  ServedRequest,
  Statements,
} from '../world';

/** Every time limit is this much longer after a leader change. */
const leaderChangeMs = 75_000;
/** A longer time without a request interrupts steady work. */
export const maxPauseMs = 3_000;
export const provingMs = 75_000;

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** One start of an instance's service. `to` is infinite if it outlasts the day. */
export interface Run extends Period {
  readonly instance: string;
  readonly readyAt: number;
  /** The values that it started with, and those that it applied later. */
  readonly loads: readonly { readonly at: number; readonly edits: Edits }[];
  readonly endedBy?: 'turn' | 'stop' | 'crash';
  /** When an action stopped the instance, during this run or before its next one, or else infinity. */
  readonly stoppedAt: number;
  /** The instance's previous and next run. */
  readonly previous?: Run | undefined;
  readonly next?: Run | undefined;
}

export interface InstancePeriod extends Period {
  readonly instance: string;
}

/** The time from the first of an instance's failed starts in a row until it was ready or was stopped. */
export interface FailedStart extends InstancePeriod {
  readonly firstRun: Run;
}

export interface Change {
  readonly index: number;
  readonly at: number;
  /** The start of its rollout, or else `at`. */
  readonly offeredAt: number;
  readonly edits: Edits;
  readonly added: Edits;
  readonly removed: Edits;
  readonly isStaged: boolean;
}

export interface Rollout extends Period {
  readonly publish: Publish;
  readonly statements: readonly (RolloutStatement & { readonly at: number })[];
  /** The last statement. */
  readonly result: RolloutStatement;
}

export type TimedStatements = Statements & { readonly at: number };

/** Returns the position of the first item at or after `at`. */
function bisect(items: readonly { readonly at: number }[], at: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (items[middle]!.at < at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Includes `from`, and excludes `to`. */
export const within = <Item extends { readonly at: number }>(
  items: readonly Item[],
  from: number,
  to: number,
): Item[] => items.slice(bisect(items, from), bisect(items, to));

const byTime = (a: { readonly at: number }, b: { readonly at: number }): number => a.at - b.at;

export const editsAt = (run: Run, at: number): Edits => run.loads.findLast((load) => load.at <= at)?.edits ?? [];
export const hasLoaded = (run: Run, edit: EditName): boolean => run.loads.some(({ edits }) => edits.includes(edit));

export const containsChange = (edits: Edits, { added, removed }: Pick<Change, 'added' | 'removed'>): boolean =>
  added.every((edit) => edits.includes(edit)) && !removed.some((edit) => edits.includes(edit));

export const areEqual = (a: Edits, b: Edits): boolean => a.length === b.length && a.every((edit) => b.includes(edit));

/** Returns when this run or a later one was ready, or when the instance was stopped. */
export function findEndOfStart(run: Run): number {
  const end = Math.min(run.readyAt, run.stoppedAt);
  return end < Infinity || !run.next ? end : findEndOfStart(run.next);
}

export class Timeline {
  readonly plan: Plan;
  readonly steps: readonly Step[];
  readonly endsAt: number;
  readonly statements: readonly TimedStatements[];
  readonly announcements: readonly Announcement[];
  readonly requests: readonly ServedRequest[];
  readonly failures: readonly ServedRequest[];
  readonly runs: readonly Run[];
  readonly changes: readonly Change[];
  /** The rollouts that a `publish` started. */
  readonly rollouts: readonly Rollout[];
  readonly failedStarts: readonly FailedStart[];
  /** The sicknesses that fail a probe. */
  readonly probeFaults: readonly InstancePeriod[];
  /** The periods of steady work in which no request failed, and no instance had failed its start or was failing a probe. */
  readonly goodPeriods: readonly Period[];
  private readonly publishes = new Map<EditName, Publish>();
  private readonly provenTimes = new Map<Change, number>();
  private readonly leaderChanges: readonly Step[];

  constructor({ plan, steps, observations }: History) {
    this.plan = plan;
    this.steps = steps;
    this.endsAt = observations.at(-1)?.at ?? 0;
    this.leaderChanges = this.stepsOf(['change-leader']);
    for (const { action } of steps) if (action.kind === 'publish') this.publishes.set(action.edit, action);
    this.statements = observations.flatMap(({ at, statements }) => (statements ? { ...statements, at } : []));
    this.announcements = observations.flatMap(({ announcements }) => announcements).sort(byTime);
    this.requests = observations.flatMap(({ truth }) => truth.requests).sort(byTime);
    this.failures = this.requests.filter(({ failure }) => failure !== undefined);
    this.runs = toRuns(observations.flatMap(({ truth }) => truth.instanceEvents));
    this.changes = toChanges({ plan, steps, observations });
    this.rollouts = steps.flatMap((step) => toRollout(step, this.statements) ?? []);
    this.failedStarts = toFailedStarts(this.runs);
    this.probeFaults = steps.flatMap((step) => toProbeFault(step, this.runs) ?? []);
    this.goodPeriods = toGoodPeriods(this.requests, [...this.failedStarts, ...this.probeFaults]);
  }

  effectOf(edit: EditName): Effect {
    return this.publishes.get(edit)?.effect ?? 'harmless';
  }

  keyOf(edit: EditName): ConfigKey | undefined {
    return this.publishes.get(edit)?.key;
  }

  badEditsIn(edits: Edits): Edits {
    return edits.filter((edit) => this.effectOf(edit) !== 'harmless');
  }

  publishedAt(at: number): Edits {
    return this.changes.findLast((change) => change.at <= at)?.edits ?? [];
  }

  stepsOf(kinds: readonly Action['kind'][], from = -Infinity, to = Infinity): readonly Step[] {
    return within(this.steps, from, to).filter(({ action }) => kinds.includes(action.kind));
  }

  runsAt(at: number): readonly Run[] {
    return this.runs.filter(({ from, to }) => from <= at && at < to);
  }

  /** Returns the latest run of each instance that no action has stopped. It may have ended. */
  wantedRunsAt(at: number): readonly Run[] {
    return this.runs.filter(
      ({ from, stoppedAt, next }) => from <= at && at < Math.min(stoppedAt, next?.from ?? Infinity),
    );
  }

  isWanted(instance: string, at: number): boolean {
    return this.wantedRunsAt(at).some((run) => run.instance === instance);
  }

  crashesWithin(from: number, to: number): readonly Run[] {
    return this.runs.filter((run) => run.endedBy === 'crash' && from <= run.to && run.to < to);
  }

  /** Returns the first time that a service ran with the change, or infinity. */
  firstUseOf(change: Pick<Change, 'offeredAt' | 'added' | 'removed'>): number {
    const loads = this.runs.filter(({ to }) => to > change.offeredAt).flatMap((run) => run.loads);
    const uses = loads.filter(({ at, edits }) => at >= change.offeredAt && containsChange(edits, change));
    return Math.min(...uses.map(({ at }) => at));
  }

  /** Returns when the instance was next ready after this run had ended, or was stopped for good, or else infinity. */
  returnOf(run: Run): number {
    const later = this.runs.filter(({ instance, from }) => instance === run.instance && from > run.from);
    const last = later.at(-1) ?? run;
    return Math.min(last.stoppedAt, ...later.map(({ readyAt }) => readyAt));
  }

  /** Returns the end of a time limit that begins at `from`, with the extension for each leader change. */
  deadline(from: number, limitMs: number): number {
    let end = from + limitMs;
    for (const { at } of this.leaderChanges) if (at > from - leaderChangeMs && at <= end) end += leaderChangeMs;
    return end;
  }

  /** Whether the cluster may still be recovering from a leader change. */
  isAfterLeaderChange(at: number): boolean {
    return this.deadline(at, 0) > at;
  }

  /** Whether a bad value, an incident or a sick instance failed a request, or kept an instance down. Cold starts do not count. */
  hasTrouble(from: number, to: number): boolean {
    const hasFailure = within(this.failures, from, to).some(
      ({ failure }) => failure === 'value' || failure === 'incident' || failure === 'sick',
    );
    return hasFailure || [...this.failedStarts, ...this.probeFaults].some((down) => down.from < to && from <= down.to);
  }

  /** Returns the latest time since which the app has done this much good work until `at`. */
  findStartOfGoodWork(at: number, durationMs: number): number {
    let remainingMs = durationMs;
    for (const { from, to } of this.goodPeriods.filter((period) => period.from < at).toReversed()) {
      const end = Math.min(to, at);
      if (end - from >= remainingMs) return end - remainingMs;
      remainingMs -= end - from;
    }
    return -Infinity;
  }

  /** Returns when the change had done 75 s of steady work while the whole app was well, or infinity. */
  provenAt(change: Change): number {
    if (!this.provenTimes.has(change)) this.provenTimes.set(change, this.findProof(change));
    return this.provenTimes.get(change)!;
  }

  private isUnpublished(edit: EditName, at: number): boolean {
    return !this.changes.some((change) => change.at <= at && change.added.includes(edit));
  }

  private findProof(change: Change): number {
    // A service that never loaded a change runs its values only by chance, as after the undo of a pending one.
    const usedAt = this.firstUseOf(change);
    const keys = [...change.added, ...change.removed].map((edit) => this.keyOf(edit));
    const hidesChange = (edit: EditName, at: number): boolean =>
      keys.includes(this.keyOf(edit)) && !change.edits.includes(edit) && this.isUnpublished(edit, at);
    for (const { from, to } of this.goodPeriods) {
      let [provenAt, lastAt] = [Infinity, -Infinity];
      for (const { at, edits } of within(this.requests, Math.max(from, usedAt), to)) {
        // The alarm of a bad published value lasts until its staged fix is published.
        if (!containsChange(edits, change) || this.badEditsIn(this.publishedAt(at)).length > 0) continue;
        // A candidate replaces the whole value of its config, so its work says nothing about the published one.
        if (edits.some((edit) => hidesChange(edit, at))) continue;
        if (at - lastAt > maxPauseMs) provenAt = this.deadline(at, provingMs);
        if (at >= provenAt) return at;
        lastAt = at;
      }
    }
    return Infinity;
  }
}

function toRuns(events: readonly InstanceEvent[]): readonly Run[] {
  type OpenRun = { -readonly [Field in keyof Run]: Run[Field] };
  const runs: OpenRun[] = [];
  const latest = new Map<string, OpenRun>();
  for (const event of events) {
    const { at, instance } = event;
    const run = latest.get(instance);
    if (event.kind === 'started') {
      const loads = [{ at, edits: event.edits }];
      const started = {
        instance,
        from: at,
        readyAt: Infinity,
        to: Infinity,
        stoppedAt: Infinity,
        loads,
        previous: run,
      };
      if (run) run.next = started;
      runs.push(started);
      latest.set(instance, started);
    } else if (event.kind === 'stopped') {
      if (run) run.stoppedAt = Math.min(run.stoppedAt, at);
    } else if (!run) throw new Error(`The world reported "${event.kind}" for ${instance}, which never started.`);
    else if (event.kind === 'ready') run.readyAt = at;
    else if (event.kind === 'applied') run.loads = [...run.loads, { at, edits: event.edits }];
    else if (run.to === Infinity) Object.assign(run, { to: at, endedBy: event.cause });
  }
  // An agent can start its service between the action and the signal.
  for (const run of runs) if (run.endedBy === 'stop') run.stoppedAt = Math.min(run.stoppedAt, run.to);
  return runs;
}

function toFailedStarts(runs: readonly Run[]): readonly FailedStart[] {
  const failures: FailedStart[] = [];
  for (const run of runs.filter(({ endedBy }) => endedBy === 'crash')) {
    const isRepeated = failures.some(({ instance, to }) => instance === run.instance && run.to <= to);
    if (!isRepeated) failures.push({ instance: run.instance, from: run.to, to: findEndOfStart(run), firstRun: run });
  }
  return failures;
}

function toProbeFault({ at, action }: Step, runs: readonly Run[]): InstancePeriod | undefined {
  if (action.kind !== 'sicken' || !action.failedProbe) return undefined;
  const removedAt = runs.findLast(({ instance }) => instance === action.instance)?.stoppedAt ?? Infinity;
  return { instance: action.instance, from: at, to: Math.min(at + action.durationMs, removedAt) };
}

function toChanges({ steps, observations }: History): readonly Change[] {
  const publications = observations.flatMap(({ truth }) => truth.publications);
  return publications.map(({ index, at, edits, rollout }, position) => {
    const before = publications[position - 1]?.edits ?? [];
    const start = steps.find(({ outcome }) => rollout !== undefined && outcome.rollout === rollout);
    return {
      index,
      at,
      offeredAt: start?.at ?? at,
      edits,
      added: edits.filter((edit) => !before.includes(edit)),
      removed: before.filter((edit) => !edits.includes(edit)),
      isStaged: rollout !== undefined,
    };
  });
}

function toRollout({ at: from, action, outcome }: Step, all: readonly TimedStatements[]): Rollout | undefined {
  if (action.kind !== 'publish' || outcome.rollout === undefined) return undefined;
  const statements: Rollout['statements'][number][] = [];
  for (const { at, rollouts } of within(all, from, Infinity)) {
    const statement = rollouts.find(({ id }) => id === outcome.rollout);
    if (statement) statements.push({ ...statement, at });
    if (statement?.exitCode !== undefined && (statement.state === 'finished' || statement.recovery?.final)) break;
  }
  const result = statements.at(-1);
  const end = statements.find(({ state }) => state === 'finished' || state === 'halted');
  return result && { publish: action, from, to: end?.at ?? Infinity, statements, result };
}

function toGoodPeriods(requests: readonly ServedRequest[], downtimes: readonly Period[]): readonly Period[] {
  const periods: Period[] = [];
  let current: { from: number; to: number } | undefined;
  for (const { at, failure } of requests) {
    if (failure || downtimes.some(({ from, to }) => from <= at && at <= to)) current = undefined;
    else if (current && at - current.to <= maxPauseMs) current.to = at;
    else {
      current = { from: at, to: at };
      periods.push(current);
    }
  }
  return periods;
}
