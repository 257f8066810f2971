import { PageError } from './download-page';
import { type Family, isFailedProbe, isStream } from './families';
import { type AgentPaths, purposeOf, routeOf } from './routes';
import { metricNameOf, type Sample, SampleParser } from './sample';
import { emptyTally, type Tally } from './tally';

type SampleHandler = (sample: Sample) => void;

/** An exporter that reports raw paths can have any number of routes. */
export const maxProbeRoutes = 20;

/**
 * Sums up one scrape of a Prometheus metrics page, line by line. A family is a request counter with an optional timer
 * (a histogram of durations). All series of a family go into one tally, so memory does not grow with the number of
 * series.
 */
export class PageSummary {
  /** When the service's process started, or 0 if the page does not say. */
  processStart = 0;
  /** The first routes whose requests count as probes. */
  readonly probeRoutes = new Set<string>();
  /** The handlers by metric name. A timer's `_count` has two if it is also the family's counter. */
  readonly #handlers = new Map<string, readonly SampleHandler[]>();
  readonly #tallies = new Map<Family, Tally>();
  readonly #familiesOnPage = new Set<Family>();
  readonly #labelNames = new Map<Family, ReadonlySet<string>>();
  readonly #parser = new SampleParser();
  #lineNumber = 0;

  constructor(
    readonly families: readonly Family[],
    private readonly paths: AgentPaths,
  ) {
    this.#on('process_start_time_seconds', ({ value }) => (this.processStart = value));
    for (const family of families) this.#register(family);
  }

  has(family: Family): boolean {
    return this.#familiesOnPage.has(family);
  }

  tallyOf(family: Family): Tally {
    return this.#tallies.get(family) ?? emptyTally();
  }

  /** Returns the labels that occur in any series. They are collected only for a family with required labels. */
  labelNamesOf(family: Family): ReadonlySet<string> {
    return this.#labelNames.get(family) ?? new Set();
  }

  addLine(line: string): void {
    this.#lineNumber += 1;
    const handlers = this.#handlers.get(metricNameOf(line) ?? '');
    if (!handlers) return;
    const sample = this.#parser.parse(line);
    if (!sample)
      throw new PageError(
        'unusable',
        `Line ${this.#lineNumber} is not in Prometheus's text format. Check the page with: promtool check metrics`,
      );
    const isCount = sample.value >= 0 && sample.value <= Number.MAX_SAFE_INTEGER;
    if (isCount) for (const handle of handlers) handle(sample);
  }

  #on(metric: string, handler: SampleHandler): void {
    this.#handlers.set(metric, [...(this.#handlers.get(metric) ?? []), handler]);
  }

  #register(family: Family): void {
    const { counter, timer, exceptionCounter, requiredLabels } = family;
    const tally = emptyTally();
    this.#tallies.set(family, tally);
    this.#on(counter, (sample) => this.#count(family, tally, sample));
    if (exceptionCounter) this.#on(exceptionCounter, ({ value }) => (tally.bad += value));
    if (requiredLabels) this.#collectLabelNames(family);
    if (timer === undefined) return;
    const unitMs = timer.endsWith('_milliseconds') ? 1 : 1_000;
    this.#on(`${timer}_count`, (sample) => {
      if (this.#countsTowardLatency(family, sample)) tally.timed += sample.value;
    });
    this.#on(`${timer}_sum`, (sample) => {
      if (this.#countsTowardLatency(family, sample)) tally.timedMs += sample.value * unitMs;
    });
  }

  #collectLabelNames(family: Family): void {
    const names = new Set<string>();
    this.#labelNames.set(family, names);
    this.#on(family.counter, ({ labels }) => {
      for (const name of labels.keys()) names.add(name);
    });
  }

  #count(family: Family, tally: Tally, { labels, value }: Sample): void {
    const result = family.classify(labels);
    if (result === undefined) return;
    this.#familiesOnPage.add(family);
    const purpose = purposeOf(family, labels, this.paths);
    if (purpose === 'work') tally[result] += value;
    if (purpose !== 'probe') return;
    if (this.probeRoutes.size < maxProbeRoutes) this.probeRoutes.add(routeOf(family, labels));
    tally[isFailedProbe(result, labels) ? 'badProbes' : 'goodProbes'] += value;
  }

  /**
   * Latency covers only successful work. A timer without a status label cannot tell, so all its responses count as
   * good.
   */
  #countsTowardLatency(family: Family, { labels }: Sample): boolean {
    const result = family.classify(labels) ?? 'good';
    return result === 'good' && !isStream(labels) && purposeOf(family, labels, this.paths) === 'work';
  }
}
