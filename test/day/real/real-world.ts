import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { createProject } from '../../cluster/clients/workload';
import { ClusterOfProcesses } from '../../cluster/processes/cluster-of-processes';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { PostgresPair } from '../../support/postgres/postgres-pair';
import {
  type Action,
  type Announcement,
  configKeys,
  type Observation,
  type Outcome,
  type Plan,
  requiredStages,
  type World,
} from '../world';
import { Balancer } from './balancer';
import { Fleet } from './fleet';
import { Operator } from './operator';
import { installSetup } from './setups';
import { StatementReader } from './statement-reader';
import { TruthLog } from './truth-log';

export const engines = ['raft', 'database'] as const;

export interface RealOptions {
  /** Gets the logs of all processes, and the calls of the rules in `rule-calls/`. */
  readonly directory: string;
  readonly engine: (typeof engines)[number];
  /** Makes the world's waits fail, which ends the day. */
  readonly signal: AbortSignal;
}

interface Parts {
  readonly cluster: ClusterOfProcesses;
  readonly truth: TruthLog;
  readonly fleet: Fleet;
  readonly operator: Operator;
  readonly reader: StatementReader;
  readonly announcements: Announcement[];
}

type Cleanup = () => unknown;

/** The instances serve for this long before the day, so that the product knows their usual work. */
const warmUpMs = 60_000;
const startTimeoutMs = 600_000;
const announcedEvents = [
  'health.worsened',
  'health.recovered',
  'restarts.stopped',
  'restarts.blocked',
  'rollout.halted',
];

export const ruleCallsDirectoryOf = ({ directory }: RealOptions): string => join(directory, 'rule-calls');

/** Three nodes of the current build, and an app of real processes behind HAProxy. */
export async function openRealWorld(plan: Plan, options: RealOptions): Promise<World> {
  const cleanups: Cleanup[] = [];
  const close = async (): Promise<void> => {
    for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  };
  try {
    return new RealWorld(await startParts(plan, options, cleanups), options.signal, close);
  } catch (error) {
    await close();
    throw error;
  }
}

async function startCluster(options: RealOptions, cleanups: Cleanup[]): Promise<ClusterOfProcesses> {
  const pair = options.engine === 'database' ? await PostgresPair.start() : undefined;
  cleanups.push(() => pair?.close());
  mkdirSync(ruleCallsDirectoryOf(options), { recursive: true });
  const variables = {
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    RULE_CALLS_DIR: ruleCallsDirectoryOf(options),
    // This replaces the preload that sends Raft's traffic through the test process, whose links the day never cuts.
    NODE_OPTIONS: `--require ${JSON.stringify(join(__dirname, 'record-rules.cjs'))}`,
  };
  const cluster = await ClusterOfProcesses.create({ size: 3, databases: 'own', pair, variables });
  cleanups.push(async () => {
    for (const { id, log } of cluster.nodes) writeFileSync(join(options.directory, `${id}.log`), log);
    await cluster.close();
  });
  await cluster.start();
  return cluster;
}

async function startParts(plan: Plan, options: RealOptions, cleanups: Cleanup[]): Promise<Parts> {
  const { directory, signal } = options;
  const truth = new TruthLog();
  const cluster = await startCluster(options, cleanups);
  const { admin } = cluster;

  const project = await createProject(admin, 'shop', configKeys);
  const { projectId, schemaId } = project;
  const items = configKeys.map((key) => ({ projectId, key, operation: 'create', schemaId, content: {} }));
  const { index } = await admin.do('POST', '/v1/changesets', { title: 'Create the configs', items });
  if (plan.requiresStages) await admin.do('PUT', `/v1/projects/${projectId}/safeguards`, { stages: requiredStages });

  const announcements: Announcement[] = [];
  const receiver = await WebhookReceiver.start((response, { event }) => {
    announcements.push({ at: truth.now, type: event.type });
    response.writeHead(204).end();
  });
  cleanups.push(() => receiver.stop());
  await admin.do('POST', `/v1/projects/${projectId}/webhooks`, { url: receiver.url, events: announcedEvents });

  const connection = { nodeUrls: cluster.nodes.map(({ url }) => url), apiKeyFile: join(directory, 'api.key') };
  writeFileSync(connection.apiKeyFile, project.apiKey);
  const setup = await installSetup(plan, connection);
  const balancer = await Balancer.start(directory, setup, truth);
  const fleet = new Fleet({ plan, setup, connection, directory, balancer, truth });
  const operator = new Operator(cluster, project, plan, directory);
  cleanups.push(
    () => balancer.close(),
    () => fleet.stopApp(),
    () => operator.close(),
  );

  const isLate = await Promise.race([
    fleet.scaleOut(plan.instanceCount),
    wait(startTimeoutMs, true, { ref: false, signal }),
  ]);
  if (isLate) throw new Error(`The instances did not become ready. Their logs are in ${directory}.`);
  await wait(plan.coldMs + warmUpMs, undefined, { signal });
  truth.beginDay();
  const reader = new StatementReader(cluster, projectId, operator, truth, Number(index));
  return { cluster, truth, fleet, operator, reader, announcements };
}

class RealWorld implements World {
  /** The error of an action that failed after it had begun. The next observation throws it. */
  #failure: unknown;

  constructor(
    private readonly parts: Parts,
    private readonly signal: AbortSignal,
    readonly close: () => Promise<void>,
  ) {}

  async now(): Promise<number> {
    return this.parts.truth.now;
  }

  advance(ms: number): Promise<void> {
    return wait(ms, undefined, { signal: this.signal });
  }

  async perform(action: Action): Promise<Outcome> {
    const { operator, fleet } = this.parts;
    switch (action.kind) {
      case 'publish':
        return operator.publish(action);
      case 'undo':
        return operator.undo(action.index);
      case 'restore':
        return operator.restore();
      case 'deploy':
        return this.#begin(fleet.deploy());
      case 'scale-out':
        return this.#begin(fleet.scaleOut(action.count));
      case 'scale-in':
        return this.#begin(fleet.scaleIn(action.instances));
      case 'sicken':
        return this.#begin(fleet.sicken(action.instance, action.durationMs));
      case 'incident':
        return this.#begin(fleet.beginIncident(action.durationMs));
      case 'stop-app':
        return this.#begin(fleet.stopApp());
      case 'start-app':
        return this.#begin(fleet.startApp());
      case 'restart':
        return this.#begin(fleet.restart(action.instances));
      case 'change-leader':
        return this.#begin(this.#restartLeader());
    }
  }

  async observe(): Promise<Observation> {
    if (this.#failure) throw this.#failure;
    const { reader, truth, announcements } = this.parts;
    const { statements, publications } = await reader.read();
    return {
      at: truth.now,
      truth: { ...truth.take(), publications },
      announcements: announcements.splice(0),
      statements,
    };
  }

  #begin(work: Promise<void>): Outcome {
    work.catch((error: unknown) => (this.#failure ??= error));
    return {};
  }

  /** Another node has won the election by the time the killed one is back. */
  async #restartLeader(): Promise<void> {
    const leader = await this.parts.cluster.leader();
    await leader.kill();
    await leader.start();
  }
}
