// Good changes, during which the signals look bad for other reasons.
import { setTimeout as wait } from 'node:timers/promises';
import { AppRollout } from './app-rollout';
import type { App } from './apps';
import type { Deployment } from './deployment';
import type { Drill } from './drill';
import { baselineMs, probeAgent, Surroundings } from './surroundings';

interface Noise {
  readonly app: App;
  readonly description: string;
  readonly fields?: object;
  readonly before?: (surroundings: Surroundings) => unknown;
  readonly during?: (surroundings: Surroundings, deployment: Deployment) => unknown;
  /** An HTTP status that the callers must have received during the rollout. */
  readonly status: number;
}

/** A stage outlasts the three minutes after which a slow signal halts. */
const plan = { percents: [50, 100], seconds: 220 };

const noises: readonly Noise[] = [
  {
    app: 'blip',
    description: 'is good, but each instance returns 503 for 5 s when it switches',
    fields: { blipMs: 5_000 },
    status: 503,
  },
  {
    app: 'redeploy',
    description: 'is good, and all instances are replaced twice, exiting with 143',
    async during(_surroundings, deployment) {
      for (let round = 0; round < 2; round++) {
        await wait(10_000);
        for (const service of deployment.servicesOf(['redeploy'])) await deployment.replace(service);
      }
    },
    status: 200,
  },
  {
    app: 'scanner',
    description: 'is good, and a scanner gets five times as many 404s as there are other responses',
    during: (surroundings) => surroundings.sendRequests('/wp-login.php', 5),
    status: 404,
  },
  {
    app: 'long-polls',
    description: 'is good, and a third of the requests are long polls of 40 s',
    async before(surroundings) {
      surroundings.sendRequests('/events', 0.5);
      await wait(30_000);
    },
    status: 204,
  },
];

export const noisyTrafficDrills: readonly Drill[] = noises.map(({ app, description, ...noise }) => ({
  name: app,
  description,
  apps: [app],
  async run(deployment) {
    const surroundings = new Surroundings(deployment, app);
    try {
      await surroundings.startHaproxy(probeAgent);
      await noise.before?.(surroundings);
      await wait(baselineMs);
      surroundings.statuses.clear();
      const rollout = await AppRollout.start(deployment, app, noise.fields, plan);
      await noise.during?.(surroundings, deployment);
      const result = await rollout.expectFinish(/^finished\.$/);
      surroundings.expectStatus(noise.status);
      return result;
    } finally {
      surroundings.close();
    }
  },
}));
