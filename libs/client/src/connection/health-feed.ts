import type { AppliedReports } from './applied-reports';
import { parseHealthEvent } from '../change-health/health-window';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { TurnRoutes } from '../restarts/turn-routes';
import type { WindowReports } from '../change-health/window-reports';

/**
 * Passes the `health` events of the watch stream on to the reports. An event names the window, if any, in which the
 * cluster watches a published change. It also shows which newer report fields and requests the node accepts.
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

  /** The headers to send with the watch request. */
  get headers(): Readonly<Record<string, string>> {
    return { 'X-Config-Health': '1', ...(this.turns && { 'X-Config-Turns': '1' }) };
  }

  onStreamOpened(): void {
    this.#hasStreamSentHealth = false;
    this.applied.disableFailures();
  }

  onHealth(data: string): void {
    const event = parseHealthEvent(data);
    this.restarts.isAccepted = event.acceptsUnreadKeys === true;
    if (this.turns) this.turns.isAccepted = event.acceptsTurns === true;
    this.windows.offer(event.window ?? undefined);
    if (this.#hasStreamSentHealth) return;
    this.#hasStreamSentHealth = true;
    // The node of a new stream has not had the earlier reports.
    this.applied.enableFailures();
    if (this.restarts.hasUnreadKeys) this.applied.scheduleReport();
  }

  onHeartbeat(ageMs: number): void {
    if (this.#hasStreamSentHealth) return this.windows.confirm(ageMs);
    // The event precedes the first heartbeat, so this node is too old to send it.
    this.restarts.isAccepted = false;
    if (this.turns) this.turns.isAccepted = false;
    this.windows.offer(undefined);
  }
}
