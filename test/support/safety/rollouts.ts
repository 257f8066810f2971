import type { Response, Test } from 'supertest';
import { eventually } from '../common/eventually';
import type { RemoteWorld, Session, TestProject } from '../node/remote-world';
import { type HolderOptions, RolloutHolder } from './rollout-holder';

type Caller = Pick<Session, 'accessToken'>;

/** Stages that pass as soon as the holders are healthy. */
export const quickStages = [10, 50, 100].map((percent) => ({ percent, seconds: 1 }));
/** Stages that outlast any test. */
export const longStages = [10, 100].map((percent) => ({ percent, seconds: 3_600 }));

/** Runs the rollouts of one project through the API, with scripted instances. */
export class Rollouts {
  readonly instances: RolloutHolder[] = [];

  constructor(
    private readonly world: RemoteWorld,
    readonly project: TestProject,
  ) {}

  get holders(): readonly RolloutHolder[] {
    return this.instances.filter(({ held }) => held);
  }

  async connect(options: HolderOptions): Promise<RolloutHolder> {
    const instance = await RolloutHolder.connect(this.world.url, this.project.apiKey, options);
    this.instances.push(instance);
    return instance;
  }

  async connectMany(count: number, options: Partial<HolderOptions> = {}): Promise<void> {
    for (let n = 0; n < count; n++) await this.connect({ instance: `pod-${n}`, ...options });
  }

  async close(): Promise<void> {
    await Promise.all(this.instances.map((instance) => instance.crash()));
  }

  /** Waits until every instance has been told of the rollout, and returns its holders. */
  async holdersOf(id: string): Promise<readonly RolloutHolder[]> {
    await eventually(() => this.instances.some(({ held }) => held?.id === id));
    const informed = this.instances.filter(({ stream }) => stream.events.some(({ event }) => event === 'candidates'));
    await eventually(() =>
      informed.every(({ offered, stream }) => stream.hasEnded || offered.some((rollout) => rollout.id === id)),
    );
    return this.instances.filter(({ held }) => held?.id === id);
  }

  async start(requestId: string, fields: object = {}, caller: Caller = this.world.admin): Promise<Response> {
    const { hash } = (await this.world.asAdmin('get', `/v1/requests/${requestId}`).expect(200)).body;
    return this.world.as(caller, 'post', '/v1/rollouts').send({ requestId, hash, ...fields });
  }

  control(id: string, action: 'pause' | 'resume' | 'halt' | 'finish', caller: Caller = this.world.admin): Test {
    return this.world.as(caller, 'post', `/v1/rollouts/${id}/${action}`);
  }

  async get(id: string) {
    return (await this.world.asAdmin('get', `/v1/rollouts/${id}`).expect(200)).body;
  }

  /** Waits until the rollout has these fields, and returns it. */
  waitFor(id: string, fields: object) {
    return eventually(
      `the rollout has ${JSON.stringify(fields)}`,
      async (seen) => {
        const { body } = seen(await this.world.asAdmin('get', `/v1/rollouts/${id}`).then(({ body }) => ({ body })));
        return expect.objectContaining(fields).asymmetricMatch(body) ? body : undefined;
      },
      60_000,
    );
  }

  setSafeguards(safeguards: object, caller: Caller = this.world.admin): Test {
    return this.world.as(caller, 'put', `/v1/projects/${this.project.id}/safeguards`).send(safeguards);
  }
}
