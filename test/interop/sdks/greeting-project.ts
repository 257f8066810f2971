import { randomUUID } from 'node:crypto';
import type { ChangeHealthDto } from '../../../apps/server/src/safety/change-health/api/change-health.dto';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import type { Administrator } from '../../cluster/clients/administrator';
import { Rollout } from '../../cluster/clients/rollout';
import { eventually } from '../../support/common/eventually';
import { poll } from '../../support/common/poll';

const initial = { text: 'Hello', delayMs: 0, failPercent: 0 };
const defaultStages = [10, 50, 100].map((percent) => ({ percent, seconds: 600 }));
const verdictTimeoutMs = 6 * 60_000;
const pollIntervalMs = 3_000;

/** A project with the config `greeting`. It prints each verdict and its time under the service's name. */
export class GreetingProject {
  private constructor(
    private readonly admin: Administrator,
    private readonly serviceName: string,
    readonly projectId: string,
    readonly apiKey: string,
  ) {}

  static async create(admin: Administrator, serviceName: string): Promise<GreetingProject> {
    const name = `greeter-${randomUUID()}`;
    const { id, apiKey } = await admin.do('POST', '/v1/projects', { name });
    const schema = await admin.do('POST', '/v1/schemas', { name, content: { type: 'object' } });
    const config = { key: 'greeting', schemaId: schema['id'], content: initial };
    await admin.do('POST', `/v1/projects/${String(id)}/configs`, config);
    return new GreetingProject(admin, serviceName, String(id), String(apiKey));
  }

  /** Creates a project that links these configs, and returns its name and API key. */
  async addConsumer(keys: readonly string[]): Promise<Readonly<Record<'name' | 'apiKey', string>>> {
    const name = `consumer-${randomUUID()}`;
    const { id, apiKey } = await this.admin.do('POST', '/v1/projects', { name });
    for (const key of keys) {
      await this.admin.do('PUT', `/v1/projects/${this.projectId}/shares/${key}/${String(id)}`);
      await this.admin.do('PUT', `/v1/projects/${String(id)}/links/${key}`, { sourceProjectId: this.projectId });
    }
    return { name, apiKey: String(apiKey) };
  }

  /** Returns the rollout once it has ended, or after a timeout. */
  async rollOut(change: object, stages: readonly object[] = defaultStages): Promise<RolloutDto> {
    const started = await Rollout.open(this.admin, { ...(await this.#toChangeset(change)), stages });
    // All workers of a service may be restarting.
    await started.startDespite('no-participants');
    const startedAt = Date.now();
    const rollout = await started.pollUntilEnded(verdictTimeoutMs, pollIntervalMs);
    this.#print(startedAt, `${JSON.stringify(change)} ${rollout.state}`, rollout.reason ?? rollout.waitingFor);
    return rollout;
  }

  async publish(change: object, acceptedRisk?: string): Promise<void> {
    const changeset = await this.#toChangeset(change);
    // The cluster does not watch a change that is published while all workers are restarting.
    await eventually('an instance is connected', async () => {
      const { items } = await this.#get<{ items: unknown[] }>(`/v1/projects/${this.projectId}/instances`);
      return items.length > 0;
    });
    const query = acceptedRisk === undefined ? '' : `?accept=${acceptedRisk}`;
    await this.admin.do('POST', `/v1/changesets${query}`, changeset);
  }

  /** Returns the health of the newest change once it is worse, has been healthy for this long, or after a timeout. */
  async untilJudged(healthyMs = Infinity): Promise<ChangeHealthDto | undefined> {
    const startedAt = Date.now();
    const path = `/v1/activity?projectId=${this.projectId}&limit=1`;
    const health = await poll(
      async () => (await this.#get<{ items: { health?: ChangeHealthDto }[] }>(path)).items[0]?.health,
      (found) => found !== undefined && (found.state === 'worse' || found.healthyMs >= healthyMs),
      verdictTimeoutMs,
      pollIntervalMs,
    );
    this.#print(startedAt, `the published change is ${health?.state}`, health?.message);
    return health;
  }

  async #toChangeset(change: object): Promise<object> {
    const { projectId } = this;
    const { version } = await this.admin.do('GET', `/v1/projects/${projectId}/configs/greeting`);
    const content = { ...initial, ...change };
    const item = { projectId, key: 'greeting', operation: 'update', expectedVersion: version, content };
    return { title: 'Change the greeting', items: [item] };
  }

  async #get<Body>(path: string): Promise<Body> {
    return (await this.admin.do('GET', path)) as Body;
  }

  #print(startedAt: number, verdict: string, detail: string | null | undefined): void {
    const seconds = Math.round((Date.now() - startedAt) / 1_000);
    process.stdout.write(`${this.serviceName}: ${verdict} after ${seconds} s. ${detail ?? ''}\n`);
  }
}
