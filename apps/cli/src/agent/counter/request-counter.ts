import { delimiter, join } from 'node:path';
import type { AgentLog } from '../agent-log';
import type { AgentSettings } from '../settings/agent-settings';
import { bundledFiles } from './bundled-files';
import { CountedRequests, type CountedService } from './counted-requests';
import { type CounterFiles, defaultParents, provideDirectory, writeFiles } from './counter-directory';
import { CounterSocket } from './counter-socket';

const repairIntervalMs = 10_000;

/** Before Node 24, the permission model denies access to a `--require` file, and Node then exits. */
const permissionFlag = /(^|\s)--(experimental-)?permission(\s|$)/;

interface Service extends Omit<CountedService, 'now'> {
  readonly log: AgentLog;
  readonly command?: readonly string[] | undefined;
}

/** Returns undefined unless the agent has to count the requests itself. */
export function createRequestCounter(settings: AgentSettings, service: Service): RequestCounter | undefined {
  if (!settings.countsRequests) return undefined;
  if (!settings.metrics) return new RequestCounter(bundledFiles, { ...service, command: settings.service });
  service.log.info('Requests are counted with --metrics, so --count-requests loads nothing into the service.');
  return undefined;
}

/** Implements `--count-requests`: loads a counter into each start of a Node or Python service, and listens to it. */
export class RequestCounter {
  readonly counts: CountedRequests;
  #socket: CounterSocket | undefined;
  #repairTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly files: CounterFiles,
    private readonly service: Service,
    private readonly parents = defaultParents(),
  ) {
    this.counts = new CountedRequests({ ...service, now: () => performance.now() });
  }

  /** Returns the environment for a new start of the service. It is unchanged if the counter cannot be provided. */
  prepareStart(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    this.close();
    this.counts.onStarted();
    try {
      const options = [environment['NODE_OPTIONS'], ...(this.service.command ?? [])].join(' ');
      if (permissionFlag.test(options)) throw new Error("Node's permission model would deny access to it");
      const socket = new CounterSocket(provideDirectory(this.files, this.parents), this.counts);
      this.#socket = socket;
      this.#repairTimer = setInterval(() => this.#repair(socket), repairIntervalMs);
      this.service.log.warnIfNew('counter', []);
      return withCounter(environment, socket, this.service.health?.paths ?? []);
    } catch (error) {
      this.#warn('The service starts without a counter', error as Error);
      return environment;
    }
  }

  close(): void {
    clearInterval(this.#repairTimer);
    this.#socket?.close();
    this.#socket = undefined;
  }

  #repair(socket: CounterSocket): void {
    try {
      writeFiles(this.files, socket.directory);
      socket.repair();
    } catch (error) {
      this.#warn("Cannot renew the counter's files, which new processes of the service need", error as Error);
    }
  }

  #warn(consequence: string, { message }: Error): void {
    this.service.log.warnIfNew('counter', [`--count-requests: ${consequence}: ${message}.`]);
  }
}

/** The counter comes first, because Python loads only the first `sitecustomize`, which then loads the next. */
function withCounter(
  environment: NodeJS.ProcessEnv,
  { directory, path, token }: CounterSocket,
  healthPaths: readonly string[],
): NodeJS.ProcessEnv {
  const { NODE_OPTIONS: nodeOptions, PYTHONPATH: pythonPath } = environment;
  return {
    ...environment,
    NODE_OPTIONS: [`--require ${join(directory, 'node', 'preload.cjs')}`, nodeOptions].filter(Boolean).join(' '),
    // An empty entry would add the working directory.
    PYTHONPATH: [join(directory, 'python'), pythonPath].filter(Boolean).join(delimiter),
    CG_COUNTER_SOCKET: path,
    CG_COUNTER_TOKEN: token,
    // Users request the root too.
    CG_COUNTER_PROBE_PATHS: healthPaths.filter((each) => each !== '/').join(' '),
  };
}
