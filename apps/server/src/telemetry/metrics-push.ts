import { Inject, Injectable } from '@nestjs/common';
import type { OnApplicationBootstrap, OnApplicationShutdown } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import type { Circuit } from '../common/resilience/circuit';
import { Circuits } from '../common/resilience/circuits';
import { Metrics } from './metrics';
import { otlpCircuit } from './otlp-circuit';
import { otlpMetrics } from './otlp-metrics';
import type { OtlpTarget } from '../common/settings/otlp-target';
import { metricsTarget } from '../common/settings/otlp-target';
import { resourceOf } from './resource';

const patienceMs = 5_000;
const lastPatienceMs = 1_000;

/**
 * Pushes the series of /metrics over OTLP, if configured. Values are cumulative, so a failed export loses no counts.
 */
@Injectable()
export class MetricsPush implements OnApplicationBootstrap, OnApplicationShutdown {
  readonly #startedMs = Date.now();
  #timer: NodeJS.Timeout | undefined;
  #sending: Promise<void> | undefined;
  #isAway = false;

  constructor(
    private readonly metrics: Metrics,
    private readonly circuits: Circuits,
    private readonly logger: PinoLogger,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  onApplicationBootstrap(): void {
    const target = metricsTarget(this.environment);
    if (!target) return;
    const circuit = otlpCircuit(this.circuits, 'metrics', patienceMs);
    this.#timer = setInterval(() => {
      // At most one export at a time, even if the receiver hangs.
      this.#sending ??= this.#send(target, circuit, patienceMs).finally(() => (this.#sending = undefined));
    }, this.environment.metricExportIntervalMs).unref();
    this.#last = () => this.#send(target, circuit, lastPatienceMs);
  }

  async onApplicationShutdown(): Promise<void> {
    clearInterval(this.#timer);
    await this.#last();
  }

  #last: () => Promise<void> = () => Promise.resolve();

  async #send(target: OtlpTarget, circuit: Circuit, withinMs: number): Promise<void> {
    const { environment } = this;
    const times = { startedMs: this.#startedMs, nowMs: Date.now() };
    try {
      await circuit.run(async () => {
        const body = JSON.stringify(await otlpMetrics(this.metrics.registry, resourceOf(environment), times));
        const headers = { ...target.headers, 'Content-Type': 'application/json' };
        const signal = AbortSignal.timeout(withinMs);
        const answer = await fetch(target.url, { method: 'POST', headers, body, signal, redirect: 'error' });
        // Discard the response body.
        await answer.body?.cancel();
        if (!answer.ok) throw new Error(`status ${answer.status}`);
      });
      this.#logAvailability(undefined);
    } catch (error) {
      this.#logAvailability(error instanceof Error ? error.message : 'unknown');
    }
  }

  #logAvailability(failure: string | undefined): void {
    const isAway = failure !== undefined;
    if (isAway && !this.#isAway) this.logger.warn(`failed to export metrics over OTLP: ${failure}`);
    if (!isAway && this.#isAway) this.logger.info('OTLP metrics export has recovered');
    this.#isAway = isAway;
  }
}
