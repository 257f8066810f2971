import type { AppliedReports } from './applied-reports';
import { parseHealthEvent } from '../change-health/health-window';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { TurnRoutes } from '../restarts/turn-routes';
import type { WindowReports } from '../change-health/window-reports';

/**
 * Handles the `health` events of the watch stream. An event has two purposes:
 *
 * - It may offer a window, which asks this instance to report its work for a while after a published change.
 * - It shows what the node accepts in the reports of applied values, because older nodes reject an unknown field. The
 *   client sends `failures` (configs that it could not apply) only after an event, and `unreadKeys` (configs that wait
 *   for a restart) only if the event allows them. It also shows whether the node gives turns.
 */
export class HealthFeed {
  #hasStreamSentHealth = false;

  constructor(
    private readonly windows: WindowReports,
    private readonly applied: AppliedReports,
    private readonly restarts: PendingRestarts,
    /** Undefined unless this client asks for turns to restart its service, as `cg agent` does. */
    private readonly turns: TurnRoutes | undefined,
  ) {}

  /** The headers of the watch request, which ask for `health` events and announce that this client takes turns. */
  get headers(): Readonly<Record<string, string>> {
    return { 'X-Config-Health': '1', ...(this.turns && { 'X-Config-Turns': '1' }) };
  }

  onStreamOpened(): void {
    this.#hasStreamSentHealth = false;
    // The new stream may be on an older node, so reports omit `failures` until its first `health` event.
    this.applied.disableFailures();
  }

  onHealth(data: string): void {
    const event = parseHealthEvent(data);
    this.restarts.isAccepted = event.acceptsUnreadKeys === true;
    if (this.turns) this.turns.isAccepted = event.acceptsTurns === true;
    this.windows.offer(event.window ?? undefined);
    if (this.#hasStreamSentHealth) return;
    this.#hasStreamSentHealth = true;
    // This is the stream's first event. Its node may have missed the earlier reports, so any `failures` and
    // `unreadKeys` are sent again.
    this.applied.enableFailures();
    if (this.restarts.hasUnreadKeys) this.applied.scheduleReport();
  }

  /** Handles a heartbeat, which shows that the stream was up to date `ageMs` ago. So was its last offer of a window. */
  onHeartbeat(ageMs: number): void {
    if (this.#hasStreamSentHealth) return this.windows.confirm(ageMs);
    // A node sends `health` before its first heartbeat. This one has not, so it is too old for all of these features.
    this.restarts.isAccepted = false;
    if (this.turns) this.turns.isAccepted = false;
    this.windows.offer(undefined);
  }
}
