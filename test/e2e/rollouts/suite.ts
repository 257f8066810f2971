import { ChangeRequests } from '../../support/changes/change-requests';
import { longStages, Rollouts } from '../../support/safety/rollouts';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { aWorld, type TestProject, type TestSchema, type World } from '../../support/node/world';

export const initial = { discount: 10, title: 'Menu' };
export const discount = (value: unknown) => [replace('/discount', value)];

/** Registers the hooks for one node, and for a new project with the config `menu` in each test. */
export class RolloutSuite {
  world: World;
  requests: ChangeRequests;
  anySchema: TestSchema;
  shop: TestProject;
  menu: ValueChanges;
  rollouts: Rollouts;

  constructor(variables: () => Record<string, string> = () => ({})) {
    beforeAll(async () => {
      this.world = await aWorld({ ACCESS_TOKEN_TTL: '24h', ...variables() });
      this.anySchema = await this.world.aSchema({});
      this.requests = new ChangeRequests(this.world, this.anySchema);
    });
    afterAll(() => this.world.close());
    beforeEach(async () => {
      this.shop = await this.world.aProject();
      this.menu = new ValueChanges(this.world, this.shop);
      this.rollouts = new Rollouts(this.world, this.shop);
      await this.menu.create(initial, this.anySchema.id);
    });
    afterEach(() => this.rollouts.close());
  }

  /** Starts a rollout of a new discount, and returns its ID. */
  async roll(value: unknown = 20, fields: object = {}): Promise<string> {
    const id = await this.menu.open(discount(value), { stages: longStages, ...fields });
    expect(await this.rollouts.start(id)).toMatchObject({ status: 201 });
    return id;
  }

  /** Returns what a plain read of `menu` serves. */
  async served(): Promise<unknown> {
    return (await this.world.http('get', '/v1/read/menu').set('X-API-Key', this.shop.apiKey).expect(200)).body.content;
  }
}
