import { parseStored } from '@config-guardian/values';
import type { Signal } from '../command-line/signals';
import { handlingSignals, isStopSignal } from '../command-line/signals';
import { configVariables } from '../programs/config-variables';
import { initWarning } from '../programs/init-process';
import { describeUnsafeVariables } from '../programs/unsafe-variables';
import { AgentLog } from './agent-log';
import { Bell } from './bell';
import type { WriteResult } from './file-upkeep';
import { FileUpkeep } from './file-upkeep';
import type { Positions } from './followed-projects';
import { FollowedProjects } from './followed-projects';
import { GrowingPauses, seconds } from './pauses';
import type { openPort } from './port/open-port.later';
import type { Action } from './reload/reloads';
import { Reloads } from './reload/reloads';
import { SignalAction } from './reload/signal-action';
import type { CommandAction } from './reload/command-action.later';
import type { Service, ServiceVariables } from './service.later';
import type { AgentSettings } from './settings/agent-settings';
import { Turns } from './turns';

const [firstPauseMs, mostPauseMs] = [1_000, 60_000];
/** How often the agent checks for deleted files and for a restored connection. */
const checkMs = 2_000;

/**
 * Runs the agent and resolves with its exit code. Optional features are loaded on demand, because the agent runs for
 * months.
 */
export async function runAgent(settings: AgentSettings): Promise<number> {
  const { service, commands, port } = settings;
  return new Agent(settings, {
    ...(service && (await import('./service.later.js'))),
    ...(commands.length > 0 && (await import('./reload/command-action.later.js'))),
    ...(port && (await import('./port/open-port.later.js'))),
  }).run();
}

interface Loaded {
  readonly Service?: typeof Service;
  readonly CommandAction?: typeof CommandAction;
  readonly openPort?: typeof openPort;
}

/** Keeps files and the service in sync with the configs, and triggers reloads, until it is stopped. */
class Agent {
  readonly #log: AgentLog;
  readonly #end = new AbortController();
  readonly #bell = new Bell();
  readonly #projects: FollowedProjects;
  readonly #files: FileUpkeep;
  readonly #reloads: Reloads;
  readonly #service: Service | undefined;
  /** Prevents file writes while a finished reload checks whether it was the last pending one. */
  readonly #turns = new Turns();
  /** Positions that are written but not yet reported as applied, each with the number of the reload it waits for. */
  #written: readonly { readonly positions: Positions; readonly reload: number }[] = [];
  #hasNews = false;

  constructor(
    private readonly settings: AgentSettings,
    private readonly loaded: Loaded,
  ) {
    const { service, restart, stopTimeoutMs, spreadMs } = settings;
    const log = (this.#log = new AgentLog(settings.log));
    this.#projects = new FollowedProjects(settings, log, () => {
      this.#hasNews = true;
      this.#bell.ring();
    });
    const variables = (): ServiceVariables => (restart ? this.#variables() : { variables: {}, withNul: [] });
    this.#service = service && loaded.Service && new loaded.Service(service, variables, stopTimeoutMs, log);
    const actions = this.#actions();
    this.#files = new FileUpkeep(settings, actions.length > 0, log);
    const onDone = (number: number): Promise<void> => this.#turns.runNext(async () => this.#reloaded(number));
    this.#reloads = new Reloads(actions, { log, spreadMs, random: Math.random, onDone });
  }

