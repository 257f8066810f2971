import type { AppliedReports } from './applied-reports';
import { parseWindow } from '../change-health/health-window';
import type { WindowReports } from '../change-health/window-reports';

/** Passes the `health` events of the current stream on to the reports. */
export class HealthFeed {
  #hasStreamStated = false;

  constructor(
    private readonly windows: WindowReports,
    private readonly applied: AppliedReports,
  ) {}

  onStreamOpened(): void {
    this.#hasStreamStated = false;
    this.applied.disableFailures();
  }

  onHealth(data: string): void {
    this.windows.offer(parseWindow(data));
    if (!this.#hasStreamStated) this.applied.enableFailures();
    this.#hasStreamStated = true;
  }

  onHeartbeat(ageMs: number): void {
    // A node that watches changes states the window before its first heartbeat.
    if (this.#hasStreamStated) this.windows.confirm(ageMs);
    else this.windows.offer(undefined);
  }
}
