import type { Metric, Registry } from 'prom-client';

type Labels<Label extends string> = Readonly<Record<Label, string>>;

interface Series<Label extends string> {
  readonly labels: Labels<Label>;
  /** Non-cumulative counts per bucket. The last bucket has no upper bound. */
  readonly between: Float64Array;
  count: number;
  sum: number;
}

export interface HistogramDescription<Label extends string> {
  readonly name: string;
  readonly help: string;
  readonly bounds: readonly number[];
  readonly labelNames: readonly Label[];
}

/**
 * A histogram for observations made on every read; prom-client only formats its output. prom-client's own histogram
 * looks up buckets by stringified bounds, which would cost 10% of a linearizable read.
 */
export class QuickHistogram<Label extends string = never> {
  readonly #series = new Map<string, Series<Label>>();
  #latest: Series<Label> | undefined;

  constructor(
    registry: Registry,
    private readonly described: HistogramDescription<Label>,
  ) {
    const { name, help, labelNames } = described;
    const get = () => Promise.resolve({ name, help, type: 'histogram', aggregator: 'sum', values: this.#values() });
    registry.registerMetric({ name, help, type: 'histogram', get } as unknown as Metric<string>);
    // Without labels there is a single series, which is reported even before the first observation.
    if (labelNames.length === 0) this.#of({} as Labels<Label>);
  }

  /** Records `count` observations of the same value. */
  observe(labels: Labels<Label>, value: number, count = 1): void {
    const { bounds } = this.described;
    const series = this.#of(labels);
    let bucket = 0;
    while (bucket < bounds.length && value > bounds[bucket]!) bucket += 1;
    series.between[bucket]! += count;
    series.count += count;
    series.sum += count * value;
  }

  /** Checks the most recent series first, because consecutive observations usually have the same labels. */
  #of(labels: Labels<Label>): Series<Label> {
    const { labelNames, bounds } = this.described;
    if (this.#latest && labelNames.every((name) => this.#latest!.labels[name] === labels[name])) return this.#latest;
    const key = labelNames.map((name) => labels[name]).join(' ');
    let series = this.#series.get(key);
    if (!series) {
      series = { labels, between: new Float64Array(bounds.length + 1), count: 0, sum: 0 };
      this.#series.set(key, series);
    }
    return (this.#latest = series);
  }

  #values() {
    const { name, bounds } = this.described;
    return [...this.#series.values()].flatMap(({ labels, between, count, sum }) => {
      let below = 0;
      const buckets = bounds.map((le, place) => ({
        metricName: `${name}_bucket`,
        labels: { le, ...labels },
        value: (below += between[place]!),
      }));
      return [
        ...buckets,
        { metricName: `${name}_bucket`, labels: { le: '+Inf', ...labels }, value: count },
        { metricName: `${name}_sum`, labels, value: sum },
        { metricName: `${name}_count`, labels, value: count },
      ];
    });
  }
}
