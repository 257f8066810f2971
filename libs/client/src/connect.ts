// Builds a client from its parts, loads its first values, and shuts it down.
//
// - The service is the program that uses the configs. It is this process, unless the client runs in the agent
//   (`cg agent`), which reads the configs for another process and describes it as an `ExternalService`.
// - A candidate is a new value that a rollout tries. A trial is this instance's part in a rollout.
// - A window is the time after a published change in which the cluster watches the service's health.
// - A turn is the cluster's permission for the agent to restart its service.
// - A goodbye is the last report (`leaving`), by which the nodes tell an orderly shutdown from a crash.
import { ApiKey } from './options/api-key';
import { AppliedIndex } from './values/applied-index';
import { AppliedReports } from './connection/applied-reports';
import { Backoff } from './common/backoff';
import { type CacheCheck, CacheFile } from './values/cache-file';
import { CandidateFeed } from './rollouts/candidate-feed';
import { ChangeStream } from './connection/change-stream';
import { type Clock, systemClock } from './common/clock';
import { ConfigError } from './common/config-error';
import { Confirmations } from './connection/confirmations';
import { Connection, describeUnavailable } from './connection/connection';
import { DefaultsCheck } from './connection/defaults-check';
import { FallbackFile } from './values/fallback-file';
import { HealthFeed } from './connection/health-feed';
import { HealthReports } from './rollouts/health-reports';
import { InitialRead, type InitialValues } from './connection/initial-read';
import { type ConfigSession, LiveConfigs } from './live-configs';
import { LiveValues } from './values/live-values';
import { NodeRequests } from './http/node-requests';
import { Nodes } from './http/nodes';
import { hasJustCrashed, onNormalExit } from './connection/normal-exit';
import { type AnyConfigs, type ConnectOptions, parseOptions, type Settings } from './options/options';
import { PendingRestarts, toPendingReads } from './restarts/pending-restarts';
import { ProcessSignals } from './signals/process-signals';
import { ProjectReads } from './connection/project-reads';
import { Outcomes } from './signals/outcomes';
import type { ReceivedConfig } from './values/received-config';
import { ReportSender } from './http/report-sender';
import { type ServiceFields, type ServiceReport, toServiceFields } from './restarts/service-report';
import { SignalHistory } from './signals/signal-history';
import type { SignalSource } from './signals/signal-source';
import type { StoredChanges } from './values/config-store';
import { Trials } from './rollouts/trials';
import { TurnRoutes } from './restarts/turn-routes';
import { WindowReports } from './change-health/window-reports';

// The agent implements `ExternalService` with these.
export type { FailureKind } from './values/failures';
export { ignoreInGit } from './values/ignore-in-git';
export { ReadKeys } from './values/read-keys';
export { outageAfterMs } from './connection/connection';
export type { Clock, ServiceReport };
export type { TurnResponse } from './restarts/turn-routes';

/** The parts of a client through which the agent reports the failures of its service, and takes turns. */
export interface ServiceClient {
  readonly values: LiveValues;
  readonly windows: Pick<WindowReports, 'usedKeys'>;
  readonly trials: Pick<Trials, 'all'>;
  readonly turns: TurnRoutes;
  readonly reports: Pick<AppliedReports, 'scheduleReport' | 'sendReport'>;
  /** Resolves once all values are at least as recent as the call, and their listeners have run. */
  confirmAll(): Promise<void>;
}

