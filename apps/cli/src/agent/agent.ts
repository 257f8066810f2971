// The agent's main loop. It writes each change to the service's files, and reloads or restarts the service.
// applied-reports.ts decides when the cluster learns that the values are applied.
//
// - A candidate is a value that a rollout is trying. Rejecting it halts the rollout.
// - A marked file may hold a candidate (see outputs/marker.ts), so the agent must restore it before it exits.
// - A reload is one run of the actions `--signal`, `--reload` and `--restart`. A load is a reload or a start.
// - The service is held down after a failed start, until the agent starts it again.
// - A turn is the cluster's permission to restart. A change is untried while it waits for one.
// - Positions are the log indexes, one for each watched project, that the values are complete up to.
//
// A change passes through `#onChange`, which wakes `#syncLoop`. That loop calls `#write`, which updates the files and
// schedules a reload. `ReloadScheduler` runs the reload in its own loop, and then calls `#onReloaded`.
import { setTimeout as wait } from 'node:timers/promises';
import { Backoff } from '@config-guardian/values';
import { type Signal, withSignalHandler, isStopSignal } from '../terminal/signals';
import { toConfigVariables } from '../processes/config-variables';
import { initWarning } from '../processes/init-process';
import { AgentLog } from './agent-log';
import { findFinishedAfter } from './agent-values';
import { AppliedReports } from './applied-reports';
import { formatSeconds } from './delays';
import { type ConsulPort, openConsulPort } from './consul/consul-port';
import { createRequestCounter, type RequestCounter } from './counter/request-counter';
import { type Validation, type WriteResult, FileSync } from './file-sync';
import { HealthCheck } from './health-check';
import type { OpenPort } from './http/listener';
import { openPort } from './http/open-port';
import { ServiceMetrics } from './metrics/service-metrics';
import { Mutex } from './mutex';
import { refuseUnnamedConfigs } from './refuse-unnamed-configs';
import { describeMissingProc } from './reload/processes';
import { createReloadActions } from './reload/reload-actions';
import { type ReloadAction, ReloadScheduler } from './reload/reload-scheduler';
import { createValidation } from './reload/validation';
import { ServedValues } from './served-values';
import { Service, type ServiceListener, type ServiceVariables } from './service';
import { isGood, isPortClosed, type Probe } from './service-probe';
import { buildServiceVariables } from './service-variables';
import type { AgentSettings, TurnSettings } from './settings/agent-settings';
import { StartRetries } from './start-retries';
import { selectDelivered } from './turns/delivered-configs';
import { openReadyPort } from './turns/ready-port';
import { RunningValues } from './turns/running-values';
import { ServiceLoads } from './turns/service-loads';
import { ServiceTurns } from './turns/service-turns';
import { reportsUnreadFiles, UnreadCandidates } from './unread-candidates';
import { Wakeup } from './wakeup';
import { WatchedProjects } from './watched-projects';
import { hasAcceptedUpdates, isComplete, type WriteStart } from './write-attempt';

const [minBackoffMs, maxBackoffMs] = [1_000, 60_000];
/** How often the agent checks for deleted or edited files, finished rollouts and a restored connection. */
const checkIntervalMs = 2_000;
/**
 * A service reads its files shortly after a signal or a start, and does not report when it is done. Files that are yet
 * to be validated stay out of its way for this long.
 */
const readingTimeMs = 1_000;
/** Without `--health`, a service that reads from a port, typically a JVM, gets this long to start. */
const startupMs = 60_000;
const validationFailure = '--validate failed for this or another config';

/** Runs the agent and resolves with its exit code. */
export async function runAgent(settings: AgentSettings): Promise<number> {
  await refuseUnnamedConfigs(settings);
  return new Agent(settings).run();
}