  async run(): Promise<number> {
    const { signal } = this.#end;
    return handlingSignals(
      (received) => this.#handle(received),
      async () => {
        const { port: settings, service, commands } = this.settings;
        const warning = initWarning();
        if (warning !== undefined && (service || commands.length > 0)) this.#log.warn(warning);
        // Open the port first, so that health probes get a response before the configs are loaded.
        const port = settings && (await this.loaded.openPort?.(settings, this.#projects));
        if (port) this.#log.info(`Listening on ${port.address}.`);
        signal.addEventListener('abort', () => this.#bell.ring());
        void this.#service?.ended.then(() => this.#end.abort());
        try {
          if (await this.#projects.connect(signal)) await this.#follow(signal);
          return this.#service?.isStarted ? await this.#service.ended : 0;
        } finally {
          this.#end.abort();
          await this.#files.cleanedUp();
          await port?.close();
        }
      },
    );
  }

  async #follow(signal: AbortSignal): Promise<void> {
    if (this.#files.isReloadLeft) this.#reloads.due();
    const checking = setInterval(() => this.#checkFilesAndNodes(), checkMs);
    await Promise.all([this.#keepUp(), this.#reloads.run(signal)]).finally(() => clearInterval(checking));
    await this.#projects.close();
  }

  #checkFilesAndNodes(): void {
    this.#projects.logReturnOfNodes();
    if (this.#files.areGone) this.#bell.ring();
  }

  #handle(signal: Signal): void {
    if (this.#service?.isStarted) return this.#service.passOn(signal);
    if (signal === 'SIGWINCH') return;
    if (!isStopSignal(signal) && signal !== 'SIGHUP')
      return this.#log.info(`Ignored ${signal}: there is no service to forward it to.`);
    this.#log.info(`Received ${signal}, shutting down.`);
    return this.#end.abort();
  }

  /** Syncs the files at startup, after each change, and after a failure. */
  async #keepUp(): Promise<void> {
    const pauses = new GrowingPauses(firstPauseMs, mostPauseMs);
    this.#bell.ring();
    for (let withinMs = Infinity; ;) {
      await this.#bell.heard(withinMs);
      if (this.#end.signal.aborted) return;
      const { problems, isMissing, isKept } = await this.#turns.runNext(() => this.#write());
      withinMs = problems.length > 0 || isKept ? pauses.next() : Infinity;
      // A stop signal may have arrived during the write.
      if (this.#end.signal.aborted) return;
      for (const problem of problems) this.#log.warn(`${problem} Retrying in ${seconds(withinMs)}.`);
      if (problems.length > 0) continue;
      if (!isKept) pauses.reset();
      if (this.#service && !this.#service.isStarted && !isMissing) this.#service.start();
    }
  }

  async #write(): Promise<WriteResult> {
    const { positions } = this.#projects;
    const hasNews = this.#hasNews;
    this.#hasNews = false;
    const result = await this.#files.write(this.#projects);
    // The service may have read any field from the agent's port when it started.
    if (result.hasChanged || (hasNews && this.settings.port)) this.#service?.markOutdated();
    if (result.hasChanged || (hasNews && this.settings.restart && this.#service?.isOutdated())) this.#reloads.due();
    if (result.problems.length === 0 && !result.isKept) {
      this.#written = [...this.#written, { positions, reload: this.#reloads.newest }];
      this.#sayApplied();
    }
    return result;
  }

  #reloaded(number: number): void {
    if (number === this.#reloads.newest) this.#files.forgetReload();
    this.#sayApplied();
  }

  /** Reports to the server only versions that the service really has: written, and reloaded if necessary. */
  #sayApplied(): void {
    const applied = this.#written.filter(({ reload }) => this.#reloads.isDone(reload)).at(-1);
    if (!applied) return;
    this.#written = this.#written.filter(({ reload }) => !this.#reloads.isDone(reload));
    this.#projects.sayApplied(applied.positions);
  }

  #actions(): readonly Action[] {
    const { signals, commands, reloadTimeoutMs, restart } = this.settings;
    const [service, { CommandAction: Command }] = [this.#service, this.loaded];
    const isNeeded = (changedAt: number): boolean => !service?.hasStartedSince(changedAt);
    return [
      ...signals.map((one) => new SignalAction(one)),
      ...(Command ? commands.map((command) => new Command(command, reloadTimeoutMs, { isNeeded })) : []),
      ...(restart && service ? [service] : []),
    ];
  }

  #variables(): ServiceVariables {
    const configs = this.#projects.keys().flatMap((key) => {
      const held = this.#projects.get(key);
      return held ? [{ key, content: parseStored(held.text) }] : [];
    });
    const { safeEnv } = this.settings;
    const { variables, nested, misnamed, long, withNul, unsafe, clashes } = configVariables(configs, safeEnv);
    const leftOut = (why: string, fields: readonly string[]): readonly string[] =>
      fields.length > 0 ? [`Skipped environment variables because ${why}: ${fields.join(', ')}.`] : [];
    this.#log.warnOfNew('variables', [
      ...leftOut('they are nested', nested),
      ...leftOut('their names are invalid', misnamed),
      ...leftOut('they are too long', long),
      ...leftOut('they contain a NUL character', withNul),
      ...(unsafe.length > 0 ? [describeUnsafeVariables(unsafe, safeEnv)] : []),
      ...clashes.map(
        ({ name, first, other }) => `${first} and ${other} both define ${name}. Using the value from ${first}.`,
      ),
    ]);
    return { variables, withNul };
  }
}
