import type { MetricObjectWithValues, MetricValue, Registry } from 'prom-client';

interface Sample {
  readonly labels: Partial<Record<string, string | number>>;
  readonly value: number;
  readonly metricName?: string;
}

type Family = Pick<MetricObjectWithValues<MetricValue<string>>, 'name' | 'help'> & {
  readonly type: unknown;
  readonly values: readonly Sample[];
};

const attributesOf = (values: Readonly<Record<string, unknown>>) =>
  Object.entries(values).map(([key, value]) => ({ key, value: { stringValue: String(value) } }));

/** The value of AGGREGATION_TEMPORALITY_CUMULATIVE in OTLP. */
const cumulativeTemporality = 2;

/** Converts the registry to an OTLP/HTTP JSON request, with the names and labels of /metrics and cumulative values. */
export async function otlpMetrics(
  registry: Registry,
  resource: Readonly<Record<string, string>>,
  times: { readonly startedMs: number; readonly nowMs: number },
) {
  const families = (await registry.getMetricsAsJSON()) as unknown as readonly Family[];
  const timestamps = { startTimeUnixNano: toUnixNanos(times.startedMs), timeUnixNano: toUnixNanos(times.nowMs) };
  const metrics = families.map((family) => ({
    name: family.name,
    description: family.help,
    ...dataOf(family, timestamps),
  }));
  const scopeMetrics = [{ scope: { name: 'config-guardian' }, metrics }];
  return { resourceMetrics: [{ resource: { attributes: attributesOf(resource) }, scopeMetrics }] };
}

const toUnixNanos = (ms: number): string => `${BigInt(Math.round(ms)) * 1_000_000n}`;

function dataOf({ name, type, values }: Family, timestamps: object) {
  if (type === 'histogram') {
    const dataPoints = histogramsOf(name, values).map((point) => ({ ...point, ...timestamps }));
    return { histogram: { dataPoints, aggregationTemporality: cumulativeTemporality } };
  }
  // A summary's quantiles are sent as gauges.
  const dataPoints = values
    .filter(({ value }) => Number.isFinite(value))
    .map(({ labels, value }) => ({ attributes: attributesOf(labels), asDouble: value, ...timestamps }));
  if (type !== 'counter') return { gauge: { dataPoints } };
  return { sum: { dataPoints, aggregationTemporality: cumulativeTemporality, isMonotonic: true } };
}

interface HistogramAccumulator {
  readonly labels: Sample['labels'];
  readonly bounds: number[];
  /** Bucket counts, cumulative as in Prometheus. */
  readonly cumulativeCounts: number[];
  count: number;
  sum: number;
}

function histogramsOf(name: string, values: readonly Sample[]) {
  const series = new Map<string, HistogramAccumulator>();
  for (const { labels: sampleLabels, value, metricName } of values) {
    const { le, ...labels } = sampleLabels;
    // oxlint-disable-next-line typescript/require-array-sort-compare -- The key only needs a deterministic order.
    const key = JSON.stringify(Object.entries(labels).sort());
    const histogram = series.get(key) ?? { labels, bounds: [], cumulativeCounts: [], count: 0, sum: 0 };
    series.set(key, histogram);
    if (metricName === `${name}_sum`) histogram.sum = value;
    else if (metricName === `${name}_count`) histogram.count = value;
    else if (le !== undefined && le !== '+Inf') {
      histogram.bounds.push(Number(le));
      histogram.cumulativeCounts.push(value);
    }
  }
  return [...series.values()].map(({ labels, bounds, cumulativeCounts, count, sum }) => ({
    attributes: attributesOf(labels),
    count: String(count),
    sum,
    explicitBounds: bounds,
    bucketCounts: [...cumulativeCounts, count].map((value, n) => String(value - (cumulativeCounts[n - 1] ?? 0))),
  }));
}
