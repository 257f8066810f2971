import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { type App, apps } from './apps';
import type { Deployment } from './deployment';
import { type Drill, printProgress } from './drill';
import type { SupervisedService } from './supervised-service';

const allApps: readonly App[] = ['api', 'search', 'billing', 'edge'];
const stageSeconds = 8;
const timeoutMs = 240_000;

/** Rolls out a harmless change to all apps while two leaders are killed and a third of the instances are redeployed. */
export const goodChangeDrill = (runs: number): Drill => ({
  name: 'good',
  description: 'is good, while two leaders are killed and a third of the fleet is redeployed',
  apps: allApps,
  async run(deployment) {
    const failures: string[] = [];
    let touched = 0;
    for (let run = 1; run <= runs; run++) {
      const revision = randomUUID();
      const failure = await rollOut(deployment, revision);
      printProgress(`good, run ${run} of ${runs}: ${failure ?? 'finished'}`);
      if (failure) failures.push(`run ${run}: ${failure}`);
      await deployment.untilSettled(allApps);
      touched = deployment.servicesOf(allApps).filter((service) => service.hasLoaded(revision)).length;
    }
    const total = deployment.servicesOf(allApps).length;
    return { touched, total, summary: `finished in ${runs - failures.length} of ${runs} runs`, failures };
  },
});

/** Returns the failure, if any. */
async function rollOut(deployment: Deployment, revision: string): Promise<string | undefined> {
  const rollout = await deployment.startRollout({ apps: allApps, revision }, { seconds: stageSeconds });
  const remaining = [...deployment.servicesOf(allApps)];
  const victims = Array.from({ length: Math.ceil(remaining.length / 3) }).flatMap(() =>
    remaining.splice(randomInt(remaining.length), 1),
  );
  await disrupt(deployment, victims.slice(0, 4));
  await rollout.pollUntilStage(randomInt(2, 4), timeoutMs);
  const lastFaultAt = await disrupt(deployment, victims.slice(4));
  const { state, stage, reason, waitingFor, endedAt } = await rollout.pollUntilEnded(timeoutMs);
  if (endedAt === null) await rollout.control('halt');
  if (state !== 'finished') return `${state} in stage ${stage}: ${reason ?? waitingFor}`;
  for (const app of allApps)
    if ((await deployment.config(app)).content.revision !== revision) return `finished without publishing ${app}`;
  return Date.parse(endedAt ?? '') < lastFaultAt ? 'finished before the last fault, so it proves nothing' : undefined;
}

/** Kills and restarts the leader, and redeploys the instances, each at a random time. Returns when the last began. */
async function disrupt(deployment: Deployment, services: readonly SupervisedService[]): Promise<number> {
  let lastFaultAt = 0;
  const killLeader = async (): Promise<void> => {
    await wait(randomInt(2_000));
    const leader = await deployment.cluster.leader();
    lastFaultAt = Date.now();
    await leader.kill();
    await leader.start();
  };
  const redeploy = async (service: SupervisedService): Promise<void> => {
    await wait(randomInt(8_000));
    lastFaultAt = Date.now();
    // A third of the Node services leave without a goodbye, and return under the same name.
    if (apps[service.options.app].runtime !== 'node' || randomInt(3) > 0) return deployment.replace(service);
    await service.kill();
    return service.untilResponding();
  };
  await Promise.all([killLeader(), ...services.map(redeploy)]);
  return lastFaultAt;
}
