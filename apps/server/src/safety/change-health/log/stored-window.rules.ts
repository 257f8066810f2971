// Converts between the rule's windows and their rows. A service may name an outcome after a config value, so those
// names are stored only while a window is open.
import type { StateView } from '../../../storage/consensus/state/state';
import { type Count, outcomePrefix } from '../../instances/counters.rules';
import { carryOverLastGood } from '../rule/last-good.rules';
import { carryOverBaselines } from '../rule/baseline.rules';
import { describeFailure, withoutOutcomeName } from '../rule/messages.rules';
import { type Failure, type HealthWindow, isBlamed, type Transition } from '../rule/window.rules';
import type { HealthWindowEntity } from './health.entity';
import { healthWindows } from './health.table';
import type { RecordWindow } from './record-window.command';

/** A failure as webhooks receive it. */
export interface AnnouncedFailure {
  readonly app: string;
  readonly signal: string;
  readonly suspects: readonly number[];
  /** Only if there are no suspects: the changes of the ten minutes before the failure. */
  readonly lessLikely?: readonly number[] | undefined;
  readonly before?: Count | undefined;
  readonly after: Count;
  readonly message: string;
}

const parsedWindows = new WeakMap<HealthWindowEntity, HealthWindow>();

export function windowOf(row: HealthWindowEntity): HealthWindow {
  const window = parsedWindows.get(row) ?? (JSON.parse(row.summary) as HealthWindow);
  parsedWindows.set(row, window);
  return window;
}

export const openRowsOf = (state: StateView): readonly HealthWindowEntity[] => [
  ...state.of(healthWindows).list('byState', ['open']),
];

/** Takes the windows that one step wrote, oldest first. Returns undefined if there are none. */
export function toPayload(
  writes: readonly HealthWindow[],
  transitions: readonly Transition[],
): Pick<RecordWindow, 'latest' | 'closed' | 'events'> | undefined {
  const latest = writes.at(-1);
  if (!latest) return undefined;
  const closed = writes.filter(({ closedAt }) => closedAt !== null).map(withoutOutcomeNames)[0];
  return {
    latest:
      closed?.id === latest.id
        ? { state: 'closed', summary: JSON.stringify(withoutVerdicts(closed)) }
        : { state: 'open', summary: JSON.stringify(latest) },
    closed: closed ? { windowId: closed.id, summary: JSON.stringify(withoutInherited(closed)) } : null,
    events: transitions.map((transition) => ({ type: transition.kind, summary: JSON.stringify(announce(transition)) })),
  };
}

/** The history has the verdicts, so the state keeps only what the next window needs. */
const withoutVerdicts = (closed: HealthWindow): HealthWindow => ({
  ...closed,
  keys: [],
  apps: carryOverBaselines(closed, closed.observedUntil),
  gaps: [],
  restarts: undefined,
  lastGood: carryOverLastGood(closed),
});

const withoutInherited = (closed: HealthWindow): HealthWindow => ({
  ...closed,
  restartMarks: undefined,
  lastGood: undefined,
});

const withoutOutcomeNames = (window: HealthWindow): HealthWindow => ({
  ...window,
  apps: window.apps.map((app) => ({
    ...app,
    before: app.before && omitOutcomes(app.before),
    earlierShares: app.earlierShares && omitOutcomes(app.earlierShares),
    earlierRates: app.earlierRates && omitOutcomes(app.earlierRates),
    failures: app.failures.map(withoutOutcomeName),
  })),
});

/** The owner of shared configs sees neither the names of a consumer's outcomes, nor those of its other configs. */
export function toOwnerWindow(window: HealthWindow, sharedKeys: readonly string[]): HealthWindow {
  const hideKey = (failure: Failure): Failure =>
    failure.key === undefined || sharedKeys.includes(failure.key) ? failure : { ...failure, key: 'another config' };
  const { apps } = withoutOutcomeNames(window);
  return { ...window, apps: apps.map((app) => ({ ...app, failures: app.failures.map(hideKey) })) };
}

const omitOutcomes = <Value>(bySignal: Readonly<Record<string, Value>>): Record<string, Value> =>
  Object.fromEntries(Object.entries(bySignal).filter(([signal]) => !signal.startsWith(outcomePrefix)));

function announce({ app, failure }: Transition): AnnouncedFailure {
  const unnamed = withoutOutcomeName(failure);
  const { signal, suspects, before, after } = unnamed;
  const lessLikely = isBlamed(failure) ? undefined : failure.lessLikely;
  return { app, signal, suspects, lessLikely, before, after, message: describeFailure(app, unnamed, suspects[0]) };
}
