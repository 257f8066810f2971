import { randomUUID } from 'node:crypto';
import type { ActivityDto } from '../../../apps/server/src/views/activity/activity.dto';
import { eventually } from '../../support/common/eventually';
import type { TestedProject } from '../clients/config-client';
import { isAmbiguous, isRetryable, type NodeResponse, type Reply, replyText } from '../clients/request';
import { Rollout } from '../clients/rollout';
import { createProject } from '../clients/workload';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { hangTimeoutMs } from '../timeout';

/** Each value names its origin, so that a test can tell where it may appear. */
export interface Value {
  readonly origin: 'initial' | 'candidate' | 'emergency';
}

export interface Stage {
  readonly percent: number;
  readonly seconds: number;
}

/** A project whose configs are changed by rollouts. All requests are retried until a node gives a definite response. */
export class StagedProject {
  #nextNode = 0;

  private constructor(
    readonly cluster: ClusterOfProcesses,
    readonly project: TestedProject,
  ) {}

  static async create(cluster: ClusterOfProcesses): Promise<StagedProject> {
    return new StagedProject(cluster, await createProject(cluster.admin, 'staged', []));
  }

  get configsPath(): string {
    return `/v1/projects/${this.project.projectId}/configs`;
  }

  async createConfig(key: string): Promise<void> {
    const content: Value = { origin: 'initial' };
    await this.cluster.admin.do('POST', this.configsPath, { key, schemaId: this.project.schemaId, content });
  }

  /** Replaces a config without stages. Returns the log index. */
  async publish(key: string, content: Value, expectedVersion: number): Promise<number> {
    const { modIndex } = await this.cluster.admin.do('PUT', `${this.configsPath}/${key}`, { content, expectedVersion });
    return Number(modIndex);
  }

  /** Each call asks the next node. */
  async healthOf(index: number): Promise<ActivityDto['health']> {
    const { body } = await this.send('GET', `/v1/activity?index=${index}`, undefined);
    return (body['items'] as ActivityDto[])[0]!.health;
  }

  async waitForHealth(index: number, state: string): Promise<void> {
    await eventually(
      `change ${index} is ${state}`,
      async (seen) => seen(await this.healthOf(index))?.state === state,
      hangTimeoutMs,
    );
  }

  /** Returns the body of a change request that replaces the config's first version with the candidate. */
  toRequest(key: string, stages: readonly Stage[]): object {
    const content: Value = { origin: 'candidate' };
    const item = { projectId: this.project.projectId, key, operation: 'update', content, expectedVersion: 1 };
    // Most of these fleets get no requests.
    return { title: key, items: [item], stages, requireWork: false };
  }

  start(key: string, stages: readonly Stage[]): Promise<Rollout> {
    return Rollout.start(this.cluster.admin, this.toRequest(key, stages));
  }

  /** Unlike `Administrator.do`, this returns refusals too, and sends concurrent requests to different nodes. */
  send(
    method: string,
    path: string,
    body: object | undefined,
    headers: Record<string, string> = {},
  ): Promise<NodeResponse> {
    const request = { body, headers: { 'idempotency-key': randomUUID(), ...headers } };
    const isDefinite = (reply: Reply): reply is NodeResponse => !isRetryable(reply) && !isAmbiguous(reply);
    return eventually(`${method} ${path} gets a definite response`, async (seen) => {
      const { nodes, admin } = this.cluster;
      const reply = await admin.send(nodes[this.#nextNode++ % nodes.length]!.url, method, path, request);
      seen(replyText(reply));
      return isDefinite(reply) && reply;
    });
  }
}
