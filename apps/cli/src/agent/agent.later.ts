import { parseStored } from '@config-guardian/values';
import { type Signal, withSignalHandler, isStopSignal } from '../command-line/signals';
import { toConfigVariables } from '../processes/config-variables';
import { initWarning } from '../processes/init-process';
import { describeUnsafeVariables } from '../processes/unsafe-variables';
import { AgentLog } from './agent-log';
import { Backoff, formatSeconds } from './backoff';
import { type WriteResult, FileSync } from './file-sync';
import type { openPort } from './http/open-port.later';
import type { CommandAction } from './reload/command-action.later';
import { type ReloadAction, ReloadScheduler } from './reload/reload-scheduler';
import { SignalAction } from './reload/signal-action';
import type { Service, ServiceVariables } from './service.later';
import type { AgentSettings } from './settings/agent-settings';
import { Wakeup } from './wakeup';
import { type LogPositions, WatchedProjects } from './watched-projects';

/** Runs asynchronous tasks one at a time, in order. */
class Mutex {
  #last: Promise<unknown> = Promise.resolve();

  runExclusive<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#last.then(work);
    this.#last = result.catch(() => undefined);
    return result;
  }
}

const [minBackoffMs, maxBackoffMs] = [1_000, 60_000];
/** How often the agent checks for deleted files and for a restored connection. */
const checkIntervalMs = 2_000;

/**
 * Runs the agent and resolves with its exit code. Optional features are loaded on demand, because the agent runs for
 * months.
 */
export async function runAgent(settings: AgentSettings): Promise<number> {
  const { service, commands, port } = settings;
  return new Agent(settings, {
    ...(service && (await import('./service.later.js'))),
    ...(commands.length > 0 && (await import('./reload/command-action.later.js'))),
    ...(port && (await import('./http/open-port.later.js'))),
  }).run();
}

interface OptionalModules {
  readonly Service?: typeof Service;
  readonly CommandAction?: typeof CommandAction;
  readonly openPort?: typeof openPort;
}

/** Keeps files and the service in sync with the configs, and triggers reloads, until it is stopped. */
class Agent {
  readonly #log: AgentLog;
  readonly #shutdown = new AbortController();
  readonly #wakeup = new Wakeup();
  readonly #projects: WatchedProjects;
  readonly #files: FileSync;
  readonly #reloads: ReloadScheduler;
  readonly #service: Service | undefined;
  /** Keeps file writes from running while a finished reload checks whether more reloads are pending. */
  readonly #mutex = new Mutex();
  /**
   * Log positions whose values are written to the files but not yet reported to the server as applied. Each waits for
   * the reload with the given sequence number.
   */
  #unreportedWrites: readonly { readonly positions: LogPositions; readonly reload: number }[] = [];
  #hasUpdates = false;

