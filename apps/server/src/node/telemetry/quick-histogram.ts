import type { Metric, Registry } from 'prom-client';

type Labels<Label extends string> = Readonly<Record<Label, string>>;

interface Series<Label extends string> {
  readonly labels: Labels<Label>;
  /** Non-cumulative counts per bucket. The last bucket has no upper bound. */
  readonly bucketCounts: Float64Array;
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
  #lastSeries: Series<Label> | undefined;

  constructor(
    registry: Registry,
    private readonly description: HistogramDescription<Label>,
  ) {
    const { name, help, labelNames } = description;
    const get = () => Promise.resolve({ name, help, type: 'histogram', aggregator: 'sum', values: this.#values() });
    registry.registerMetric({ name, help, type: 'histogram', get } as unknown as Metric<string>);
    // Without labels there is a single series, which is reported even before the first observation.
    if (labelNames.length === 0) this.#seriesFor({} as Labels<Label>);
  }

  /** Records `count` observations of the same value. */
  observe(labels: Labels<Label>, value: number, count = 1): void {
    const { bounds } = this.description;
    const series = this.#seriesFor(labels);
    let bucket = 0;
    while (bucket < bounds.length && value > bounds[bucket]!) bucket += 1;
    series.bucketCounts[bucket]! += count;
    series.count += count;
    series.sum += count * value;
  }

  /** Checks the most recent series first, because consecutive observations usually have the same labels. */
  #seriesFor(labels: Labels<Label>): Series<Label> {
    const { labelNames, bounds } = this.description;
    if (this.#lastSeries && labelNames.every((name) => this.#lastSeries!.labels[name] === labels[name]))
      return this.#lastSeries;
    const key = labelNames.map((name) => labels[name]).join(' ');
    let series = this.#series.get(key);
    if (!series) {
      series = { labels, bucketCounts: new Float64Array(bounds.length + 1), count: 0, sum: 0 };
      this.#series.set(key, series);
    }
    return (this.#lastSeries = series);
  }

  #values() {
    const { name, bounds } = this.description;
    return [...this.#series.values()].flatMap(({ labels, bucketCounts, count, sum }) => {
      let cumulative = 0;
      const buckets = bounds.map((le, index) => ({
        metricName: `${name}_bucket`,
        labels: { le, ...labels },
        value: (cumulative += bucketCounts[index]!),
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
