// A Spring application with the starter. It follows `Restarter.java` and `TurnRequests.java`, on the Node client.
import type { ExternalService, ServiceClient, TurnResponse } from '../../../../libs/client/src/connect';
import { configKeys } from '../../world';
import { dialects, userAgentOf } from './client-transport';
import type { RequestCounter } from './request-counter';
import { type Configs, connectSdk, SdkService } from './sdk-service';
import type { Host } from './service';

const pollIntervalMs = 200;
/** Without a pending config, a slower poll has the same effect, because a config must be pending for longer. */
const idlePollIntervalMs = 2_000;
const minPendingMs = 3_000;
const askTimeoutMs = 30_000;
const confirmationTimeoutMs = 5_000;
const unreadyForMs = 10_000;
const retryDelayMs = 1_000;
const command = 'day.Web';

interface Candidate {
  readonly key: string;
  readonly rollout: string;
  readonly attempt: number;
}

/** The values that a process started with, or that the next one would start with. */
interface Snapshot {
  readonly index: number;
  readonly candidates: readonly Candidate[];
  readonly texts: ReadonlyMap<string, string | undefined>;
}

interface Restart {
  readonly keys: readonly string[];
  readonly values: Snapshot;
  readonly dropsCandidate: boolean;
}

const effectOf = ({ keys, values }: Restart): string => JSON.stringify(keys.map((key) => [key, values.texts.get(key)]));

const describe = ({ index, candidates }: Snapshot) => ({
  command,
  index,
  ...(candidates.length > 0 && { candidates }),
});

export class StarterService extends SdkService {
  #client: ServiceClient;
  #startedWith: Snapshot;
  #connectedAtMs = 0;
  #runningIndex = 0;
  /** The candidates that the process has started with, until they are published. */
  #unpublishedCandidates: readonly Candidate[] = [];
  #pendingSince = new Map<string, number>();
  #wasReady = false;
  #wasReportedUnready = true;
  #currentAsk: AbortController | undefined;
  #hasReportedHealthy = false;
  #hasUnansweredAsk = false;
  #mayHoldTurn = false;
  #repeatSkipAtMs = Infinity;

  constructor(host: Host) {
    super(host, 'at-startup');
    dialects.set(this.process, { headers: { 'user-agent': userAgentOf('java/21') } });
  }

  /** As in Actuator, a probe is the occasion on which the readiness is evaluated. */
  override isReady(): boolean {
    this.#reportReadiness();
    return super.isReady();
  }

  protected override connect(counter: RequestCounter): Promise<Configs> {
    this.#connectedAtMs = this.process.uptimeMs;
    const service: ExternalService = {
      takesTurns: true,
      isUnready: () => this.#isUnready,
      hasReceived: () => true,
      onConnected: (client) => (this.#client = client),
    };
    const connecting = connectSdk(this.host, this.process, counter, service);
    // Set only now, this makes the client report pending configs, which it still finds from the service's own reads.
    Object.assign(service, { findUnreadKeys: () => [] });
    return connecting;
  }

  protected override onRead(configs: Configs): void {
    this.#startedWith = this.#takeSnapshot();
    this.#runningIndex = this.#startedWith.index;
    this.#unpublishedCandidates = this.#startedWith.candidates;
    configs.on(() => this.#notePendingKeys(), { passive: true });
  }

  protected override onReady(): void {
    this.#wasReady = true;
    this.#reportReadiness();
    void this.#run();
  }

  protected override async onFailedStart(): Promise<void> {
    await this.#report({ result: 'failed', failure: { kind: 'start' } }).catch(() => undefined);
  }

  protected override async onShutdown(): Promise<void> {
    // An application that was never ready says no goodbye.
    if (!this.#wasReady) return this.process.exit();
    if (this.#mayHoldTurn) await this.#report({ result: 'skipped' }).catch(() => undefined);
  }

  /** A drain does not count, because the turn already does. */
  get #isUnready(): boolean {
    return !this.#wasReady || this.isEnding || this.host.failsProbe('readiness');
  }

  #reportReadiness(): void {
    if (!this.#wasReady || this.#isUnready === this.#wasReportedUnready) return;
    this.#wasReportedUnready = this.#isUnready;
    this.#client.reports.sendReport();
    this.#currentAsk?.abort('the readiness has changed');
  }

  async #run(): Promise<void> {
    while (!this.isEnding) {
      const delayMs = await this.#step().then(
        () => (this.#pendingSince.size > 0 ? pollIntervalMs : idlePollIntervalMs),
        () => retryDelayMs,
      );
      await this.process.sleep(delayMs);
    }
  }

  async #step(): Promise<void> {
    if (!this.#hasReportedHealthy && !this.#isUnready) {
      await this.#report({ result: 'healthy' });
      this.#hasReportedHealthy = true;
    }
    const restart = this.#findRestart();
    // Before the service is healthy, a skip would end the turn in which this process was started.
    if (!restart) return this.#hasReportedHealthy ? this.#skipTurn() : undefined;
    const response = await this.#ask(restart, askTimeoutMs);
    if (response.status === 'granted' && (await this.#isStillNeeded(restart))) await this.#useTurn(response.drain);
  }

  #takeSnapshot(): Snapshot {
    const { values, trials } = this.#client;
    const texts = new Map(configKeys.map((key) => [key, values.find(key)?.text]));
    const candidates = configKeys.flatMap((key) => {
      const trial = trials.all.findLast((other) => other.candidates.has(key));
      if (!trial || !values.isCandidate(key)) return [];
      texts.set(key, trial.candidates.get(key)?.value.text);
      return { key, rollout: trial.offer.id, attempt: trial.offer.attempt };
    });
    return { index: values.index, candidates, texts };
  }

  #notePendingKeys(): void {
    const { pendingKeys } = this.#client.values.startupReads;
    const { uptimeMs } = this.process;
    if (pendingKeys.length === 0) this.#runningIndex = this.#client.values.index;
    this.#pendingSince = new Map(pendingKeys.map((key) => [key, this.#pendingSince.get(key) ?? uptimeMs]));
  }

  #findRestart(): Restart | undefined {
    this.#unpublishedCandidates = this.#unpublishedCandidates.filter(
      ({ key }) => this.#startedWith.texts.get(key) !== this.#client.values.configs.get(key)?.text,
    );
    this.#notePendingKeys();
    const keys = [...this.#pendingSince].flatMap(([key, since]) =>
      this.process.uptimeMs - since >= minPendingMs ? key : [],
    );
    if (keys.length === 0 || this.isEnding) return undefined;
    const values = this.#takeSnapshot();
    const isWithdrawn = ({ key, attempt }: Candidate): boolean =>
      keys.includes(key) && !values.candidates.some((other) => other.key === key && other.attempt === attempt);
    return { keys, values, dropsCandidate: this.#unpublishedCandidates.some(isWithdrawn) };
  }