  constructor(
    private readonly settings: AgentSettings,
    private readonly modules: OptionalModules,
  ) {
    const { service, restart, stopTimeoutMs, spreadMs } = settings;
    const log = (this.#log = new AgentLog(settings.log));
    this.#projects = new WatchedProjects(settings, log, () => {
      this.#hasUpdates = true;
      this.#wakeup.notify();
    });
    const variables = (): ServiceVariables =>
      restart ? this.#buildServiceVariables() : { variables: {}, fieldsWithNul: [] };
    this.#service = service && modules.Service && new modules.Service(service, variables, stopTimeoutMs, log);
    const actions = this.#createActions();
    this.#files = new FileSync(settings, actions.length > 0, log);
    const onDone = (sequence: number): Promise<void> =>
      this.#mutex.runExclusive(async () => this.#onReloaded(sequence));
    this.#reloads = new ReloadScheduler(actions, { log, spreadMs, random: Math.random, onDone });
  }

  async run(): Promise<number> {
    const { signal } = this.#shutdown;
    return withSignalHandler(
      (received) => this.#handleSignal(received),
      async () => {
        const { port: portSettings, service, commands } = this.settings;
        const warning = initWarning();
        if (warning !== undefined && (service || commands.length > 0)) this.#log.warn(warning);
        // Open the port first, so that health probes get a response before the configs are loaded.
        const port = portSettings && (await this.modules.openPort?.(portSettings, this.#projects));
        if (port) this.#log.info(`Listening on ${port.address}.`);
        signal.addEventListener('abort', () => this.#wakeup.notify());
        void this.#service?.ended.then(() => this.#shutdown.abort());
        try {
          if (await this.#projects.connect(signal)) await this.#watch(signal);
          return this.#service?.isStarted ? await this.#service.ended : 0;
        } finally {
          this.#shutdown.abort();
          await this.#files.waitForCleanup();
          await port?.close();
        }
      },
    );
  }

  async #watch(signal: AbortSignal): Promise<void> {
    if (this.#files.hasPendingReload) this.#reloads.schedule();
    const checkTimer = setInterval(() => this.#checkFilesAndNodes(), checkIntervalMs);
    await Promise.all([this.#syncLoop(), this.#reloads.run(signal)]).finally(() => clearInterval(checkTimer));
    await this.#projects.close();
  }

  #checkFilesAndNodes(): void {
    this.#projects.logReconnection();
    if (this.#files.hasDeletedFile) this.#wakeup.notify();
  }

  #handleSignal(signal: Signal): void {
    if (this.#service?.isStarted) return this.#service.forwardSignal(signal);
    if (signal === 'SIGWINCH') return;
    if (!isStopSignal(signal) && signal !== 'SIGHUP')
      return this.#log.info(`Ignored ${signal}: there is no service to forward it to.`);
    this.#log.info(`Received ${signal}, shutting down.`);
    return this.#shutdown.abort();
  }

  /** Syncs the files at startup, after each change, and after a failure. */
  async #syncLoop(): Promise<void> {
    const backoff = new Backoff(minBackoffMs, maxBackoffMs);
    this.#wakeup.notify();
    for (let retryInMs = Infinity; ;) {
      await this.#wakeup.wait(retryInMs);
      if (this.#shutdown.signal.aborted) return;
      const { problems, hasMissingConfig, hasKeptNewerFile } = await this.#mutex.runExclusive(() => this.#write());
      retryInMs = problems.length > 0 || hasKeptNewerFile ? backoff.next() : Infinity;
      // A stop signal may have arrived during the write.
      if (this.#shutdown.signal.aborted) return;
      for (const problem of problems) this.#log.warn(`${problem} Retrying in ${formatSeconds(retryInMs)}.`);
      if (problems.length > 0) continue;
      if (!hasKeptNewerFile) backoff.reset();
      if (this.#service && !this.#service.isStarted && !hasMissingConfig) this.#service.start();
    }
  }

  async #write(): Promise<WriteResult> {
    const { positions } = this.#projects;
    const hasUpdates = this.#hasUpdates;
    this.#hasUpdates = false;
    const result = await this.#files.write(this.#projects);
    // The service may have read any field from the agent's port when it started.
    if (result.hasChanged || (hasUpdates && this.settings.port)) this.#service?.markOutdated();
    if (result.hasChanged || (hasUpdates && this.settings.restart && this.#service?.isOutdated()))
      this.#reloads.schedule();
    if (result.problems.length === 0 && !result.hasKeptNewerFile) {
      this.#unreportedWrites = [...this.#unreportedWrites, { positions, reload: this.#reloads.latestSequence }];
      this.#reportApplied();
    }
    return result;
  }

  #onReloaded(sequence: number): void {
    if (sequence === this.#reloads.latestSequence) this.#files.clearPendingReload();
    this.#reportApplied();
  }

  /** Reports to the server only versions that the service really has: written, and reloaded if necessary. */
  #reportApplied(): void {
    const applied = this.#unreportedWrites.filter(({ reload }) => this.#reloads.isDone(reload)).at(-1);
    if (!applied) return;
    this.#unreportedWrites = this.#unreportedWrites.filter(({ reload }) => !this.#reloads.isDone(reload));
    this.#projects.reportApplied(applied.positions);
  }

  #createActions(): readonly ReloadAction[] {
    const { signals, commands, reloadTimeoutMs, restart } = this.settings;
    const [service, { CommandAction: Command }] = [this.#service, this.modules];
    const isNeeded = (changedAt: number): boolean => !service?.hasStartedSince(changedAt);
    return [
      ...signals.map((target) => new SignalAction(target)),
      ...(Command ? commands.map((command) => new Command(command, reloadTimeoutMs, { isNeeded })) : []),
      ...(restart && service ? [service] : []),
    ];
  }

  #buildServiceVariables(): ServiceVariables {
    const configs = this.#projects.keys().flatMap((key) => {
      const config = this.#projects.get(key);
      return config ? [{ key, content: parseStored(config.text) }] : [];
    });
    const { safeEnv } = this.settings;
    const { variables, nested, invalidNames, tooLong, fieldsWithNul, unsafe, clashes } = toConfigVariables(
      configs,
      safeEnv,
    );
    const describeSkipped = (reason: string, fields: readonly string[]): readonly string[] =>
      fields.length > 0 ? [`Skipped environment variables because ${reason}: ${fields.join(', ')}.`] : [];
    this.#log.warnIfNew('variables', [
      ...describeSkipped('they are nested', nested),
      ...describeSkipped('their names are invalid', invalidNames),
      ...describeSkipped('they are too long', tooLong),
      ...describeSkipped('they contain a NUL character', fieldsWithNul),
      ...(unsafe.length > 0 ? [describeUnsafeVariables(unsafe, safeEnv)] : []),
      ...clashes.map(
        ({ name, firstKey, secondKey }) =>
          `${firstKey} and ${secondKey} both define ${name}. Using the value from ${firstKey}.`,
      ),
    ]);
    return { variables, fieldsWithNul };
  }
}
