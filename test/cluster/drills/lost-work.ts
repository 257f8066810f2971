// Bad changes that crash no process. Stages have their default length, so the times are those that users see.
import assert from 'node:assert/strict';
import { setTimeout as wait } from 'node:timers/promises';
import { freePort } from '../../support/common/free-port';
import { AppRollout } from './app-rollout';
import type { App } from './apps';
import { type Drill, formatSeconds } from './drill';
import { baselineMs, probeAgent, Surroundings } from './surroundings';

interface LostWork {
  readonly app: App;
  readonly description: string;
  readonly startTraffic?: (surroundings: Surroundings) => unknown;
  /** Returns fields to publish first. */
  readonly before?: (surroundings: Surroundings) => Promise<object>;
  readonly change: (surroundings: Surroundings) => object | Promise<object>;
  /** An HTTP status that the callers must have received during the rollout. */
  readonly status?: number;
  readonly reason: RegExp;
  readonly maxHaltMs: number;
}

const behindNginx = (surroundings: Surroundings): Promise<void> => surroundings.startNginx();
const behindProbes = (surroundings: Surroundings): Promise<void> => surroundings.startHaproxy(probeAgent);
const useWrongHost = async (surroundings: Surroundings): Promise<object> => ({
  databasePort: await surroundings.startSilentHost(),
});
const failedResponses = /responses failed with the change, 0 of \d+ without/;
const maxFastHaltMs = 60_000;
const maxHangHaltMs = 150_000;
const maxSlowHaltMs = 270_000;

const refusal = (app: App, status: number): LostWork => ({
  app,
  description: `makes every response a ${status} (nginx)`,
  startTraffic: behindNginx,
  change: () => ({ status }),
  status,
  reason: /refused or redirected/,
  maxHaltMs: maxSlowHaltMs,
});

const changes: readonly LostWork[] = [
  {
    app: 'errors',
    description: 'makes every response a 500 (nginx)',
    startTraffic: behindNginx,
    change: () => ({ status: 500 }),
    status: 500,
    reason: failedResponses,
    maxHaltMs: maxFastHaltMs,
  },
  {
    app: 'unready',
    description: 'fails the readiness route too, so HAProxy removes the holder',
    startTraffic: behindProbes,
    change: () => ({ status: 500 }),
    status: 500,
    reason: /failing health probes/,
    maxHaltMs: maxSlowHaltMs,
  },
  {
    app: 'unknown-probes',
    description: 'does the same, with probes that have no User-Agent',
    startTraffic: (surroundings) => surroundings.startHaproxy(),
    change: () => ({ status: 500 }),
    status: 500,
    reason: failedResponses,
    maxHaltMs: maxFastHaltMs,
  },
  {
    app: 'hung-probes',
    description: 'hangs the readiness route too (HAProxy)',
    startTraffic: behindProbes,
    change: useWrongHost,
    reason: /failing health probes/,
    maxHaltMs: maxSlowHaltMs,
  },
  {
    app: 'hangs',
    description: 'names a wrong database host, and nginx waits for 60 s',
    startTraffic: behindNginx,
    change: useWrongHost,
    reason: failedResponses,
    maxHaltMs: maxHangHaltMs,
  },
  {
    app: 'timeouts',
    description: 'names a wrong database host, and nginx gives up after 5 s',
    startTraffic: (surroundings) => surroundings.startNginx(5),
    change: useWrongHost,
    status: 504,
    reason: failedResponses,
    maxHaltMs: maxHangHaltMs,
  },
  {
    app: 'resets',
    description: 'makes handlers reset the socket (nginx)',
    startTraffic: behindNginx,
    change: () => ({ fault: 'reset' }),
    status: 502,
    reason: failedResponses,
    maxHaltMs: maxHangHaltMs,
  },
  refusal('unauthorized', 401),
  refusal('forbidden', 403),
  refusal('throttled', 429),
  refusal('redirects', 302),
  {
    app: 'slow',
    description: 'makes responses take 400 ms instead of 20 ms (nginx)',
    startTraffic: behindNginx,
    change: () => ({ delayMs: 400 }),
    reason: /ms per response/,
    maxHaltMs: maxSlowHaltMs,
  },
  {
    app: 'jobs',
    description: "fails all of a worker's jobs",
    change: () => ({ fault: 'fail' }),
    reason: /"emails" outcomes failed/,
    maxHaltMs: maxFastHaltMs,
  },
  {
    app: 'fallback',
    description: 'makes a handler hide a refused `fetch` behind a 200 (nginx)',
    startTraffic: behindNginx,
    before: async (surroundings) => ({ dependencyUrl: `http://127.0.0.1:${await surroundings.startHttpDependency()}` }),
    change: async () => ({ dependencyUrl: `http://127.0.0.1:${await freePort()}` }),
    reason: /outgoing calls failed/,
    maxHaltMs: maxSlowHaltMs,
  },
  {
    app: 'grpc',
    description: 'fails every gRPC call',
    startTraffic: (surroundings) => surroundings.sendGrpcCalls(),
    change: () => ({ fault: 'fail' }),
    status: 13,
    reason: failedResponses,
    maxHaltMs: maxFastHaltMs,
  },
  {
    app: 'overload',
    description: 'lets the holder take all connections of a shared Redis (nginx)',
    startTraffic: behindNginx,
    before: async (surroundings) => ({ databasePort: await surroundings.startRedis(20) }),
    change: () => ({ poolSize: 20 }),
    status: 500,
    reason: /responses failed with the change, \d{3} of \d+ without/,
    maxHaltMs: 390_000,
  },
];

const toDrill = ({ app, description, ...work }: LostWork): Drill => ({
  name: app,
  description,
  apps: [app],
  async run(deployment) {
    const surroundings = new Surroundings(deployment, app);
    try {
      if (work.before) await deployment.publish(app, await work.before(surroundings));
      await work.startTraffic?.(surroundings);
      await wait(baselineMs);
      surroundings.statuses.clear();
      const rollout = await AppRollout.start(deployment, app, await work.change(surroundings), { seconds: 600 });
      const result = await rollout.expectHalt(work.reason);
      const { haltMs = Infinity, touched } = result;
      assert(haltMs <= work.maxHaltMs, `took ${formatSeconds(haltMs)} to halt`);
      assert(touched === 1, `${touched} instances loaded the change`);
      if (work.status) surroundings.expectStatus(work.status);
      await deployment.untilSettled([app]);
      return result;
    } finally {
      surroundings.close();
    }
  },
});

const cleanExit: Drill = {
  name: 'clean-exit',
  description: 'makes the only instance of a consumer exit with 0',
  apps: ['consumer'],
  async run(deployment) {
    // A younger process could be a job that has finished.
    await wait(125_000);
    const rollout = await AppRollout.start(deployment, 'consumer', { fault: 'exit' }, { seconds: 600 });
    return rollout.expectHalt(/^consumer: .* exited/);
  },
};

export const lostWorkDrills: readonly Drill[] = [...changes.map(toDrill), cleanExit];
