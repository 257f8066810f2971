// One run of a node: the server's own providers and controllers, without its consensus, database and HTTP server.
import { PinoLogger } from 'nestjs-pino';
import { jsonText } from '@config-guardian/values';
import { LimitsModule } from '../../../../apps/server/src/access/limits/limits.module';
import { ChangeRequestScheduler } from '../../../../apps/server/src/changes/change-requests/publishing/change-request-scheduler';
import { ChangesetApiModule } from '../../../../apps/server/src/changes/changeset-api/changeset-api.module';
import { UndoModule } from '../../../../apps/server/src/changes/undo/undo.module';
import { Deadline } from '../../../../apps/server/src/common/deadline';
import type { RequestContext } from '../../../../apps/server/src/common/http/request-context';
import { problems } from '../../../../apps/server/src/common/problems/problems';
import { Rejected } from '../../../../apps/server/src/common/problems/rejected';
import { Readiness } from '../../../../apps/server/src/common/readiness';
import { parseSettings, SETTINGS } from '../../../../apps/server/src/common/settings/settings';
import { SchemaValidator } from '../../../../apps/server/src/content/schemas/validation/schema-validator';
import { ChangeHealthModule } from '../../../../apps/server/src/safety/change-health/change-health.module';
import { InstancesModule } from '../../../../apps/server/src/safety/instances/instances.module';
import { RolloutsModule } from '../../../../apps/server/src/safety/rollouts/rollouts.module';
import { TurnsModule } from '../../../../apps/server/src/safety/turns/turns.module';
import { ProjectCreationModule } from '../../../../apps/server/src/lifecycle/project-creation/project-creation.module';
import { CommandRegistry } from '../../../../apps/server/src/storage/consensus/command.registry';
import { ConsensusNode } from '../../../../apps/server/src/storage/consensus/consensus-node';
import { CONSENSUS_OPTIONS } from '../../../../apps/server/src/storage/consensus/consensus.options';
import { DomainEvents } from '../../../../apps/server/src/storage/consensus/domain-events';
import { History } from '../../../../apps/server/src/storage/consensus/history';
import { LeaderTasks } from '../../../../apps/server/src/storage/consensus/leader-tasks';
import { PeerNetwork } from '../../../../apps/server/src/storage/consensus/peers/peer-network';
import type { StateMachine } from '../../../../apps/server/src/storage/consensus/state-machine';
import type { HttpRequest, HttpServer, ServerResponse } from '../system/network';
import type { VirtualProcess } from '../system/scheduler';
import { Container, listModules, providersOf, tokenOf } from './container';
import { Peers } from './peers';
import { Replica } from './replica';
import { listRoutes, type Route } from './routes';
import { createHistory } from './virtual-history';
import { registry, type VirtualLog } from './virtual-log';

/** All providers of these modules run. Those of the other modules are created when something needs them. */
const judgingModules = [InstancesModule, TurnsModule, RolloutsModule, ChangeHealthModule];
const modules = listModules([...judgingModules, ChangesetApiModule, UndoModule, ProjectCreationModule, LimitsModule]);
const routes = listRoutes(modules.controllers);
const clientRoutes = new Map<string, Route>();
/** Without this secret, the first day in a checkout would generate and store one, and so use up other random numbers. */
const settings = parseSettings({ JWT_SECRETS: `day:${'0'.repeat(32)}` });

/** The real validator uses threads, which take real time. A day's only schema allows everything. */
const lenientValidator: Pick<SchemaValidator, 'inspect' | 'validate'> = {
  inspect: async () => ({ draft: '2020-12', schemaUri: null, references: [], closure: [], warnings: [] }),
  validate: async () => ({ valid: true, errors: [] }),
};

/** Validating these reports costs more than handling them, so only a sample is validated. */
const periodicReports: readonly string[] = ['/v1/watch/counters', '/v1/watch/health'];
const reportsPerSample = 31;

/** Every request without an API key acts as this administrator. */
export const adminId = '00000000-0000-4000-8000-000000000001';

export class VirtualNode implements HttpServer {
  readonly peers: Peers;
  readonly container: Container;
  #requestCount = 0;

