import { setFlagsFromString } from 'node:v8';
import type { SignalSource, SignalTotals } from '../../../../../libs/client/src/signals/signal-source';
import type { AgentLog } from '../agent-log';
import type { HealthCheck } from '../health-check';
import type { MetricsSettings } from '../settings/agent-settings';
import { Wakeup } from '../wakeup';
import { CounterResets } from './counter-resets';
import { downloadPage, PageError } from './download-page';
import { type Family, knownFamilies, outcomeFamily } from './families';
import { maxProbeRoutes, PageSummary } from './page-summary';
import { PageStatus } from './page-status';
import type { AgentPaths } from './routes';
import { RunningTotals } from './running-totals';
import { emptyTally, increaseOf } from './tally';

/** Rollouts compare counts every five seconds, and each comparison should have new ones. */
const intervalMs = 4_000;
/** Counting begins with the first page of a started service, so the agent asks for that page more often. */
const startIntervalMs = 250;
/** The pause is this many times as long as the last read, so that a slow page does not keep the service busy. */
const pauseFactor = 4;
const oversizedPauseMs = 60_000;
/** A missing or empty page is tolerated for this long, because a new process has no series until its first request. */
const missingPageGraceMs = 60_000;

const noFamilyProblem =
  'The page has no known request metrics. Check the URL, or name a counter and its bad series, as in ' +
  `--outcome 'api_requests_total{code=~"5.."}'. ` +
  "Under gunicorn, OpenTelemetry's page belongs to the master and has no requests: use --count-requests instead.";
const describeJumps = ({ counter }: Family): string =>
  `${counter} goes up and down. It must be a counter that covers all worker processes. ` +
  'For gunicorn or uvicorn, use multiprocess mode (PROMETHEUS_MULTIPROC_DIR).';
const describeMissingLabel = ({ counter }: Family, missing: string, labels: ReadonlySet<string>): string =>
  `${counter} is not counted, because it has no label ${missing}. Its labels: ${[...labels].join(', ') || 'none'}. ` +
  `Correct --outcome, or add ${missing}!="" to it if only failures have that label.`;

interface Reading {
  readonly page: PageSummary;
  readonly at: number;
  readonly isServiceStarting: boolean;
}

/**
 * Measures a service for rollouts. It scrapes the Prometheus page at the `--metrics` URL regularly, and adds up how
 * much each family has grown since the previous scrape. A family is the counter and timer for one subject, such as HTTP
 * responses.
 */
export class ServiceMetrics implements SignalSource {
  readonly page = new PageStatus();
  readonly #families: readonly Family[];
  readonly #paths: AgentPaths;
  readonly #totals = new RunningTotals();
  readonly #seenFamilies = new Set<Family>();
  readonly #seenProbeRoutes = new Set<string>();
  readonly #resets = new CounterResets();
  readonly #wakeup = new Wakeup();
  #previous: Reading | undefined;
  /** When the agent last started the service. */
  #startedAt = -Infinity;
  #isMeasured = false;
  #problemSince: number | undefined;

  constructor(
    private readonly settings: MetricsSettings,
    private readonly log: AgentLog,
    private readonly health?: Pick<HealthCheck, 'paths' | 'isStarting'>,
  ) {
    this.#families = [...knownFamilies, ...settings.outcomes.map(outcomeFamily)];
    this.#paths = { metrics: new URL(settings.url).pathname, probes: health?.paths ?? [] };
  }

  read(): SignalTotals {
    return this.#isMeasured ? this.#totals.snapshot : {};
  }

  /** Announces that the service may restart, which resets its counters. */
  expectRestart(): void {
    this.#resets.expectRestart();
  }

  /** Announces a new process. Its counts are not compared with those of the previous one, which ran other values. */
  onStarted(): void {
    this.#previous = undefined;
    this.#startedAt = performance.now();
    this.#wakeup.notify();
  }

