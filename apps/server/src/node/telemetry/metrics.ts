import { Injectable } from '@nestjs/common';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import { QuickHistogram } from './quick-histogram';

export const metricPrefix = 'config_guardian_';

/** One metric's values, by label set. */
type Series<Label extends string> = Iterable<readonly [labels: Readonly<Record<Label, string>>, value: number]>;

/**
 * A per-application registry; prom-client's global one would mix the metrics of two nodes in one process. Metrics with
 * a `read` function are evaluated on each scrape and cost nothing in between.
 */
@Injectable()
export class Metrics {
  readonly registry = new Registry();

  constructor() {
    collectDefaultMetrics({ register: this.registry });
  }

  get contentType(): string {
    return this.registry.contentType;
  }

  text(): Promise<string> {
    return this.registry.metrics();
  }

  /** If `read` returns undefined, the gauge keeps its value. If it throws, only this series is dropped. */
  gauge(name: string, help: string, read: () => number | undefined | Promise<number>): void {
    new Gauge({
      ...this.#describe(name, help),
      async collect() {
        try {
          const value = await read();
          if (value !== undefined) this.set(value);
        } catch {
          this.remove();
        }
      },
    });
  }

  /** Like `gauge`, with one series per label set. */
  gaugeBy<Label extends string>(name: string, help: string, labels: readonly Label[], read: () => Series<Label>): void {
    new Gauge({
      ...this.#describe(name, help),
      labelNames: labels,
      collect() {
        this.reset();
        for (const [labelValues, value] of read()) this.set(labelValues, value);
      },
    });
  }

  /** A counter whose value is kept elsewhere. */
  counter(name: string, help: string, read: () => number): void {
    new Counter({
      ...this.#describe(name, help),
      collect() {
        this.reset();
        this.inc(read());
      },
    });
  }

  /** Like `counter`, with one series per label set. */
  counterBy<Label extends string>(
    name: string,
    help: string,
    labels: readonly Label[],
    read: () => Series<Label>,
  ): void {
    new Counter({
      ...this.#describe(name, help),
      labelNames: labels,
      collect() {
        this.reset();
        for (const [labelValues, value] of read()) this.inc(labelValues, value);
      },
    });
  }

  /** A counter that the caller increments on each event. */
  eventCounter<Label extends string>(name: string, help: string, labels: readonly Label[] = []): Counter<Label> {
    return new Counter({ ...this.#describe(name, help), labelNames: labels });
  }

  /** `buckets` lists the upper bounds. */
  histogram<Label extends string>(
    name: string,
    help: string,
    buckets: readonly number[],
    labels: readonly Label[] = [],
  ): Histogram<Label> {
    return new Histogram({ ...this.#describe(name, help), buckets: [...buckets], labelNames: labels });
  }

  /** A faster histogram, for observations made on every read. */
  quickHistogram<Label extends string = never>(
    name: string,
    help: string,
    bounds: readonly number[],
    labelNames: readonly Label[] = [],
  ): QuickHistogram<Label> {
    return new QuickHistogram(this.registry, { name: metricPrefix + name, help, bounds, labelNames });
  }

  #describe(name: string, help: string) {
    return { name: metricPrefix + name, help, registers: [this.registry] };
  }
}
