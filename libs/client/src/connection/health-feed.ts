import type { AppliedReports } from './applied-reports';
import { parseHealthEvent } from '../change-health/health-window';
import type { WindowReports } from '../change-health/window-reports';

/**
 * Handles the `health` events of the watch stream. An event may offer a window, which asks this instance to report its
 * work for a while after a published change. A node sends one before the first heartbeat of each stream.
 */
export class HealthFeed {
  #hasStreamSentHealth = false;

  constructor(
    private readonly windows: WindowReports,
    private readonly applied: AppliedReports,
    /** Whether this client asks for turns to restart its service, as `cg agent` does. */
    private readonly takesTurns: boolean,
  ) {}

  /** The headers of the watch request, which ask for `health` events and announce that this client takes turns. */
  get headers(): Readonly<Record<string, string>> {
    return { 'X-Config-Health': '1', ...(this.takesTurns && { 'X-Config-Turns': '1' }) };
  }

  onStreamOpened(): void {
    this.#hasStreamSentHealth = false;
  }

  onHealth(data: string): void {
    this.windows.offer(parseHealthEvent(data).window ?? undefined);
    if (!this.#hasStreamSentHealth) this.applied.onNewStream();
    this.#hasStreamSentHealth = true;
  }

  /** Handles a heartbeat, which shows that the stream was up to date `ageMs` ago. So was its last offer of a window. */
  onHeartbeat(ageMs: number): void {
    this.windows.confirm(ageMs);
  }
}
