// Starts the agent's service again after a failed start, which is an exit before the first good probe. The agent holds
// the service down in between. It does not exit, because a kubelet would delay its own restart by up to five minutes,
// however soon the values are corrected.
import { Backoff } from '@config-guardian/values';
import type { AgentLog } from './agent-log';
import { formatSeconds } from './delays';
import type { Service } from './service';
import { Wakeup } from './wakeup';

const [minBackoffMs, maxBackoffMs] = [1_000, 60_000];

export class StartRetries {
  readonly #wakeup = new Wakeup();
  readonly #backoff = new Backoff(minBackoffMs, maxBackoffMs);

  constructor(
    private readonly service: Pick<Service, 'isHeldDown' | 'hasNewValues' | 'stopLeftovers'>,
    private readonly start: () => Promise<void>,
    private readonly log: Pick<AgentLog, 'info'>,
  ) {}

  /** Call this after a failed start, and after each write of the values. */
  notify(): void {
    this.#wakeup.notify();
  }

  onGoodProbe(): void {
    this.#backoff.reset();
  }

  /** Rejects if a start throws. */
  async run(signal: AbortSignal): Promise<void> {
    signal.addEventListener('abort', () => this.#wakeup.notify());
    while (!signal.aborted) {
      if (this.service.isHeldDown) await this.#retry(signal);
      else await this.#wakeup.wait();
    }
  }

  async #retry(signal: AbortSignal): Promise<void> {
    const hasStopped = await this.service.stopLeftovers();
    await this.#waitForNewValues(this.#backoff.next(), signal);
    if (hasStopped && !signal.aborted) await this.start();
  }

  async #waitForNewValues(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const dueAt = performance.now() + timeoutMs;
    if (!this.service.hasNewValues())
      this.log.info(`The start has failed. Retrying in ${formatSeconds(timeoutMs)}, or when the values change.`);
    while (!signal.aborted && performance.now() < dueAt) {
      if (this.service.hasNewValues()) return this.#backoff.reset();
      await this.#wakeup.wait(Math.ceil(dueAt - performance.now()));
    }
  }
}
