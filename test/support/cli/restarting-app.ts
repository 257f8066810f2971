import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../common/eventually';
import { freePort } from '../common/free-port';
import { Program } from '../processes/program';
import { SupervisedProgram } from '../processes/supervised-program';
import { CommandLine } from './command-line';
import { killProcessesIn } from './supervision';

export interface AppOptions {
  readonly urls: readonly string[];
  readonly apiKey: string;
  readonly size: number;
  readonly startMs: number;
  /** Further options of the agents. By default, they also follow the optional config `mail`. */
  readonly flags?: readonly string[];
  /** Whether the agents get `--ready`. */
  readonly probesReadiness?: boolean;
  /** The path of another build's `cg.js`. */
  readonly cg?: string;
  /** The path of a Node SDK, with which the service counts its requests. */
  readonly sdk?: string;
}

export interface AppInstance {
  readonly name: string;
  readonly port: number;
  readonly readyPort: number;
  readonly agent: SupervisedProgram;
}

interface ServiceEvent {
  readonly name: string;
  readonly step: 'starting' | 'serving' | 'stopping';
  readonly greeting: string;
}

const supervisorDelayMs = 2_000;

/** The app `web`: instances of slow-service.cjs, each behind an agent that is started again whenever it exits. */
export class RestartingApp {
  readonly shell = new CommandLine();
  instances: readonly AppInstance[] = [];
  #createdCount = 0;
  #markedEventCount = 0;

  constructor(private readonly options: AppOptions) {
    this.shell.write('key', options.apiKey);
    this.shell.write('events', '');
  }

  /** The greeting of each instance that is listening. */
  get greetings(): readonly string[] {
    const latest = new Map(this.#events.map((event) => [event.name, event]));
    return [...latest.values()].filter(({ step }) => step === 'serving').map(({ greeting }) => greeting);
  }

  /** The lowest number of instances that were listening at the same time, since `mark`. */
  get fewestServing(): number {
    const serving = new Set<string>();
    const counts = this.#events.map(({ name, step }) => {
      if (step === 'serving') serving.add(name);
      else serving.delete(name);
      return serving.size;
    });
    return Math.min(...counts.slice(this.#markedEventCount - 1));
  }

  /** The instance of each start since `mark`, optionally only of those with this greeting. */
  listStarts(greeting?: string): readonly string[] {
    const starts = this.#events.slice(this.#markedEventCount).filter(({ step }) => step === 'starting');
    return starts.filter((start) => start.greeting === (greeting ?? start.greeting)).map(({ name }) => name);
  }

  mark(): void {
    this.#markedEventCount = this.#events.length;
  }

  /** Until `release`, no instance finishes a start with the field `HOLD_FILE: 'hold'`, or is ready with `COLD_FILE: 'hold'`. */
  hold(): void {
    this.shell.write('hold', '');
  }

  release(): void {
    rmSync(join(this.shell.folder, 'hold'));
  }

  async start(greeting: string): Promise<void> {
    while (this.instances.length < this.options.size) this.#add(await freePort(), await freePort());
    await this.waitUntilAllServe(greeting);
    this.mark();
  }

  async waitUntilAllServe(greeting: string): Promise<void> {
    const countServing = (): number => this.greetings.filter((served) => served === greeting).length;
    await this.waitUntil(`all instances serve ${greeting}`, () => countServing() === this.options.size);
    for (const instance of this.instances)
      await this.waitUntil(`${instance.name} is ready`, async () => (await this.readinessOf(instance)) === 200);
  }

  /** Adds the agents' logs to the message of a timeout. */
  async waitUntil(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    await eventually(description, (seen) => {
      seen(this.instances.map(({ name, agent }) => `\n--- ${name}\n${agent.output.slice(-1_500)}`).join(''));
      return condition();
    });
  }

  readinessOf({ readyPort }: AppInstance): Promise<number | undefined> {
    return fetch(`http://127.0.0.1:${readyPort}/ready`).then(
      ({ status }) => status,
      () => undefined,
    );
  }

  instance(name: string | undefined): AppInstance {
    const instance = this.instances.find((each) => each.name === name);
    if (!instance) throw new Error(`there is no instance ${name}`);
    return instance;
  }

  /** Replaces an instance as Kubernetes replaces a pod: under a new name. */
  async replace(instance: AppInstance): Promise<AppInstance> {
    await instance.agent.stop();
    this.instances = this.instances.filter((other) => other !== instance);
    return this.#add(instance.port, instance.readyPort);
  }

  async close(): Promise<void> {
    await Promise.all(this.instances.map(({ agent }) => agent.kill()));
    killProcessesIn(this.shell);
    this.shell.remove();
  }

  get #events(): readonly ServiceEvent[] {
    const lines = this.shell.read('events').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as ServiceEvent);
  }

  #add(port: number, readyPort: number): AppInstance {
    const address = { name: `web-${++this.#createdCount}`, port, readyPort };
    const agent = new SupervisedProgram(() => this.#startAgent(address), { restartDelayMs: supervisorDelayMs });
    agent.start();
    const instance = { ...address, agent };
    this.instances = [...this.instances, instance];
    return instance;
  }

  #startAgent({ name, port, readyPort }: Pick<AppInstance, 'name' | 'port' | 'readyPort'>): Program {
    const { urls, apiKey, startMs, flags = ['--optional-keys', 'mail'], cg, sdk } = this.options;
    const identity = ['--url', urls.join(), '--api-key-file', 'key', '--app', 'web', '--instance', name];
    const restart = ['--keys', 'env', '--restart', '--health', `http://127.0.0.1:${port}/health`];
    const turns = ['--ready-listen', `127.0.0.1:${readyPort}`];
    if (this.options.probesReadiness) turns.push('--ready', `http://127.0.0.1:${port}/warm`);
    const service = ['--', process.execPath, join(__dirname, 'slow-service.cjs')];
    const args = ['agent', ...identity, ...restart, ...turns, ...flags, ...service];
    const { command, options } = this.shell.invocation(args);
    const [program = '', ...programArgs] = cg === undefined ? command : [process.execPath, cg, ...args];
    const sdkOptions = { urls, apiKey, app: 'web', instance: name };
    const sdkVariables = sdk === undefined ? {} : { SDK: sdk, SDK_OPTIONS: JSON.stringify(sdkOptions) };
    const env = { ...options.env, ...sdkVariables, NAME: name, PORT: String(port), START_MS: String(startMs) };
    return new Program(program, programArgs, { cwd: this.shell.folder, env });
  }
}