/** Keeps files and the service in sync with the configs, and triggers reloads, until it is stopped. */
class Agent {
  readonly #log: AgentLog;
  readonly #shutdown = new AbortController();
  readonly #wakeup = new Wakeup();
  readonly #projects: WatchedProjects;
  readonly #served: ServedValues;
  readonly #files: FileSync;
  readonly #actions: readonly ReloadAction[];
  readonly #reloads: ReloadScheduler;
  readonly #service: Service | undefined;
  readonly #retries: StartRetries | undefined;
  readonly #validate: Validation | undefined;
  readonly #health: HealthCheck | undefined;
  readonly #metrics: ServiceMetrics | undefined;
  readonly #counter: RequestCounter | undefined;
  readonly #reports: AppliedReports;
  readonly #loads: ServiceLoads;
  readonly #turns: ServiceTurns | undefined;
  readonly #unreadCandidates: UnreadCandidates | undefined;
  /**
   * Keeps file writes from running while a finished reload checks whether more reloads are pending. With `--validate`,
   * it also keeps reloads from seeing files that have not passed yet.
   */
  readonly #mutex = new Mutex();
  #consulPort: ConsulPort | undefined;
  /** The configs that have changed since the last complete write. Only their candidates can cause a write to fail. */
  #unwrittenKeys = new Set<string>();
  /**
   * Whether the service may still run with a candidate that its files or the ports no longer have. If so, the agent
   * reloads the service once more before it exits.
   */
  #mayRunStaleCandidate = false;
  #hasFailedValidation = false;
  /** Whether a config has changed since the last write began. */
  #hasUpdates = false;
  /** Whether a Spring client has read from `--listen`. */
  #hasSpringClient = false;
  /** When the service was last started or reloaded. */
  #loadedAt = -Infinity;

