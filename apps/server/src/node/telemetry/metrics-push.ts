import { Inject, Injectable, type OnApplicationBootstrap, type OnApplicationShutdown } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { Circuit } from '../../common/resilience/circuit';
import { Circuits } from '../../common/resilience/circuits';
import { Metrics } from './metrics';
import { otlpCircuit } from './otlp-circuit';
import { otlpMetrics } from './otlp-metrics';
import { metricsTarget, type OtlpTarget } from '../../common/settings/otlp-target';
import { resourceOf } from './resource';

const exportTimeoutMs = 5_000;
const finalExportTimeoutMs = 1_000;

/**
 * Pushes the series of /metrics over OTLP, if configured. Values are cumulative, so a failed export loses no counts.
 */
@Injectable()
export class MetricsPush implements OnApplicationBootstrap, OnApplicationShutdown {
  readonly #startedMs = Date.now();
  #timer: NodeJS.Timeout | undefined;
  // oxlint-disable-next-line no-unused-private-class-members -- `??=` reads it to prevent concurrent exports.
  #sending: Promise<void> | undefined;
  #isFailing = false;

  constructor(
    private readonly metrics: Metrics,
    private readonly circuits: Circuits,
    private readonly logger: PinoLogger,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  onApplicationBootstrap(): void {
    const target = metricsTarget(this.settings);
    if (!target) return;
    const circuit = otlpCircuit(this.circuits, 'metrics', exportTimeoutMs);
    this.#timer = setInterval(() => {
      // At most one export at a time, even if the receiver hangs.
      this.#sending ??= this.#send(target, circuit, exportTimeoutMs).finally(() => (this.#sending = undefined));
    }, this.settings.metricExportIntervalMs).unref();
    this.#sendFinal = () => this.#send(target, circuit, finalExportTimeoutMs);
  }

  async onApplicationShutdown(): Promise<void> {
    clearInterval(this.#timer);
    await this.#sendFinal();
  }

  #sendFinal: () => Promise<void> = () => Promise.resolve();

  async #send(target: OtlpTarget, circuit: Circuit, timeoutMs: number): Promise<void> {
    const { settings } = this;
    const times = { startedMs: this.#startedMs, nowMs: Date.now() };
    try {
      await circuit.run(async () => {
        const body = JSON.stringify(await otlpMetrics(this.metrics.registry, resourceOf(settings), times));
        const headers = { ...target.headers, 'Content-Type': 'application/json' };
        const signal = AbortSignal.timeout(timeoutMs);
        const response = await fetch(target.url, { method: 'POST', headers, body, signal, redirect: 'error' });
        // Discard the response body.
        await response.body?.cancel();
        if (!response.ok) throw new Error(`status ${response.status}`);
      });
      this.#logAvailability(undefined);
    } catch (error) {
      this.#logAvailability(error instanceof Error ? error.message : 'unknown');
    }
  }

  #logAvailability(failure: string | undefined): void {
    const isFailing = failure !== undefined;
    if (isFailing && !this.#isFailing) this.logger.warn(`failed to export metrics over OTLP: ${failure}`);
    if (!isFailing && this.#isFailing) this.logger.info('OTLP metrics export has recovered');
    this.#isFailing = isFailing;
  }
}
