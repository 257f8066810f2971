import type { InstancesDto } from '../../../apps/server/src/safety/instances/instances.dto';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { type AppOptions, RestartingApp } from '../../support/cli/restarting-app';
import { eventually } from '../../support/common/eventually';
import { Haproxy } from '../../support/processes/haproxy';
import type { Traffic } from '../../support/processes/traffic';
import type { TestedProject } from '../clients/config-client';
import { Rollout } from '../clients/rollout';
import { createProject } from '../clients/workload';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import type { Stage } from '../rollouts/staged-project';

type Restarts = NonNullable<InstancesDto['restarts']>[number];

/** A project whose config `env` is read at startup by eight instances that take 8 s to start. */
export class RestartedProject {
  readonly app: RestartingApp;
  #haproxy: Haproxy | undefined;

  private constructor(
    private readonly cluster: ClusterOfProcesses,
    readonly project: TestedProject,
    options: Partial<AppOptions>,
  ) {
    const urls = cluster.nodes.map(({ url }) => url);
    this.app = new RestartingApp({ urls, apiKey: project.apiKey, size: 8, startMs: 8_000, ...options });
  }

  static async create(
    cluster: ClusterOfProcesses,
    name: string,
    options: Partial<AppOptions> = {},
  ): Promise<RestartedProject> {
    return new RestartedProject(cluster, await createProject(cluster.admin, name, []), options);
  }

  get path(): string {
    return `/v1/projects/${this.project.projectId}`;
  }

  /** Runs `work` once all instances serve `hello` and have reported that. */
  async run(work: () => Promise<void>): Promise<void> {
    try {
      await this.app.start('hello');
      await this.waitUntilSettled();
      await work();
    } finally {
      await this.#haproxy?.stop();
      await this.app.close();
    }
  }

  /** Sends 20 requests a second through HAProxy, which probes `/ready` with its default timing. */
  async startTraffic(): Promise<Traffic> {
    this.#haproxy = await Haproxy.start({ probePath: '/ready', backends: this.app.instances });
    return this.#haproxy.startTraffic(50);
  }

  async createConfig(key: string, content: object): Promise<void> {
    await this.cluster.admin.do('POST', `${this.path}/configs`, { key, schemaId: this.project.schemaId, content });
  }

  /** Returns the log index of the change. */
  async publish(greeting: string, otherFields: object = {}): Promise<number> {
    const update = await this.#toUpdate(greeting, otherFields);
    const { modIndex } = await this.cluster.admin.do('PUT', `${this.path}/configs/env`, update);
    return Number(modIndex);
  }

  async undo(index: number): Promise<void> {
    const { items, reverts } = await this.cluster.admin.do('POST', `/v1/activity/${index}/undo`, {});
    await this.cluster.admin.do('POST', '/v1/changesets', { title: 'Undo', items, reverts });
  }

  async startRollout(greeting: string, stages: readonly Stage[]): Promise<Rollout> {
    const target = { projectId: this.project.projectId, key: 'env', operation: 'update' };
    const items = [{ ...target, ...(await this.#toUpdate(greeting)) }];
    return Rollout.start(this.cluster.admin, { title: greeting, items, stages });
  }

  /** Returns the rollout once it has ended. */
  async rollOut(greeting: string, stages: readonly Stage[]): Promise<RolloutDto> {
    const rollout = await this.startRollout(greeting, stages);
    return rollout.untilEnded();
  }

  async listInstances(): Promise<InstancesDto> {
    return (await this.cluster.admin.do('GET', `${this.path}/instances`)) as unknown as InstancesDto;
  }

  /** Waits until the restarts have stopped, and all other instances wait for these configs. */
  waitUntilStopped(keys = ['env']): Promise<Restarts> {
    const count = this.app.instances.length - 1;
    return eventually(`the restarts for ${keys.join()} have stopped`, async (seen) => {
      const { items, restarts: [restarts] = [] } = seen(await this.listInstances());
      const waiting = items.filter(({ lost, unreadKeys }) => !lost && unreadKeys?.join() === keys.join());
      return restarts?.state === 'stopped' && restarts.waitingCount === count && waiting.length >= count && restarts;
    });
  }

  /** Waits until every instance has applied the latest value, and no turn is left. */
  async waitUntilSettled(): Promise<void> {
    const { modIndex } = await this.cluster.admin.do('GET', `${this.path}/configs/env`);
    await eventually('all instances have applied the latest value', async (seen) => {
      const { items, restarts = [] } = seen(await this.listInstances());
      const agents = items.filter(({ takesTurns }) => takesTurns);
      const settled = agents.filter(
        ({ lost, appliedIndex, problem }) => !lost && appliedIndex >= Number(modIndex) && problem === undefined,
      );
      return restarts.every((entry) => this.#awaitsOnlyRemoved(entry)) && settled.length === this.app.instances.length;
    });
  }

  /** An instance whose start has failed is listed for six minutes, even if it has been replaced under a new name. */
  #awaitsOnlyRemoved({ state, waitingCount, instances, blockers = [] }: Restarts): boolean {
    const isIdle = state === 'restarting' && waitingCount === 0 && instances.length === 0;
    return isIdle && blockers.every(({ instance }) => this.app.instances.every(({ name }) => name !== instance));
  }

  async #toUpdate(greeting: string, otherFields: object = {}): Promise<object> {
    const { version } = await this.cluster.admin.do('GET', `${this.path}/configs/env`);
    return { content: { GREETING: greeting, ...otherFields }, expectedVersion: version };
  }
}

export async function withRestartedProject(
  cluster: ClusterOfProcesses,
  name: string,
  work: (project: RestartedProject) => Promise<void>,
  options: Partial<AppOptions> = {},
): Promise<void> {
  const project = await RestartedProject.create(cluster, name, options);
  await project.createConfig('env', { GREETING: 'hello' });
  await project.run(() => work(project));
}
