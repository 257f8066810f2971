/**
 * The period after published changes in which the cluster asks for this instance's counts. Ages are measured when the
 * node sends the event.
 */
export interface HealthWindow {
  readonly id: number;
  /** The time since the window opened. */
  readonly ageMs: number;
  /** Normally the newest change in the window. */
  readonly change: { readonly index: number; readonly ageMs: number };
  /** The changed configs that this client watches. */
  readonly keys: readonly string[];
  /** The interval between reports. */
  readonly reportMs: number;
  /** The lengths of the warm-up and of the periods `before` and `recent`, which `WindowCounters` describes. */
  readonly counters: { readonly warmUpMs: number; readonly beforeMs: number; readonly recentMs: number };
}

export interface HealthEvent {
  /** Null if there is nothing to report. */
  readonly window: HealthWindow | null;
  /** Whether reports may list the configs that wait for a restart. */
  readonly acceptsUnreadKeys?: boolean;
  /** Whether an agent can ask for its turn to restart. */
  readonly acceptsTurns?: boolean;
}

/** Parses the data of a `health` event, and throws if it is invalid. */
export function parseHealthEvent(text: string): HealthEvent {
  const event = JSON.parse(text) as HealthEvent;
  if (event.window === null) return event;
  const { id, ageMs, change, keys, reportMs, counters } = event.window;
  const numbers = [id, ageMs, change.index, change.ageMs, counters.warmUpMs, counters.beforeMs, counters.recentMs];
  const isValid = numbers.every(Number.isFinite) && reportMs > 0 && Array.isArray(keys);
  if (!isValid) throw new SyntaxError('not a health window');
  return event;
}
