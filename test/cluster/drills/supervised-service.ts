import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/common/eventually';
import { Program } from '../../support/processes/program';
import { SupervisedProgram } from '../../support/processes/supervised-program';
import { LinkProxy } from '../links/link-proxy';
import { type App, apps } from './apps';

export interface ServiceOptions {
  readonly app: App;
  readonly name: string;
  readonly zone: string;
  readonly port: number;
  /** The parent of the service's working directory. */
  readonly directory: string;
  /** The build that provides the library and `cg`. */
  readonly dist: string;
  readonly nodeUrls: readonly string[];
  readonly apiKeyFile: string;
  /** Restarts slowly and runs in its own process session, so that long crash loops do not starve the nodes. */
  readonly sparesNodes: boolean;
}

const restartDelayMs = 1_000;
const slowRestartDelayMs = 8_000;
const probeIntervalMs = 2_000;
/** Longer than a rollout may take to notice a hung instance, so that the restart does not help it. */
const livenessTimeoutMs = 50_000;
const stopTimeoutMs = 20_000;
const drainMs = 9_000;

/** Fastify and gRPC are installed here, because only the drills need them. */
export const globalModules = execFileSync('npm', ['root', '--global'], { encoding: 'utf8' }).trim();
const program = (file: string): string => join(__dirname, 'services', file);

/**
 * One instance under a supervisor, which restarts it when it exits or stops responding. The supervisor knows nothing of
 * rollouts, and its probes are the traffic of a service without a workload.
 */
export class SupervisedService {
  readonly #directory: string;
  readonly #program: SupervisedProgram;
  /** The service of a pod, whose `#program` is the sidecar. */
  readonly #podService: Program | undefined;
  readonly #probeTimer = setInterval(() => void this.#checkLiveness(), probeIntervalMs);
  #respondedAt = performance.now();

