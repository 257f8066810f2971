/**
 * The period after published changes in which the cluster asks this instance to report the counts of its work, such as
 * failed responses. Ages are measured when the node sends the event.
 */
export interface HealthWindow {
  readonly id: number;
  /** The time since the window opened. */
  readonly ageMs: number;
  /**
   * The newest change in the window, with its log index. If a restart has opened the window, this can be a placeholder
   * that is dated just before the restart.
   */
  readonly change: { readonly index: number; readonly ageMs: number };
  /** The changed configs that this client watches. */
  readonly keys: readonly string[];
  /** The interval between reports. */
  readonly reportMs: number;
  /**
   * The lengths of the periods in which work is counted:
   * - `warmUpMs`: the start of the process, which is left out.
   * - `beforeMs`: the time before the window, with which its work is compared.
   * - `recentMs`: the time just before the newest change.
   */
  readonly counters: { readonly warmUpMs: number; readonly beforeMs: number; readonly recentMs: number };
}

export interface HealthEvent {
  /** Null if there is nothing to report. */
  readonly window: HealthWindow | null;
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