/** The process for which the agent reads the configs. */
export interface ExternalService {
  /** Whether this config has ever been passed on to the service. */
  hasReceived(key: string): boolean;
  onConnected(client: ServiceClient): void;
  /**
   * Whether the client only reads the values. It opens no stream and sends no report, so the nodes cannot mistake it for
   * a running instance of the same name. A rejected API key fails its start, instead of counting as an outage.
   */
  readonly readsOnce?: boolean;
  /** The configs without which a fallback file is ignored. By default, these are the `keys` that have no default. */
  readonly requiredKeys?: readonly string[];
  /** Whether the next start may use these published values. If not, the cache file keeps its old ones. */
  readonly mayCache?: CacheCheck;
  readonly onCacheRead?: (configs: readonly ReceivedConfig[]) => void;
  /** Returns undefined unless the agent has started or reloaded the service. */
  readonly describe?: () => ServiceReport | undefined;
  /** Whether the agent asks this project for turns. */
  readonly takesTurns?: boolean;
  /** Whether the service is starting, has failed, fails its probes or is stopping. Reported only with `takesTurns`. */
  readonly isUnready?: () => boolean;
  /** Returns the configs, of any project, that wait for a turn. */
  readonly findUnreadKeys?: (() => readonly string[]) | undefined;
}

/** Dependencies that tests and the agent can replace. */
export interface Runtime {
  readonly clock: Clock;
  readonly random: () => number;
  /** Measures another process instead of this one, whatever the `signals` option is. */
  readonly signalSource?: SignalSource | undefined;
  readonly service?: ExternalService | undefined;
}

export const systemRuntime: Runtime = { clock: systemClock, random: Math.random };
/** How long `connect` still waits once it has the values. A proxy that buffers streams costs this much time. */
const maxExtraWaitMs = 2_000;
/** Local files get this much time however small `waitMs` is, because a start without a node depends on them. */
const fileWaitMs = 2_000;

/**
 * Connects to Config Guardian and resolves with a project's configs, which are then kept up to date. If no node
 * responds within `waitMs`, uses the cache file, the fallback file or the defaults, in this order. Rejects with
 * `no-values` if none is available.
 */
export function connect<Configs extends object = AnyConfigs>(
  options: ConnectOptions<Configs> = {},
): Promise<LiveConfigs<Configs>> {
  return connectWithRuntime<Configs>(options, systemRuntime);
}

export async function connectWithRuntime<Configs extends object>(
  options: ConnectOptions<Configs>,
  runtime: Runtime,
): Promise<LiveConfigs<Configs>> {
  const session = new Session(parseOptions(options), runtime);
  await session.start();
  runtime.service?.onConnected(session);
  return new LiveConfigs<Configs>(session.values, session);
}

/** The parts that every request to the nodes needs. */
interface NodeAccess {
  readonly apiKey: ApiKey;
  readonly requests: NodeRequests;
  readonly nodes: Nodes;
  readonly reads: ProjectReads;
  readonly backoff: Backoff;
}

function createNodeAccess(settings: Settings, { clock, random }: Runtime): NodeAccess {
  const apiKey = new ApiKey(settings.apiKey, settings.warn);
  const requests = new NodeRequests(settings, clock);
  const nodes = new Nodes(settings.urls, random);
  const reads = new ProjectReads(requests, apiKey, clock, settings.keys);
  return { apiKey, requests, nodes, reads, backoff: new Backoff(random) };
}

/** The agent knows which configs wait for a turn. Any other service shows by its reads which ones need a restart. */
function createPendingRestarts(values: LiveValues, { clock, service }: Runtime): PendingRestarts {
  const findUnreadKeys = service?.findUnreadKeys;
  if (!findUnreadKeys) return new PendingRestarts(values.startupReads, clock);
  const pendingReads = toPendingReads(() => findUnreadKeys().filter((key) => values.isUsed(key)));
  return new PendingRestarts(pendingReads, clock);
}

