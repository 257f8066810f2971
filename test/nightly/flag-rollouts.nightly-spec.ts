import { connect, type LiveConfigs } from '@config-guardian/client';
import { RolloutSuite } from '../e2e/rollouts/suite';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { eventually } from '../support/common/eventually';

const suite = new RolloutSuite();
const users = ['acme', ...Array.from({ length: 200 }, (_, n) => `user-${n}`)];
const timeoutMs = 300_000;

/** Records the outcome as docs/guides/flags.md says. The new code works only for its first customer. */
function serveUsers(config: LiveConfigs): void {
  for (const user of users)
    if (config.isEnabled('flags/new-checkout', user)) config.record('new-checkout', user === 'acme');
}

it(
  'halts a staged raise to 3% of the users, for whom the new code fails',
  async () => {
    const { world, shop, rollouts, anySchema } = suite;
    const flags = new ValueChanges(world, shop, 'flags');
    await flags.create({ 'new-checkout': { $flag: { enabled: true, allow: ['acme'], percent: 0 } } }, anySchema.id);
    const options = { urls: world.url, apiKey: shop.apiKey, app: 'shop', waitMs: 60_000 };
    const clients = await Promise.all(['a', 'b', 'c', 'd'].map((instance) => connect({ ...options, instance })));
    const traffic = setInterval(() => clients.forEach(serveUsers), 200);
    try {
      const stages = [50, 100].map((percent) => ({ percent, seconds: 3_600 }));
      const id = await flags.open([replace('/new-checkout/$flag/percent', 3)], { stages });
      expect(await rollouts.start(id)).toMatchObject({ status: 201 });
      const ended = await eventually(
        'the rollout ends',
        async (seen) => {
          const rollout = seen(await rollouts.get(id));
          return rollout.endedAt !== null && rollout;
        },
        timeoutMs,
      );
      expect(ended).toMatchObject({
        state: 'halted',
        assessments: [{ signal: 'outcomes:new-checkout', code: 'worse' }],
      });
    } finally {
      clearInterval(traffic);
      await Promise.all(clients.map((client) => client.close()));
    }
  },
  2 * timeoutMs,
);
