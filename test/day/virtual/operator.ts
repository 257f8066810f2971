// Makes the day's changes through the HTTP API, with the requests that `cg` and the console send.
import {
  configKeys,
  type ConfigValue,
  type Outcome,
  type Plan,
  type Publish,
  requiredStages,
  type Stage,
} from '../world';
import type { VirtualCluster } from './cluster/virtual-cluster';
import { type HttpResponse, sendRequest } from './system/network';
import type { VirtualProcess } from './system/scheduler';

const retryDelayMs = 1_000;
const maxAttempts = 120;
const emergency = 'There is no time for stages.';

/** The product has rejected a request. */
export class Refusal extends Error {}

interface Proposal {
  readonly items: readonly object[];
  readonly preview: readonly { readonly errors: readonly { readonly keyword?: string }[] }[];
}

export class Operator {
  #projectId = '';

  constructor(
    readonly process: VirtualProcess,
    private readonly cluster: VirtualCluster,
    private readonly plan: Plan,
  ) {}

  /** Also creates the two configs, and the safeguards that the plan asks for. */
  async createProject(): Promise<{ readonly id: string; readonly apiKey: string }> {
    const project = await this.#call<{ id: string; apiKey: string }>('POST', '/v1/projects', { name: 'shop' });
    this.#projectId = project.id;
    const { id: schemaId } = await this.#call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
    for (const key of configKeys)
      await this.#call('POST', `/v1/projects/${project.id}/configs`, { key, schemaId, content: {} });
    if (this.plan.requiresStages)
      await this.#call('PUT', `/v1/projects/${project.id}/safeguards`, { stages: requiredStages });
    return project;
  }

  async publish({ key, edit, effect, removes = [], stages }: Publish): Promise<Outcome> {
    const path = `/v1/projects/${this.#projectId}/configs/${key}`;
    const current = await this.#call<{ version: number; content: ConfigValue }>('GET', path);
    const keptFields = Object.entries(current.content).filter(([name]) => !removes.includes(name));
    const write = { content: { ...Object.fromEntries(keptFields), [edit]: effect }, expectedVersion: current.version };
    const items = [{ projectId: this.#projectId, key, operation: 'update', ...write }];
    const changeset = { title: `Add ${edit}`, items };
    if (stages) return this.#rollOut({ ...changeset, stages });
    if (this.plan.requiresStages) return this.#apply({ ...changeset, emergency });
    return { index: (await this.#call<{ modIndex: number }>('PUT', path, write)).modIndex };
  }

  async undo(index: number): Promise<Outcome> {
    const { items } = await this.#propose(`/v1/activity/${index}/undo`, {});
    return this.#apply({
      title: `Undo ${index}`,
      reverts: index,
      items,
      ...(this.plan.requiresStages && { emergency }),
    });
  }

  /** `suspects` are the changes that the banner names, the most likely one first. */
  async restore(suspects: readonly number[]): Promise<Outcome> {
    const path = `/v1/projects/${this.#projectId}/restorations`;
    const lastGood = await this.#call<Proposal & { worseApps: readonly string[] }>('POST', path, { lastGood: true });
    if (lastGood.items.length > 0) return this.#submit(lastGood, { title: 'Restore', isRollback: true });
    if (lastGood.worseApps.length > 0) throw new Refusal('The configs have their last good values.');
    const [mostLikely] = suspects;
    if (mostLikely === undefined) throw new Refusal('The banner offers nothing.');
    const proposal = await this.#propose(`/v1/activity/${mostLikely}/undo`, {});
    return this.#submit(proposal, { title: `Undo ${mostLikely}`, reverts: mostLikely });
  }

  async #propose(path: string, input: object): Promise<Proposal> {
    const proposal = await this.#call<Proposal>('POST', path, input);
    if (proposal.items.length === 0) throw new Refusal('The proposal changes nothing.');
    return proposal;
  }

  async #apply(changeset: object): Promise<Outcome> {
    return { index: (await this.#call<{ index: number }>('POST', '/v1/changesets', changeset)).index };
  }

  /** As in the console, a write that the safeguards reject becomes a rollout with the default stages. */
  async #submit({ items, preview }: Proposal, fields: object): Promise<Outcome> {
    const body = { ...fields, items };
    const needsStages = preview.some(({ errors }) => errors.some(({ keyword }) => keyword === 'stages-required'));
    if (!needsStages) return this.#apply(body);
    const path = `/v1/projects/${this.#projectId}/safeguards`;
    const { defaultStages } = await this.#call<{ defaultStages: readonly Stage[] }>('GET', path);
    return this.#rollOut({ ...body, stages: defaultStages });
  }

  async #rollOut(changeRequest: object): Promise<Outcome> {
    const { id, hash } = await this.#call<{ id: string; hash: string }>('POST', '/v1/requests', changeRequest);
    try {
      await this.#call('POST', '/v1/rollouts', { requestId: id, hash });
      return { rollout: id };
    } catch (error) {
      await this.#call('POST', `/v1/requests/${id}/withdraw`, { note: 'Its rollout could not start.' });
      throw error;
    }
  }

  /** Like `cg`, it retries while the cluster is not ready. */
  async #call<Body>(method: string, path: string, input?: object): Promise<Body> {
    const request = { method, path, headers: {}, body: input && JSON.stringify(input) };
    for (let attempt = 1; ; attempt++) {
      const node = this.process.scheduler.random.pick(this.cluster.runningNodes);
      const response = await new Promise<HttpResponse | undefined>((onEnd) => {
        sendRequest(this.process, node, request, { onEnd });
      });
      if (response && response.status < 400) return JSON.parse(response.body || 'null') as Body;
      if ((response && response.status < 500) || attempt === maxAttempts) throw new Refusal(response?.body);
      await this.process.sleep(retryDelayMs);
    }
  }
}