  /** Call it in `process`. The machine has the state that the node's previous run left. */
  constructor(
    readonly process: VirtualProcess,
    log: VirtualLog,
    machine: StateMachine,
    findPeer: (nodeId: string) => Peers | undefined,
  ) {
    const events = new DomainEvents();
    const replica = new Replica(process, log, machine, events);
    this.peers = new Peers(process, findPeer);
    this.container = new Container(modules.providers, [
      [SETTINGS, settings],
      [CONSENSUS_OPTIONS, settings],
      [PinoLogger, createLogger(process)],
      [CommandRegistry, registry],
      [DomainEvents, events],
      [ConsensusNode, replica],
      [SchemaValidator, lenientValidator],
      [PeerNetwork, this.peers],
      [History, createHistory(log.history, process.scheduler)],
    ]);
    this.container.create([...judgingModules.flatMap(providersOf).map(tokenOf), ChangeRequestScheduler]);
    events.emitReplaced(replica.applied.value);
    this.container.get(Readiness).open();
    void this.container.get(LeaderTasks).start(
      () => replica.isLeader,
      () => replica.confirm(),
      () => false,
    );
  }

  createContext(actorId: string | null = adminId): RequestContext {
    this.#requestCount += 1;
    const id = `${this.process.name}-${this.process.startedAt}-${this.#requestCount}`;
    return {
      requestId: id,
      commandId: id,
      fingerprint: '',
      actorId,
      deadline: Deadline.after(settings.requestTimeoutMs),
      trace: null,
      idempotencyKey: null,
      ifMatch: null,
      ifNoneMatch: null,
      address: '127.0.0.1',
      apiKeyProjectId: null,
    };
  }

  handle(request: HttpRequest, response: ServerResponse): void {
    this.#route(request, response).catch((error: unknown) => {
      if (!(error instanceof Rejected)) return this.process.scheduler.fail(error);
      const { detail } = error;
      const code = error.code === 'schema-changed' ? 'overloaded' : error.code;
      const description = `${request.method} ${request.path} returned ${code}: ${JSON.stringify(detail)}`;
      this.process.log(description);
      // A client ignores this rejection, but it means that the two sides disagree about the protocol.
      if (code === 'validation-failed') this.process.scheduler.fail(new Error(`${description} for ${request.body}`));
      const problem = { type: `/problems/${code}`, title: problems[code].title, ...detail };
      response.status(problems[code].status).end(JSON.stringify(problem));
    });
  }

  async #route({ method, path, headers, body }: HttpRequest, response: ServerResponse): Promise<void> {
    const [pathname = '', search] = path.split('?');
    const route = findRoute(method, pathname);
    const request = {
      method,
      headers,
      params: { ...route.pattern.exec(pathname)?.groups },
      query: search === undefined ? {} : Object.fromEntries(new URLSearchParams(search)),
      body: body === undefined ? undefined : (JSON.parse(body) as unknown),
      validatesBody: !periodicReports.includes(pathname) || this.#requestCount % reportsPerSample === 0,
      res: response,
      context: this.createContext('x-api-key' in headers ? null : adminId),
    };
    response.req = request;
    const result = await route.call(this.container.get(route.controller), request);
    if (!route.takesResponse) response.status(route.status).end(result === undefined ? '' : jsonText(result));
  }
}

function findRoute(method: string, pathname: string): Route {
  const key = `${method} ${pathname}`;
  const route =
    clientRoutes.get(key) ?? routes.find((other) => other.method === method && other.pattern.test(pathname));
  if (!route) throw new Error(`the virtual node has no route for ${key}`);
  if (pathname.startsWith('/v1/watch')) clientRoutes.set(key, route);
  return route;
}

/** The server logs and retries a task that throws. Unless a rejection caused that, it is a bug. */
function createLogger(process: VirtualProcess) {
  const write = (fields: string | { readonly err?: unknown }, message = ''): void => {
    const error = typeof fields === 'string' ? undefined : fields.err;
    process.log(`${message} ${error instanceof Error ? error.message : JSON.stringify(fields)}`);
    if (error !== undefined && !(error instanceof Rejected)) process.scheduler.fail(error);
  };
  return { debug: () => undefined, info: write, warn: write, error: write };
}
