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

/** Sends the series of /metrics over OTLP if configured. Values are cumulative, so a lost message loses nothing. */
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
      // One request at a time, also if the receiver hangs.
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
        // Stops reading the response.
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
    if (isAway && !this.#isAway) this.logger.warn(`metrics cannot be sent over OTLP: ${failure}`);
    if (!isAway && this.#isAway) this.logger.info('metrics are sent over OTLP again');
    this.#isAway = isAway;
  }
}
