import type { SignalSource, SignalTotals } from '../../../../libs/client/src/signals/signal-source';
import type { VirtualProcess } from '../system/scheduler';

const responseMs = 20;

/** Has the totals that an SDK measures in a server whose health probes pass. */
export class RequestCounter implements SignalSource {
  goodCount = 0;
  badCount = 0;
  #listeningSinceMs: number | undefined;

  constructor(private readonly process: VirtualProcess) {}

  listen(): void {
    this.#listeningSinceMs = this.process.uptimeMs;
  }

  count(hasFailed: boolean): void {
    if (hasFailed) this.badCount += 1;
    else this.goodCount += 1;
  }

  read(): SignalTotals {
    const { goodCount, badCount } = this;
    const { uptimeMs } = this.process;
    const stalls = { all: uptimeMs / 1_000, bad: 0 };
    if (this.#listeningSinceMs === undefined) return { stalls };
    return {
      responses: { all: goodCount + badCount, bad: badCount },
      refusals: { all: goodCount, bad: 0 },
      latency: { all: goodCount, totalMs: goodCount * responseMs },
      probes: { all: (uptimeMs - this.#listeningSinceMs) / 1_000, bad: 0 },
      stalls,
    };
  }
}