/** Creates the parts that report to the cluster: applied changes, trials, windows and turns. */
function createReporting(
  settings: Settings,
  runtime: Runtime,
  values: LiveValues,
  { requests, nodes, apiKey }: NodeAccess,
  shutdown: AbortSignal,
) {
  const { clock, service } = runtime;
  const applied = new AppliedIndex(values, settings.reportsApplied);
  const restarts = createPendingRestarts(values, runtime);
  const serviceFields: ServiceFields = () => toServiceFields(service?.describe?.());
  const { failures, listeners } = values;
  const reports = new AppliedReports(
    settings,
    requests,
    nodes,
    apiKey,
    runtime,
    applied,
    failures,
    restarts,
    serviceFields,
  );

  const identity = { app: settings.app, instance: settings.instance, client: reports.clientId };
  const sender = new ReportSender(identity, requests, nodes, apiKey);
  const trials = new Trials(values, settings.warn);
  const trialReports = new HealthReports(trials, { listeners, applied, restarts, serviceFields, sender, clock });
  const isUsed = (key: string): boolean => values.isUsed(key) && (service?.hasReceived(key) ?? true);
  const windows = new WindowReports(isUsed, restarts, serviceFields, sender, clock, shutdown);
  trials.onChange(() => trialReports.update());
  const turns = new TurnRoutes(identity, requests, nodes, apiKey, sender);
  return { applied, restarts, reports, trials, trialReports, windows, turns };
}

/** Starts a timer that bounds the wait for the nodes even if a request hangs, and keeps the process alive meanwhile. */
function startWait(clock: Clock, waitMs: number) {
  const controller = new AbortController();
  const { signal } = controller;
  const cancelTimer = clock.after(waitMs, () => controller.abort(), 'keep-process-alive');
  const ended = new Promise<undefined>((resolve) => signal.addEventListener('abort', () => resolve(undefined)));
  const end = (): void => {
    cancelTimer();
    controller.abort();
  };
  return { signal, ended, end };
}

/** Wires up one client and manages its lifecycle. */
class Session implements ConfigSession {
  readonly values: LiveValues;
  readonly trials: Trials;
  readonly outcomes: Outcomes;
  readonly windows: WindowReports;
  readonly turns: TurnRoutes;
  readonly reports: AppliedReports;
  readonly #candidates: CandidateFeed | undefined;
  readonly #trialReports: HealthReports;
  readonly #restarts: PendingRestarts;
  readonly #initialRead: InitialRead;
  readonly #defaultsCheck: DefaultsCheck;
  readonly #connection: Connection;
  readonly #confirmations: Confirmations;
  readonly #applied: AppliedIndex;
  readonly #cache: CacheFile | undefined;
  readonly #fallback: FallbackFile | undefined;
  readonly #shutdown = new AbortController();
  #closing: Promise<void> | undefined;
  #removeExitHandlers: () => void = () => undefined;