  /**
   * Several parts get callbacks that use parts created after them, such as `#turns`, `#loads` and `#reloads`. None of
   * these callbacks is called before `run`.
   */
  constructor(private readonly settings: AgentSettings) {
    const { service, restart, stopTimeoutMs, health, metrics, turns } = settings;
    const log = new AgentLog(settings.log);
    this.#log = log;
    const findUnreadKeys = (): readonly string[] => this.#unreadCandidates?.keys ?? this.#turns?.unreadKeys ?? [];
    const isUnready = (): boolean => this.#turns?.isUnready ?? false;
    this.#projects = new WatchedProjects(settings, log, (keys) => this.#onChange(keys), findUnreadKeys, isUnready);
    this.#served = new ServedValues(this.#projects);
    const variables = (): ServiceVariables =>
      restart ? buildServiceVariables(this.#served, this.#projects.failures, settings, log) : toConfigVariables([]);
    this.#service = service && new Service(service, variables, stopTimeoutMs, log, this.#createServiceListener());
    if (this.#service && turns?.readyListen !== undefined)
      this.#retries = new StartRetries(this.#service, () => this.#startAgain(), log);
    this.#validate =
      settings.validateCommands.length > 0 ? createValidation(settings, this.#shutdown.signal) : undefined;
    this.#health =
      health &&
      new HealthCheck(health, {
        onProbe: (probe) => this.#onProbe(probe),
        onUnhealthy: (reason) => this.#onUnhealthy(reason),
        isHeldDown: () => this.#service?.isHeldDown ?? false,
      });
    this.#metrics = metrics && new ServiceMetrics(metrics, log, this.#health);
    const isRunning = (): boolean => this.#service?.isRunning ?? false;
    this.#counter = createRequestCounter(settings, { log, isRunning, health: this.#health });
    this.#reports = new AppliedReports({
      projects: this.#projects,
      service: this.#service,
      health: this.#health,
      log,
      isReloadDone: (sequence) => this.#reloads.isDone(sequence),
      hasTriedCandidates: () => this.#triedCandidates.length > 0,
    });
    const actions = this.#createActions();
    this.#actions = actions;
    this.#files = new FileSync(settings, actions.length > 0, log);
    const hadFiles = this.#files.allFilesExist;
    if (reportsUnreadFiles(settings))
      this.#unreadCandidates = new UnreadCandidates(settings, hadFiles, () => this.#served.inspect(), log);
    this.#loads = this.#createLoads(hadFiles);
    if (service || actions.length > 0) this.#projects.reportService((project) => this.#loads.describe(project));
    if (turns) {
      this.#turns = this.#createTurns(turns, hadFiles);
      this.#projects.failures.trackTurns(this.#loads.running);
    }
    this.#reloads = this.#createReloadScheduler();
  }

  async run(): Promise<number> {
    const { signal } = this.#shutdown;
    return withSignalHandler(
      (received) => this.#handleSignal(received),
      async () => {
        const { port: portSettings, consul } = this.settings;
        this.#logStartupWarnings();
        // Open the port first, so that health probes get a response before the configs are loaded.
        const onSpringRead = (): void => void (this.#hasSpringClient = true);
        const warn = (message: string): void => this.#log.warn(message);
        const port = portSettings && (await openPort(portSettings, this.#served, { onSpringRead, warn }));
        if (port) this.#log.info(`Listening on ${port.address}.`);
        signal.addEventListener('abort', () => this.#wakeup.notify());
        void this.#service?.ended.then((exitCode) => {
          this.#turns?.onExit(exitCode);
          this.#shutdown.abort();
        });
        let readyPort: OpenPort | undefined;
        try {
          readyPort = await this.#openReadyPort();
          this.#consulPort = consul && (await openConsulPort(consul, this.#served, this.#log));
          if (this.#consulPort) this.#log.info(`Serving Consul KV on ${this.#consulPort.address}.`);
          const isConnected = await this.#projects.connect(signal, this.#metrics ?? this.#counter?.counts);
          if (isConnected) await this.#watch(signal);
          return this.#service?.isStarted ? await this.#service.ended : 0;
        } finally {
          this.#shutdown.abort();
          this.#counter?.close();
          await this.#files.waitForCleanup();
          await Promise.all([port?.close(), readyPort?.close(), this.#consulPort?.close()]);
        }
      },
    );
  }

  #logStartupWarnings(): void {
    const { service, reloadCommands, signals } = this.settings;
    const warning = initWarning();
    if (warning !== undefined && (service || reloadCommands.length > 0)) this.#log.warn(warning);
    const procWarning = describeMissingProc();
    if (procWarning !== undefined && signals.length > 0) this.#log.warn(procWarning);
  }

  async #openReadyPort(): Promise<OpenPort | undefined> {
    const listen = this.settings.turns?.readyListen;
    if (listen === undefined || !this.#turns) return undefined;
    const port = await openReadyPort(listen, this.#turns);
    this.#log.info(`Serving /ready and /live on ${port.address}.`);
    return port;
  }

  #onChange(keys: readonly string[]): void {
    for (const key of keys) this.#unwrittenKeys.add(key);
    this.#loads.running.recordChange(keys);
    this.#turns?.onChange();
    this.#hasUpdates = true;
    this.#consulPort?.notifyChange();
    this.#wakeup.notify();
  }

  /** Runs the agent's loops until `signal` is aborted, and then cleans up. */
  async #watch(signal: AbortSignal): Promise<void> {
    this.#consulPort?.notifyChange();
    this.#unwrittenKeys = new Set(this.#projects.keys());
    // Nothing records which values an external service read from the ports of the previous agent.
    const mayHaveOldPortValues = this.#reloadsAfterEveryChange && !this.#service;
    if (this.#files.hasPendingReload || mayHaveOldPortValues) this.#reloads.schedule();
    const checkTimer = setInterval(() => this.#checkFilesAndNodes(), checkIntervalMs);
    void this.#health?.run(signal);
    void this.#metrics?.run(signal);
    const loops = [this.#syncLoop(), this.#reloads.run(signal)];
    if (this.#retries) loops.push(this.#retries.run(signal));
    await Promise.all(loops).finally(() => clearInterval(checkTimer));

    // The agent is stopping. A service that reads from the ports has no marked file that would show its candidates.
    if (this.#reloadsAfterEveryChange)
      this.#mayRunStaleCandidate ||= this.#projects.candidatesInUse.length > 0 || !this.#reloads.isDone();
    await this.#turns?.close();
    // Closing removes the candidates immediately, so the files can be restored while the last reports are sent.
    await Promise.all([this.#projects.close(), this.#restoreFiles()]);
  }

  /** Puts the published values back, because nothing would remove a candidate if its rollout halted after the exit. */
  async #restoreFiles(): Promise<void> {
    // `#shutdown` has already been aborted, so the last validation and reload need a new signal.
    const { signal } = new AbortController();
    if (this.#files.hasMarkedFile) {
      const validate = this.#validate && createValidation(this.settings, signal);
      const { problems, hasChanged } = await this.#files.write(this.#projects, validate);
      for (const problem of problems) this.#log.warn(problem);
      this.#mayRunStaleCandidate ||= hasChanged;
    }
    // A child has exited by now, but any other service outlives the agent.
    if (this.#service || !this.#mayRunStaleCandidate) return;
    // A service that has only waited for its turn must not be given the change now.
    if (!this.#turns || this.#loads.running.mayRunCandidate) await this.#reloadOnce(signal);
  }

  async #reloadOnce(signal: AbortSignal): Promise<void> {
    const changedAt = performance.now();
    let hasFailed = false;
    for (const action of this.#actions)
      try {
        this.#log.info(await action.run(changedAt, signal));
      } catch (error) {
        hasFailed = true;
        this.#log.warn(
          `${(error as Error).message} If the service is running, reload it: it may still use a candidate.`,
        );
      }
    if (!hasFailed) this.#files.clearPendingReload();
  }

  #checkFilesAndNodes(): void {
    this.#projects.logReconnection();
    if (this.#files.checkForDamage()) this.#wakeup.notify();
    // A finished rollout changes no content, but the files that held its candidates must lose their markers.
    if (this.#projects.forgetEndedCandidates()) this.#wakeup.notify();
  }

  #handleSignal(signal: Signal): void {
    if (isStopSignal(signal)) {
      this.#loads.onStopOrdered();
      this.#turns?.stop();
    }
    if (this.#service?.isStarted) return this.#service.forwardSignal(signal);
    if (signal === 'SIGWINCH') return;
    if (!isStopSignal(signal) && signal !== 'SIGHUP')
      return this.#log.info(`Ignored ${signal}: there is no service to forward it to.`);
    this.#log.info(`Received ${signal}, shutting down.`);
    this.#loads.onStopOrdered();
    this.#turns?.stop();
    return this.#shutdown.abort();
  }

  /** Syncs the files at startup, after each change, and after a failure. */
  async #syncLoop(): Promise<void> {
    const backoff = new Backoff(minBackoffMs, maxBackoffMs);
    this.#wakeup.notify();
    for (let retryInMs = Infinity; ;) {
      await this.#wakeup.wait(retryInMs);
      if (this.#shutdown.signal.aborted) return;
      const result = await this.#mutex.runExclusive(() => this.#write());
      const needsRetry = this.#needsRetry(result);
      retryInMs = needsRetry ? backoff.next() : Infinity;
      // A stop signal may have arrived during the write.
      if (this.#shutdown.signal.aborted) return;
      this.#retries?.notify();
      for (const problem of result.problems) this.#log.warn(`${problem} Retrying in ${formatSeconds(retryInMs)}.`);
      if (!needsRetry) backoff.reset();
      if (this.#canStartAfter(result) && this.#service?.isStarted === false) this.#start(this.#service);
    }
  }

  /** Whether to repeat a write even if no config changes. */
  #needsRetry({ problems, hasKeptNewerFile }: WriteResult): boolean {
    // A validation puts the invalid files in place for a moment. A failed one is therefore retried only while some
    // files are missing, and otherwise waits for the next change.
    const lacksValidFiles = this.#hasFailedValidation && !this.#files.allFilesExist;
    return problems.length > 0 || hasKeptNewerFile || lacksValidFiles;
  }

  /** Whether a write has left the files ready for the service's first start. */
  #canStartAfter({ problems, hasMissingConfig }: WriteResult): boolean {
    // After a rejected candidate, the next write has the values to start with.
    const awaitsValidValues = this.#hasFailedValidation && this.#hasUpdates;
    return problems.length === 0 && !hasMissingConfig && !this.#awaitsConfig && !awaitsValidValues;
  }

  /** Retries a failed start. Waits for a running write, because the service must read only complete and valid files. */
  #startAgain(): Promise<void> {
    return this.#mutex.runExclusive(async () => {
      if (!this.#service?.isHeldDown) return;
      const problem = this.#service.findProblemWithNewValues();
      if (problem === undefined) this.#start(this.#service);
      else this.#log.warn(`The service stays down. ${problem}`);
    });
  }

  #start(service: Service): void {
    service.start();
    this.#loadedAt = performance.now();
    this.#health?.expectStart();
    this.#turns?.onStartWithoutTurn();
    this.#unreadCandidates?.onStarted();
    this.#reports.update();
  }

  /** Writes the current values to the files, schedules any reload, and passes the result to the other parts. */
  async #write(): Promise<WriteResult> {
    const remainingMs = this.#loadedAt + readingTimeMs - performance.now();
    if (this.#validate && remainingMs > 0) await wait(remainingMs);

    const start = this.#beginWrite();
    const result = await this.#files.write(this.#projects, this.#validate);

    const hasReplacedCandidate = start.wasMarked && result.hasChanged;
    this.#mayRunStaleCandidate ||= hasReplacedCandidate;
    if (!isComplete(result)) for (const key of start.changedKeys) this.#unwrittenKeys.add(key);
    this.#reportWriteFailures(result, start.rejections);
    const haveServedValuesChanged = this.#served.holdBack(this.#files.lastValidConfigs);
    if (haveServedValuesChanged) this.#consulPort?.notifyChange();
    this.#scheduleReloadIfNeeded(start, result);
    this.#announceWrite(start, result, hasReplacedCandidate);
    return result;
  }

  /** A change that arrives during the write sets `#hasUpdates` and `#unwrittenKeys` again, for the next write. */
  #beginWrite(): WriteStart {
    const { positions } = this.#projects;
    const startedAt = performance.now();
    const wasUpdated = this.#hasUpdates;
    this.#hasUpdates = false;
    const changedKeys = this.#unwrittenKeys;
    this.#unwrittenKeys = new Set();
    const wasMarked = this.#files.hasMarkedFile;
    const { rejections } = this.#projects;
    return { positions, startedAt, wasUpdated, changedKeys, wasMarked, rejections };
  }

  /** Notifies the parts that track the service's values. Any reload must have been scheduled by now. */
  #announceWrite({ positions, startedAt }: WriteStart, result: WriteResult, hasReplacedCandidate: boolean): void {
    this.#unreadCandidates?.onWritten();
    const needsReload = !this.#reloads.isDone();
    this.#loads.onWritten({
      configs: selectDelivered(this.#served.inspect(), this.settings, this.#reloadsAfterEveryChange),
      unwrittenKeys: this.#unwrittenKeys,
      hasChangedFiles: result.hasChanged,
      hasReplacedCandidate,
      needsReload,
      hasRejectedChange: this.#reports.hasRejection,
    });
    this.#turns?.onWritten({ index: positions[0] ?? 0, needsReload });
    if (isComplete(result) && !this.#reports.hasRejection && !this.#awaitsConfig)
      this.#reports.addWrite({ positions, startedAt, reload: this.#reloads.latestSequence });
  }

  #reportWriteFailures(result: WriteResult, rejections: ReadonlyMap<string, string>): void {
    const { problems, validationError, rejectedKeys = [] } = result;
    const [problem] = problems;
    const invalidKeys = [...rejectedKeys, ...result.unrenderableKeys, ...rejections.keys()];
    if (!this.#isStopping) this.#projects.failures.onWrite(invalidKeys);
    this.#hasFailedValidation = validationError !== undefined;
    if (validationError !== undefined) {
      // Stopping the agent terminates a validation, which says nothing about the candidate.
      if (!this.#isStopping) this.#projects.rejectCandidates(validationError, [...rejectedKeys]);
      this.#log.warn(validationError, { keys: rejectedKeys });
    }
    for (const [key, rejection] of rejections) this.#projects.rejectCandidates(rejection, [key]);
    const [firstRejection] = rejections.values();
    this.#reports.setRejection(this.#hasFailedValidation ? validationFailure : firstRejection);
    const warnings = [...rejections].map(([key, rejection]) => `Rejected the change of ${key}: ${rejection}`);
    this.#log.warnIfNew('rejections', warnings);
    if (problem !== undefined && !this.#isStopping) this.#projects.rejectCandidates(problem, [...this.#unwrittenKeys]);
  }

  #scheduleReloadIfNeeded(start: WriteStart, result: WriteResult): void {
    const hasChangedFiles = result.hasChanged;
    const hasNewValues = hasAcceptedUpdates(start, result);
    const candidates = this.#projects.candidatesInUse;
    // A possible fix restarts the health timeout. A change to another config must not do that for a failing candidate.
    const mayBeFix = candidates.length === 0 || candidates.some((key) => start.changedKeys.has(key));
    if ((hasChangedFiles || hasNewValues) && mayBeFix) this.#health?.expectChange();
    // The service may have read any field from the agent's ports when it started.
    const hasPorts = this.settings.port ?? this.settings.consul;
    if (hasChangedFiles || (hasNewValues && hasPorts)) this.#service?.markOutdated();
    const reloadsWithoutFileChange =
      this.#reloadsAfterEveryChange || (this.settings.restart && this.#service?.needsRestart());
    if (hasChangedFiles || (hasNewValues && reloadsWithoutFileChange)) this.#reloads.schedule();
  }

  #onReloaded(sequence: number): void {
    this.#metrics?.expectRestart();
    this.#projects.failures.onReloaded();
    if (sequence === this.#reloads.latestSequence) {
      this.#files.clearPendingReload();
      this.#mayRunStaleCandidate = false;
      // The turn may have ended without a restart, because the values returned to those that the service runs with.
      if (this.#turns && this.#loads.running.outdatedKeys.length === 0) this.#service?.markCurrent();
      this.#loads.onUpToDate();
    }
    this.#reports.update();
  }

  /**
   * Whether `--signal` and `--reload` are for a service that reads from the agent's ports. With files, `--listen` alone
   * does not imply that: programs rely on being reloaded only when a file changes.
   */
  get #reloadsAfterEveryChange(): boolean {
    const { files, folder, signals, reloadCommands, consul } = this.settings;
    const readsFromPort = (files.length === 0 && folder === undefined) || consul !== undefined || this.#hasSpringClient;
    return readsFromPort && signals.length + reloadCommands.length > 0;
  }

  /** Whether the service has finished starting. Until then, a failed `--reload` says nothing about the candidates. */
  get #isServiceUp(): boolean {
    const startedAt = this.#service?.startedAt;
    if (startedAt === undefined) return !this.#service && this.#health?.wasEverGood === true;
    if (this.#health) return this.#health.wasGoodAfter(startedAt);
    return !this.#reloadsAfterEveryChange || performance.now() - startedAt >= startupMs;
  }

  /** The candidates in use, except for those that wait for a turn. */
  get #triedCandidates(): readonly string[] {
    return this.#projects.candidatesInUse.filter((key) => !this.#turns || !this.#loads.running.isUntried(key));
  }

  get #awaitsConfig(): boolean {
    return this.#projects.status.missing !== undefined;
  }

  get #isStopping(): boolean {
    return this.#shutdown.signal.aborted || (this.#service?.isEnding ?? false);
  }

  #onProbe(probe: Probe): void {
    const { error } = probe;
    this.#projects.failures.onProbe(isGood(probe));
    if (error !== undefined && isPortClosed(error)) this.#loads.onPortClosed();
    this.#turns?.onProbe(probe);
    this.#unreadCandidates?.onProbe(error);
    this.#reports.onProbe(probe);
    if (!isGood(probe)) return;
    this.#retries?.onGoodProbe();
    this.#log.warnIfNew('health', []);
  }

  #onUnhealthy(reason: string): void {
    if (this.#isStopping) return;
    this.#log.warnIfNew('health', [reason]);
    this.#projects.failures.onUnhealthy();
    this.#turns?.onUnhealthy();
    // Before the reload, the service may not have the candidates. A failed reload counts: a candidate that crashes the
    // service leaves no process to signal. With turns, `#triedCandidates` already omits those that are not loaded.
    if (this.#reloads.wasAttempted || this.#turns) this.#projects.rejectCandidates(reason, this.#triedCandidates);
  }

  #createServiceListener(): ServiceListener {
    return {
      prepareStart: (environment) => this.#counter?.prepareStart(environment),
      onStarted: () => {
        this.#loads.onStarted();
        this.#metrics?.onStarted();
      },
      onReplacing: () => this.#loads.onStopOrdered(),
      onCrash: (reason, exitCode) => {
        this.#turns?.onExit(exitCode);
        this.#projects.failures.onCrash();
        this.#projects.rejectCandidates(reason, this.#triedCandidates);
      },
      isFailedStart: (startedAt) => this.#retries !== undefined && !this.#health?.wasGoodAfter(startedAt),
      onFailedStart: (reason, exitCode) => {
        this.#turns?.onFailedStart(exitCode);
        this.#projects.failures.onFailedStart();
        this.#projects.rejectCandidates(reason, this.#triedCandidates);
        this.#reports.onFailedStart(exitCode);
        this.#retries?.notify();
      },
    };
  }

  #createLoads(hadFiles: boolean): ServiceLoads {
    const projects = this.#projects;
    const now = (): number => performance.now();
    const running = new RunningValues(now, (key, config) => findFinishedAfter(projects, key, config) !== undefined);
    const { restart, signals, reloadCommands } = this.settings;
    const hasReloads = signals.length + reloadCommands.length > 0;
    const options = { hasChild: this.#service !== undefined, restartsChild: restart, hasReloads, hadFiles };
    return new ServiceLoads(running, options, {
      now,
      getReceivedValues: () => projects.receivedValues,
      onLoadOrStop: () => projects.sendReports(),
      onValuesChange: () => projects.scheduleReports(),
    });
  }

  #createTurns(turns: TurnSettings, hadFiles: boolean): ServiceTurns {
    return new ServiceTurns(this.settings, turns, this.#loads.running, {
      projects: this.#projects,
      health: this.#health,
      service: this.#service,
      log: this.#log,
      reports: this.#reports,
      hadFiles,
      isServiceUp: () => this.#isServiceUp,
    });
  }

  #createReloadScheduler(): ReloadScheduler {
    return new ReloadScheduler(this.#actions, {
      log: this.#log,
      spreadMs: this.settings.spreadMs,
      random: Math.random,
      gate: this.#turns,
      // `#loads` comes first, because `#turns` reads the running values that `#loads` updates.
      observers: this.#turns ? [this.#loads, this.#turns] : [this.#loads],
      onDone: (sequence) => this.#mutex.runExclusive(async () => this.#onReloaded(sequence)),
    });
  }

  #createActions(): readonly ReloadAction[] {
    const actions = createReloadActions(this.settings, {
      service: this.#service,
      health: this.#health,
      isServiceUp: () => this.#isServiceUp,
      onFailure: (message) => {
        if (this.#isStopping) return;
        this.#projects.failures.onReloadFailed();
        this.#projects.rejectCandidates(message);
      },
    });
    if (!this.#validate) return actions;
    // A validation puts unchecked files in place, so the service must not reload during one.
    return actions.map((action) => ({
      run: (...args) =>
        this.#mutex.runExclusive(() => action.run(...args).finally(() => (this.#loadedAt = performance.now()))),
    }));
  }
}