  /** The starter reads the configs from a node here, which takes long enough for the stream to catch up. */
  async #isStillNeeded(restart: Restart): Promise<boolean> {
    await this.process.sleep(5);
    const latest = this.#findRestart();
    return latest !== undefined && effectOf(latest) === effectOf(restart);
  }

  async #ask({ keys, values, dropsCandidate }: Restart, timeoutMs: number): Promise<TurnResponse> {
    this.#mayHoldTurn = true;
    this.#repeatSkipAtMs = Infinity;
    const fields = {
      ...describe(values),
      keys,
      maxUnavailable: this.host.plan.maxUnavailable,
      runningIndex: this.#runningIndex,
      exits: true,
      ...(dropsCandidate && { dropsCandidate }),
      ...(this.#isUnready && { unready: true }),
    };
    const ask = new AbortController();
    this.#currentAsk = ask;
    this.process.after(timeoutMs, () => ask.abort('timeout'));
    try {
      return await this.#client.turns.ask(fields, ask.signal);
    } catch (error) {
      this.#hasUnansweredAsk = true;
      throw error;
    }
  }

  async #skipTurn(): Promise<void> {
    if (!this.#mayHoldTurn && this.process.uptimeMs < this.#repeatSkipAtMs) return;
    await this.#report({ result: 'skipped' });
    this.#repeatSkipAtMs = this.#hasUnansweredAsk ? this.process.uptimeMs + askTimeoutMs : Infinity;
    this.#hasUnansweredAsk = false;
    this.#mayHoldTurn = false;
  }

  async #useTurn(drains: boolean): Promise<void> {
    this.isAcceptingTraffic = false;
    try {
      const drainedAtMs = this.process.uptimeMs + (drains ? unreadyForMs : 0);
      while (this.process.uptimeMs < drainedAtMs && this.#findRestart()) await this.process.sleep(pollIntervalMs);
      if (!(await this.#confirmTurn())) return;
      this.#mayHoldTurn = false;
      await this.shutDown('turn');
    } finally {
      this.isAcceptingTraffic = !this.isEnding;
    }
  }

  async #confirmTurn(): Promise<boolean> {
    const restart = this.#findRestart();
    if (!restart) return false;
    const { status } = await this.#ask(restart, confirmationTimeoutMs);
    return status === 'granted' && this.#isStillNeeded(restart);
  }

  async #report(result: object): Promise<void> {
    const serviceUptimeMs = this.process.uptimeMs - this.#connectedAtMs;
    const fields = { ...describe(this.#startedWith), ...result, serviceUptimeMs };
    if (!(await this.#client.turns.report(fields, new AbortController().signal)))
      throw new Error('no node accepted the result');
  }
}