  constructor(
    private readonly settings: Settings,
    private readonly runtime: Runtime,
  ) {
    const { clock, service } = runtime;
    const { keys, warn, cacheFile, fallback } = settings;
    const values = new LiveValues(clock, settings.defaults, warn, settings.overrides);
    this.values = values;
    const access = createNodeAccess(settings, runtime);
    const { apiKey, requests, nodes, reads, backoff } = access;
    this.#defaultsCheck = new DefaultsCheck({ settings, values, requests, nodes, apiKey, clock });

    const reporting = createReporting(settings, runtime, values, access, this.#shutdown.signal);
    this.#applied = reporting.applied;
    this.#restarts = reporting.restarts;
    this.reports = reporting.reports;
    this.trials = reporting.trials;
    this.#trialReports = reporting.trialReports;
    this.windows = reporting.windows;
    this.turns = reporting.turns;
    this.outcomes = new Outcomes(warn);

    // The sources of values.
    this.#candidates = settings.rollouts ? new CandidateFeed(this.trials, settings, clock) : undefined;
    this.#fallback = fallback === null ? undefined : new FallbackFile(fallback, settings.error);
    // Accept a partial read only with explicit keys. Otherwise the service could mistake a config that is missing from
    // `keys()` for a deleted one.
    this.#initialRead = new InitialRead(reads, nodes, apiKey, backoff, clock, keys !== null);
    this.#connection = this.#createConnection(access);
    this.#confirmations = new Confirmations(reads, nodes, values, this.#shutdown.signal);
    this.#cache =
      cacheFile === null ? undefined : new CacheFile(cacheFile, keys, apiKey, clock, warn, service?.mayCache);
  }

  /** Needs the reporting parts and `#candidates`. The callbacks may use any field, because none runs before `start`. */
  #createConnection({ apiKey, requests, nodes, reads, backoff }: NodeAccess): Connection {
    const { values, reports } = this;
    const { keys, warn, rollouts } = this.settings;
    const { clock, random, service } = this.runtime;
    const healthFeed = rollouts ? new HealthFeed(this.windows, reports, service?.takesTurns ?? false) : undefined;
    const describeClient = () => ({ ...reports.headers, ...this.#fallback?.headers });
    const stream = new ChangeStream(
      requests,
      apiKey,
      values,
      clock,
      keys,
      describeClient,
      this.#candidates,
      healthFeed,
    );
    const onPoll = (): void => reports.scheduleReport();
    // The cache file records the API key that it was written with. Rewrite it now, in case the process is killed before
    // the next change.
    const onNewKey = (): void => {
      if (values.source !== 'defaults') this.#cache?.save(values);
      void this.#defaultsCheck.run(this.#shutdown.signal);
    };
    return new Connection({ stream, reads, values, nodes, apiKey, backoff, clock, random, warn, onPoll, onNewKey });
  }

  /** Loads the first values, and starts watching for changes. Rejects if the service has no values to start with. */
  async start(): Promise<void> {
    const { clock, service } = this.runtime;
    const { waitMs } = this.settings;
    const deadline = clock.now() + waitMs;
    const wait = startWait(clock, waitMs);

    // Read all sources: the cache file, the fallback file and the nodes.
    const cached = this.#cache && (await this.#waitAtMost(Math.max(waitMs, fileWaitMs), this.#cache.read()));
    if (cached) {
      this.values.loadCached(cached);
      service?.onCacheRead?.(cached.configs);
    }
    // The nodes are asked meanwhile, so that a file on a hung mount cannot use up their time.
    const fallbackRead = this.#fallback?.read(service?.requiredKeys ?? this.#keysWithoutDefault);
    const nodeValues = await Promise.race([this.#initialRead.run(waitMs, wait.signal), wait.ended]);
    wait.end();
    const fallbackConfigs = fallbackRead && (await this.#waitAtMost(fileWaitMs, fallbackRead));
    this.#fallback?.reportIfStillReading();

    const missedChanges = this.#chooseValues(nodeValues, fallbackConfigs);
    this.#checkLocalFiles(fallbackConfigs);
    const isConfirmed = nodeValues?.isConfirmed ?? false;
    if (!isConfirmed) this.#saveMissedChanges();
    if (!service?.readsOnce) this.#startWatching();

    const steps = this.#startOptionalSteps(isConfirmed, missedChanges);
    if (steps.length > 0) await this.#waitAtMost(Math.min(deadline - clock.now(), maxExtraWaitMs), Promise.all(steps));
  }

  confirm(key: string): Promise<void> {
    return this.#confirmations.confirm(key);
  }

  confirmAll(): Promise<void> {
    return this.#confirmations.confirmAll();
  }

  reportApplied(index: number): void {
    this.#requireManual('reportApplied');
    this.#applied.confirm(index);
    this.reports.scheduleReport();
    this.#trialReports.update();
  }

  reportFailed(reason: string): void {
    this.#requireManual('reportFailed');
    if (this.#applied.problem === reason) return;
    this.#applied.problem = reason;
    // The agent logs its reasons itself, because some are part of every start.
    if (!this.runtime.service) this.settings.warn(`The latest changes are not applied: ${reason}`);
    this.reports.scheduleReport();
    this.#trialReports.update();
  }

  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    // Close the stream first: a stream opened after the leave report would be listed as a lost instance.
    this.#shutdown.abort();
    this.reports.stop();
    const trialReportsClosed = this.#trialReports.close();
    this.#candidates?.close();
    await trialReportsClosed;
    if (!this.runtime.service?.readsOnce && !this.#hasFailed()) await this.reports.reportLeaving();
    // The handlers stay until now, because a service may exit without waiting for `close`.
    this.#removeExitHandlers();
    await this.#cache?.close(this.values);
  }

  #requireManual(method: string): void {
    if (!this.#applied.isManual)
      throw new ConfigError('invalid-option', `${method} requires the reportsApplied option of connect.`);
  }

  /** Resolves with undefined if the step takes longer. */
  #waitAtMost<Result>(ms: number, step: Promise<Result>): Promise<Result | undefined> {
    return new Promise((resolve, reject) => {
      const cancel = this.runtime.clock.after(ms, () => resolve(undefined), 'keep-process-alive');
      step.finally(cancel).then(resolve, reject);
    });
  }

  /**
   * Uses a node's values, unless no quorum has confirmed them and the cached ones are newer. If it uses them, it returns
   * the changes since the cache file was written, which the listeners have not seen.
   */
  #chooseValues(
    nodeValues: InitialValues | undefined,
    fallbackConfigs: readonly ReceivedConfig[] | undefined,
  ): StoredChanges | undefined {
    if (nodeValues && (nodeValues.isConfirmed || nodeValues.index >= this.values.index))
      return this.values.initialize(nodeValues);
    this.#startWithoutNode(fallbackConfigs);
    return undefined;
  }

  /** Compares the fallback file and the overrides file with the chosen values. */
  #checkLocalFiles(fallbackConfigs: readonly ReceivedConfig[] | undefined): void {
    if (fallbackConfigs && this.values.source === 'live')
      this.#fallback?.checkAgainstNode(fallbackConfigs, [...this.values.configs.keys()]);
    this.settings.overrides?.check((key) => this.values.find(key)?.text);
  }

  /** Starts the steps that a start can do without. `start` waits for them briefly, and they continue afterwards. */
  #startOptionalSteps(isConfirmed: boolean, missedChanges: StoredChanges | undefined): readonly Promise<void>[] {
    const steps: Promise<void>[] = [];
    if (this.#cache && this.values.source === 'live') steps.push(this.#cacheAndReplay(this.#cache, missedChanges));
    if (isConfirmed) {
      // A service that reads its configs only at startup must get the candidates and the warnings too.
      if (this.#candidates) steps.push(this.#candidates.firstResponse);
      steps.push(this.#defaultsCheck.run(this.#shutdown.signal));
    }
    return steps;
  }

  /**
   * Writes the cache file immediately, because a signal may end the process right after `connect`. The missed changes
   * are replayed only after that write: a listener may exit the process on a change, and with the old values still in
   * the file, it would do so at every start.
   */
  async #cacheAndReplay(cache: CacheFile, missedChanges: StoredChanges | undefined): Promise<void> {
    const isWritten = await cache.flush(this.values);
    if (isWritten && missedChanges) this.values.replay(missedChanges);
  }

  /**
   * After a start without confirmed values, the stream delivers the missed changes. For the reason given at
   * `#cacheAndReplay`, each is cached before its listeners run, until the values are as recent as this call.
   */
  #saveMissedChanges(): void {
    const { values } = this;
    const { clock } = this.runtime;
    const startedAt = clock.now();
    let isCatchingUp = true;
    values.beforeListeners(() => {
      if (isCatchingUp) this.#cache?.writeBlocking(values);
      isCatchingUp &&= values.ageMs > clock.now() - startedAt;
    });
  }

  #startWatching(): void {
    const { values } = this;
    values.onChange(() => {
      this.#cache?.save(values);
      // A resync without changes and a finished rollout call no listener, so the service will not confirm them.
      if (this.#applied.value === values.index || this.trials.all.length > 0) this.reports.scheduleReport();
    });
    void this.#connection.run(this.#shutdown.signal);
    if (this.settings.rollouts) this.#countSignals();
    // The agent's reads do not show when its service reads, so it knows only the configs that wait for a turn.
    const { service } = this.runtime;
    if (this.settings.rollouts && (!service || service.findUnreadKeys))
      this.#restarts.start(() => this.reports.scheduleReport(), this.#shutdown.signal);
    this.#removeExitHandlers = onNormalExit({
      onIdle: () => this.#cache?.flushIfScheduled(values),
      prepareGoodbye: () => (this.#needsGoodbyeAtExit() ? this.reports.prepareLeaving() : []),
    });
  }

  /** Without a goodbye, a rollout would count a finished job or a redeployment as a crash. */
  #needsGoodbyeAtExit(): boolean {
    const isExpected = this.settings.rollouts || this.#closing !== undefined;
    return isExpected && !this.#hasFailed();
  }

  /** A process that ends after a failure says no goodbye, so that the nodes count it as lost. */
  #hasFailed(): boolean {
    return this.#trialReports.hasUndeliveredRejection || hasJustCrashed();
  }