  private constructor(
    readonly options: ServiceOptions,
    /** A Node service reaches the nodes through these, so that it can be cut off. */
    private readonly links: LinkProxy[],
  ) {
    this.#directory = join(options.directory, options.name);
    for (const folder of ['cache', 'config']) mkdirSync(join(this.#directory, folder), { recursive: true });
    const { runtime, isNeverRestarted } = apps[options.app];
    const delayMs = options.sparesNodes ? slowRestartDelayMs : restartDelayMs;
    this.#program = new SupervisedProgram(() => this.#launch(), {
      restartDelayMs: isNeverRestarted ? undefined : delayMs,
    });
    if (runtime === 'pod') {
      const podOptions = { cwd: this.#directory, env: this.#variables(), sharesSession: true };
      this.#podService = new Program('python3', [program('service.py')], podOptions);
    }
    this.#program.start();
  }

  static async start(options: ServiceOptions): Promise<SupervisedService> {
    const targets = apps[options.app].runtime === 'node' ? options.nodeUrls : [];
    return new SupervisedService(options, await Promise.all(targets.map((url) => LinkProxy.to(new URL(url).host))));
  }

  get restarts(): number {
    return this.#program.restartCount;
  }

  get name(): string {
    const { app, name } = this.options;
    return apps[app].restartsUnderNewName ? `${name}-${this.restarts}` : name;
  }

  /** Whether any process of this instance has ever loaded the revision. */
  hasLoaded(revision: string): boolean {
    const path = join(this.#directory, 'revisions');
    return existsSync(path) && readFileSync(path, 'utf8').split('\n').includes(revision);
  }

  hasOnDisk(folder: 'cache' | 'config', revision: string): boolean {
    return readdirSync(join(this.#directory, folder)).some((name) => {
      try {
        return readFileSync(join(this.#directory, folder, name), 'utf8').includes(revision);
      } catch (error) {
        // A temporary file may have been renamed since the listing.
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
        throw error;
      }
    });
  }

  /** Resolves with the status and the revision in use, such as `200 abc`, or undefined without a response. */
  probe(path = '/', timeoutMs = probeIntervalMs): Promise<string | undefined> {
    const headers = apps[this.options.app].workload ? { 'User-Agent': 'kube-probe/1.31' } : {};
    const options = { agent: false, headers, signal: AbortSignal.timeout(timeoutMs) };
    return new Promise((resolve) => {
      get(`http://127.0.0.1:${this.options.port}${path}`, options, (response) => {
        text(response).then(
          (body) => resolve(`${response.statusCode} ${body}`),
          () => resolve(undefined),
        );
      }).on('error', () => resolve(undefined));
    });
  }

  async untilResponding(): Promise<void> {
    await eventually(`${this.name} responds`, () => this.probe(), 120_000);
  }

  /** Ends the process without a goodbye, and resolves when it has exited. The supervisor restarts it. */
  kill(): Promise<void> {
    return this.#program.interrupt('SIGKILL');
  }

  async stop(): Promise<void> {
    clearInterval(this.#probeTimer);
    if (this.#podService?.child.kill('SIGTERM')) await wait(drainMs);
    await this.#program.stop(stopTimeoutMs);
    await this.#podService?.stop();
    await Promise.all(this.links.splice(0).map((link) => link.close()));
  }

  async #checkLiveness(): Promise<void> {
    if ((await this.probe()) !== undefined) this.#respondedAt = performance.now();
    else if (performance.now() - this.#respondedAt > livenessTimeoutMs) await this.kill();
  }

  #launch(): Program {
    const { app, sparesNodes } = this.options;
    this.#respondedAt = performance.now();
    return new Program(process.execPath, this.#arguments(), {
      cwd: this.#directory,
      env: this.#variables(),
      logFile: join(this.#directory, 'log'),
      onLine: (line) => this.#followFirewall(line),
      // A workload gets its own session, as a pod does, because its latency is judged.
      sharesSession: !sparesNodes && apps[app].workload === undefined,
    });
  }

  #followFirewall(line: string): void {
    for (const link of this.links) {
      if (line === 'firewall closed') link.cut();
      if (line === 'firewall open') link.heal();
    }
  }

  #variables(): Readonly<Record<string, string>> {
    const { app, zone, port, dist, apiKeyFile } = this.options;
    return {
      PORT: String(port),
      ZONE: zone,
      ...(apps[app].runtime === 'node' && {
        LIBRARY: join(dist, 'libs', 'client'),
        URLS: this.links.map(({ address }) => `http://${address}`).join(),
        API_KEY: readFileSync(apiKeyFile, 'utf8'),
        APP: app,
        INSTANCE: this.name,
        SPEC: JSON.stringify(apps[app]),
        NODE_PATH: globalModules,
      }),
    };
  }

  #arguments(): readonly string[] {
    const { app, name, zone, port, dist, nodeUrls, apiKeyFile } = this.options;
    const agent = [
      [join(dist, 'apps', 'cli', 'cg.js'), 'agent', '--url', nodeUrls.join(), '--api-key-file', apiKeyFile],
      ['--app', app, '--instance', name, '--cache-dir', 'cache', '--spread', '1s'],
      ['--health', `http://127.0.0.1:${port}/`],
      apps[app].hasGroups ? ['--group', zone] : [],
      apps[app].hasMetrics ? ['--metrics', `http://127.0.0.1:${port}/metrics`] : [],
    ].flat();
    const nginx = program('nginx.sh');
    const watchedFile = ['--write', `${app}=config/service.json`, '--watches-files'];
    switch (apps[app].runtime) {
      case 'node':
        return [program(apps[app].workload ? 'workload.cjs' : 'service.cjs')];
      case 'python':
        if (apps[app].readsVariables)
          return [...agent, '--keys', app, '--restart', '--', 'python3', program('service.py'), '--env'];
        return [...agent, ...watchedFile, '--', 'python3', program('service.py')];
      case 'pod':
        return [...agent, '--keys', app, ...watchedFile];
      case 'nginx':
        return [
          [...agent, '--write', `${app}=config/service.env`],
          apps[app].skipsValidation ? [] : ['--validate', `sh '${nginx}' validate`],
          ['--reload', `sh '${nginx}' reload`, '--', 'sh', nginx, 'run'],
        ].flat();
    }
  }
}
