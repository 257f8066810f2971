import { parseStored } from '@config-guardian/values';
import type { Signal } from '../command-line/signals';
import { handlingSignals } from '../command-line/signals';
import { exitCodes } from '../command-line/stopped';
import { configVariables } from '../programs/config-variables';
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
import type { Service } from './service.later';
import type { AgentSettings } from './settings/agent-settings';
import { Turns } from './turns';

const [firstPauseMs, mostPauseMs] = [1_000, 60_000];
/** How often the agent checks whether its files and the nodes are there. */
const checkMs = 2_000;

/** Resolves with the exit code when the agent has ended. */
export const runAgent = (settings: AgentSettings): Promise<number> =>
  settings.once ? writeOnce(settings) : keepUp(settings);

/** For an init container, or what systemd runs before a service. */
async function writeOnce(settings: AgentSettings): Promise<number> {
  const log = new AgentLog(settings.log);
  const projects = new FollowedProjects(settings, log, () => undefined);
  // Whoever reloads the service is told what this run has changed.
  const files = new FileUpkeep(settings, settings.signals.length + settings.commands.length > 0, log);
  if (!(await projects.connect(AbortSignal.timeout(settings.waitMs)))) {
    const late = `No node has told the configs within ${seconds(settings.waitMs)}`;
    log.warn(files.areThere ? `${late}: the files stay as they are.` : `${late}, and there are no files from before.`);
    return files.areThere ? 0 : exitCodes.failed;
  }
  const { problems, isMissing } = await files.write(projects);
  for (const problem of problems) log.warn(problem);
  await projects.close();
  return problems.length > 0 || isMissing ? exitCodes.failed : 0;
}

/** What only some settings need is loaded with them, because the agent stays for months. */
async function keepUp(settings: AgentSettings): Promise<number> {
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

/** Keeps files, the service and what has to be reloaded as the configs are, until it is ended. */
class Agent {
  readonly #log: AgentLog;
  readonly #end = new AbortController();
  readonly #bell = new Bell();
  readonly #projects: FollowedProjects;
  readonly #files: FileUpkeep;
  readonly #reloads: Reloads;
  readonly #service: Service | undefined;
  /** Files are not written while a reload decides whether it was the last that was due. */
  readonly #turns = new Turns();
  /** What is written, with the number of the reload that it needs. */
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
    const variables = (): Readonly<Record<string, string>> => (restart ? this.#variables() : {});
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
        const { port: settings } = this.settings;
        // Probes ask it before there are values.
        const port = settings && (await this.loaded.openPort?.(settings, this.#projects));
        if (port) this.#log.info(`Listens at ${port.address}.`);
        signal.addEventListener('abort', () => this.#bell.ring());
        void this.#service?.ended.then(() => this.#end.abort());
        try {
          if (await this.#projects.connect(signal)) await this.#follow(signal);
          return this.#service?.isStarted ? await this.#service.ended : 0;
        } finally {
          this.#end.abort();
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
    this.#log.info(`Ends because of ${signal}.`);
    return this.#end.abort();
  }

  /** Brings the files up to date at the start, after each change, and again after a failure. */
  async #keepUp(): Promise<void> {
    const pauses = new GrowingPauses(firstPauseMs, mostPauseMs);
    this.#bell.ring();
    for (let withinMs = Infinity; ;) {
      await this.#bell.heard(withinMs);
      if (this.#end.signal.aborted) return;
      const { problems, isMissing, isKept } = await this.#turns.runNext(() => this.#write());
      withinMs = problems.length > 0 || isKept ? pauses.next() : Infinity;
      for (const problem of problems) this.#log.warn(`${problem} Trying again in ${seconds(withinMs)}.`);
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
    if (result.hasChanged || (hasNews && this.settings.restart)) this.#reloads.due();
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

  /** The nodes list what the service really has: written, and reloaded if that is needed. */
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
      ...(Command ? commands.map((command) => new Command(command, reloadTimeoutMs, isNeeded)) : []),
      ...(restart && service ? [service] : []),
    ];
  }

  #variables(): Readonly<Record<string, string>> {
    const configs = this.#projects.keys().flatMap((key) => {
      const held = this.#projects.get(key);
      return held ? [{ key, content: parseStored(held.text) }] : [];
    });
    const { variables, nested, misnamed, long, clashes } = configVariables(configs);
    const warnOfLeftOut = (why: string, places: readonly string[]): void => {
      if (places.length > 0) this.#log.warn(`Not among the variables, because ${why}: ${places.join(', ')}.`);
    };
    warnOfLeftOut('they are nested', nested);
    warnOfLeftOut('no variable can have such a name', misnamed);
    warnOfLeftOut('they are too long', long);
    for (const { name, first, other } of clashes)
      this.#log.warn(`${first} and ${other} both have ${name}: the variable has that of ${first}.`);
    return variables;
  }
}