  #countSignals(): void {
    const source = this.runtime.signalSource ?? this.#measureProcess();
    if (!source) return;
    const history = new SignalHistory(source, this.runtime.clock);
    this.#shutdown.signal.addEventListener('abort', () => history.stop());
    this.#trialReports.setSignalHistory(history);
    this.windows.setSignalHistory(history);
    this.#restarts.setSignalHistory(history);
  }

  #measureProcess(): SignalSource | undefined {
    if (!this.settings.signals) return undefined;
    const signals = ProcessSignals.acquire(this.runtime.clock);
    this.#shutdown.signal.addEventListener('abort', () => signals.release());
    return { read: () => ({ ...signals.read(), ...this.outcomes.read() }) };
  }

  get #keysWithoutDefault(): readonly string[] {
    const { keys, defaults } = this.settings;
    return keys?.filter((key) => !defaults.has(key)) ?? [];
  }

  /** When no node has sent newer values, uses the first of: the cache, the fallback, a partial read, the defaults. */
  #startWithoutNode(fallbackConfigs: readonly ReceivedConfig[] | undefined): void {
    const { keys, fallback, warn } = this.settings;
    const { service } = this.runtime;
    const { partial, isForbidden, isRejected } = this.#initialRead;
    const detail = this.#describeNodeErrors();
    // The API key does not permit one of the configs. Unlike an outage, that never ends by itself, and a fallback
    // would present the forbidden config as a missing one.
    if (isForbidden) throw new ConfigError('invalid-option', detail);
    if (isRejected && service?.readsOnce) throw new ConfigError('invalid-option', detail);

    // The cached values are already loaded. They win over a partial read too, because the connection catches up right
    // after startup, when listeners can see the changes.
    if (this.values.source === 'cache') return warn(`Started with cached values, which may be stale: ${detail}`);
    if (fallbackConfigs) {
      // A deployment with a wrong key must fail, or it would run unlisted and never get an update. The agent is exempt,
      // because it cannot fail instead: it waits for a new key in its file.
      if (!isRejected || service) {
        this.values.loadFallback(fallbackConfigs.filter(({ key }) => keys?.includes(key) ?? true));
        return warn(`Started with the values in ${fallback}, which may be stale: ${detail}`);
      }
      warn('Not using the fallback file, because the nodes reject the API key.');
    }
    if (partial) {
      this.values.replacePartial(partial);
      return warn(describeUnavailable(partial.unavailable, detail));
    }
    this.#startWithDefaults(detail);
  }

  /** Throws `no-values` unless there are defaults, and every config in `keys` has one. */
  #startWithDefaults(detail: string): void {
    const { defaults, warn } = this.settings;
    const hasDefaults = defaults.size > 0;
    const withoutDefault = this.#keysWithoutDefault;
    if (hasDefaults && withoutDefault.length === 0) return warn(`Started with the defaults: ${detail}`);
    const noDefaults = hasDefaults ? `no defaults for ${withoutDefault.join(', ')}` : 'no defaults';
    throw new ConfigError(
      'no-values',
      `Could not load the configs from any node, and there are no cached values and ${noDefaults}: ${detail}`,
    );
  }

  #describeNodeErrors(): string {
    const errors = [...this.#initialRead.errorsByNode.values()].join('; ').trim();
    const reasons = errors || `no node responded within ${this.settings.waitMs} ms`;
    return /[.?]$/.test(reasons) ? reasons : `${reasons}.`;
  }
}
