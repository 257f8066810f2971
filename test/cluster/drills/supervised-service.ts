import { execFileSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/common/eventually';
import { LinkProxy } from '../links/link-proxy';
import type { Reaper } from '../processes/reaper';
import { apps } from './apps';
import type { App } from './apps';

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
  readonly reaper: Reaper;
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
  restarts = 0;
  readonly #directory: string;
  #child: ChildProcess | undefined;
  /** The service of a pod, whose `#child` is the sidecar. */
  #podService: ChildProcess | undefined;
  #restartTimer: NodeJS.Timeout | undefined;
  readonly #probeTimer = setInterval(() => void this.#checkLiveness(), probeIntervalMs);
  #respondedAt = performance.now();
  #isStopping = false;

  private constructor(
    readonly options: ServiceOptions,
    /** A Node service reaches the nodes through these, so that it can be cut off. */
    private readonly links: LinkProxy[],
  ) {
    this.#directory = join(options.directory, options.name);
    for (const folder of ['cache', 'config']) mkdirSync(join(this.#directory, folder), { recursive: true });
    this.#spawn();
  }

  static async start(options: ServiceOptions): Promise<SupervisedService> {
    const targets = apps[options.app].runtime === 'node' ? options.nodeUrls : [];
    return new SupervisedService(options, await Promise.all(targets.map((url) => LinkProxy.to(new URL(url).host))));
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
  async kill(): Promise<void> {
    const child = this.#child;
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    clearInterval(this.#probeTimer);
    clearTimeout(this.#restartTimer);
    if (this.#podService?.kill('SIGTERM')) await wait(drainMs);
    const child = this.#child;
    const timer = setTimeout(() => child?.kill('SIGKILL'), stopTimeoutMs);
    if (child?.kill('SIGTERM')) await once(child, 'exit');
    clearTimeout(timer);
    await Promise.all(this.links.splice(0).map((link) => link.close()));
  }

  async #checkLiveness(): Promise<void> {
    if ((await this.probe()) !== undefined) this.#respondedAt = performance.now();
    else if (performance.now() - this.#respondedAt > livenessTimeoutMs) await this.kill();
  }

  #spawn(): void {
    const { app, zone, port, dist, apiKeyFile, reaper, sparesNodes } = this.options;
    const env = {
      PATH: process.env['PATH'],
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
    if (apps[app].runtime === 'pod' && !this.#podService) {
      this.#podService = spawn('python3', [program('service.py')], { cwd: this.#directory, env, stdio: 'ignore' });
      reaper.watch(this.#podService);
    }
    // Linux can share the CPU by process session. A workload gets its own, as a pod does, because its latency is judged.
    const detached = sparesNodes || apps[app].workload !== undefined;
    const child = spawn(process.execPath, this.#arguments(), { cwd: this.#directory, env, stdio: 'pipe', detached });
    reaper.watch(child);
    this.#child = child;
    this.#respondedAt = performance.now();
    const log = (line: string): void =>
      appendFileSync(join(this.#directory, 'log'), `${new Date().toISOString()} ${line.trimEnd()}\n`);
    child.stderr.on('data', (chunk) => log(String(chunk)));
    child.stdout.on('data', (chunk) => {
      for (const link of this.links)
        if (String(chunk).endsWith('firewall closed\n')) link.cut();
        else link.heal();
    });
    child.once('exit', (code, signal) => {
      log(`exited: ${code ?? signal}`);
      this.#child = undefined;
      if (this.#isStopping || apps[app].isNeverRestarted) return;
      this.restarts += 1;
      this.#restartTimer = setTimeout(() => this.#spawn(), sparesNodes ? slowRestartDelayMs : restartDelayMs);
    });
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
