import type { AppliedReports } from './applied-reports';
import { parseHealthEvent } from '../change-health/health-window';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { TurnRoutes } from '../restarts/turn-routes';
import type { WindowReports } from '../change-health/window-reports';

/** Passes the `health` events of the current stream on to the reports. */
export class HealthFeed {
  #hasStreamStated = false;

  constructor(
    private readonly windows: WindowReports,
    private readonly applied: AppliedReports,
    private readonly restarts: PendingRestarts,
    /** Undefined if this client takes no turns. */
    private readonly turns: TurnRoutes | undefined,
  ) {}

  /** The headers to send with the watch request. */
  get headers(): Readonly<Record<string, string>> {
    return { 'X-Config-Health': '1', ...(this.turns && { 'X-Config-Turns': '1' }) };
  }

  onStreamOpened(): void {
    this.#hasStreamStated = false;
    this.applied.disableFailures();
  }

  onHealth(data: string): void {
    const event = parseHealthEvent(data);
    this.restarts.isAccepted = event.acceptsUnreadKeys === true;
    if (this.turns) this.turns.isAccepted = event.acceptsTurns === true;
    this.windows.offer(event.window ?? undefined);
    if (this.#hasStreamStated) return;
    this.#hasStreamStated = true;
    this.applied.enableFailures();
    if (this.restarts.hasUnreadKeys) this.applied.scheduleReport();
  }

  onHeartbeat(ageMs: number): void {
    // A node that watches changes states the window before its first heartbeat.
    if (this.#hasStreamStated) return this.windows.confirm(ageMs);
    this.restarts.isAccepted = false;
    if (this.turns) this.turns.isAccepted = false;
    this.windows.offer(undefined);
  }
}