  async run(signal: AbortSignal): Promise<void> {
    // Parsing leaves much garbage. A sidecar has little memory, so V8 should collect it instead of growing its heap.
    setFlagsFromString('--semi-space-growth-factor=1 --incremental-marking-hard-trigger=20');
    signal.addEventListener('abort', () => this.#wakeup.notify());
    while (!signal.aborted) await this.#wakeup.wait(await this.scrape());
  }

  /** Reads the page once. Resolves with the pause before the next read. */
  async scrape(): Promise<number> {
    const startedAt = performance.now();
    const page = new PageSummary(this.#families, this.#paths);
    try {
      await downloadPage(this.settings.url, (line) => page.addLine(line));
      this.#record({ page, at: performance.now(), isServiceStarting: this.health?.isStarting ?? false });
    } catch (error) {
      if (!(error instanceof PageError)) throw error;
      if (error.kind === 'unreachable') {
        this.expectRestart();
        this.#markUnmeasuredAfterGrace(error.message);
      } else this.#markUnmeasured(error.message);
      if (error.kind === 'too-large') return oversizedPauseMs;
    }
    return Math.max(
      this.#awaitsFirstPage ? startIntervalMs : intervalMs,
      pauseFactor * (performance.now() - startedAt),
    );
  }

  get #awaitsFirstPage(): boolean {
    const hasPage = this.#previous?.isServiceStarting === false;
    return !hasPage && performance.now() - this.#startedAt < missingPageGraceMs;
  }

  #record(current: Reading): void {
    const previous = this.#previous ?? current;
    this.#previous = current;
    this.#resets.observe(previous.page, current.page, current.at);

    const chosen = chooseFamilies(current.page);
    this.#logProbeRoutes(current.page);
    const usable = chosen.filter((family) => this.#findProblem(family, current) === undefined);
    const problems = chosen.flatMap((family) => this.#findProblem(family, current) ?? []);
    this.#logChoice(usable);
    this.#warnAboutAbsentOutcomes(current.page);
    if (chosen.length === 0) return this.#markUnmeasuredAfterGrace(noFamilyProblem);
    if (usable.length === 0) return this.#markUnmeasured(problems.join(' '));

    this.log.warnIfNew('metrics', problems);
    this.#isMeasured = true;
    this.page.update({ isUnusable: false });
    this.#problemSince = undefined;
    // A service may fail requests while it starts, so that period is skipped: comparing a reading with itself adds
    // zero. If the service never comes up, the agent's --health check rejects the change instead.
    const periodStart = previous.isServiceStarting ? current : previous;
    this.#addIncreases(usable, periodStart, current);
  }

  #findProblem(family: Family, { page, at }: Reading): string | undefined {
    if (!this.#resets.isStable(family, at)) return describeJumps(family);
    const labels = page.labelNamesOf(family);
    const missing = family.requiredLabels?.find((label) => !labels.has(label));
    return missing === undefined ? undefined : describeMissingLabel(family, missing, labels);
  }

  /** Even an increase of zero creates the family's signals, so that an idle service is reported as measured. */
  #addIncreases(families: readonly Family[], previous: Reading, current: Reading): void {
    for (const family of families) {
      // After a decrease, the increase is undefined and nothing is added. The new count need not have started from
      // zero: it may be another worker's, or lack a series that has expired.
      const increase = increaseOf(previous.page.tallyOf(family), current.page.tallyOf(family));
      this.#totals.add(family, increase ?? emptyTally(), current.at);
    }
    this.#totals.addProbeSeconds(current.at - previous.at, current.at);
  }

  #logChoice(chosen: readonly Family[]): void {
    for (const family of chosen) {
      if (!this.#seenFamilies.has(family)) this.log.info(`Measuring ${family.subject} with ${family.counter}.`);
      this.#seenFamilies.add(family);
    }
  }

  #logProbeRoutes({ probeRoutes }: PageSummary): void {
    const seen = this.#seenProbeRoutes;
    const added = [...probeRoutes].filter((route) => !seen.has(route));
    if (added.length === 0 || seen.size >= maxProbeRoutes) return;
    for (const route of added) seen.add(route);
    this.log.info(`Counting as health probes, not as responses: ${added.join(', ')}`);
  }

  #warnAboutAbsentOutcomes(page: PageSummary): void {
    const outcomes = this.#families.filter(({ subject }) => subject === 'outcomes');
    const missing = outcomes.filter((family) => !page.has(family) && !this.#seenFamilies.has(family));
    this.log.warnIfNew(
      'outcomes',
      missing.map(
        ({ counter }) => `--outcome: the page has no ${counter} yet. Check the name, unless it has had no events.`,
      ),
    );
  }

  #markUnmeasuredAfterGrace(problem: string): void {
    // A rollout can end within the grace, so a page that has never been usable is reported immediately.
    if (!this.#isMeasured) this.page.update({ isUnusable: true });
    this.#problemSince ??= performance.now();
    if (performance.now() - this.#problemSince >= missingPageGraceMs) this.#markUnmeasured(problem);
  }

  /** This lasts until the next usable page. The message omits the URL, which may contain a password. */
  #markUnmeasured(problem: string): void {
    this.#isMeasured = false;
    this.page.update({ isUnusable: true });
    this.log.warnIfNew('metrics', [`--metrics: the service is not measured. ${problem}`]);
  }
}

/**
 * Chooses one family per subject, so that no request counts twice. The user's own --outcome counters are all chosen.
 */
function chooseFamilies(page: PageSummary): readonly Family[] {
  const present = page.families.filter((family) => page.has(family));
  return present.filter(
    (family) => family.subject === 'outcomes' || family === present.find(({ subject }) => subject === family.subject),
  );
}
