import { randomInt, randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { Deployment } from './deployment';
import { formatSeconds, poll, printProgress } from './drill';
import type { Drill } from './drill';
import { apps } from './supervised-service';
import type { App, SupervisedService } from './supervised-service';

const allApps = Object.keys(apps) as App[];
const stageSeconds = 5;
const timeoutMs = 240_000;

/** Rolls out a harmless change to all apps while two leaders are killed and a third of the instances are redeployed. */
export const goodChangeDrill = (runs: number): Drill => ({
  name: 'good',
  description: 'is good, while two leaders are killed and a third of the fleet is redeployed',
  apps: allApps,
  async run(deployment) {
    const failures: string[] = [];
    for (let run = 1; run <= runs; run++) {
      const { failure, outcome } = await rollOut(deployment);
      printProgress(`good, run ${run} of ${runs}: ${outcome}`);
      if (failure) failures.push(`run ${run}: ${outcome}`);
      await deployment.untilSettled(allApps);
    }
    const summary = `finished in ${runs - failures.length} of ${runs} runs`;
    return { touched: deployment.servicesOf(allApps).length, summary, failures };
  },
});

async function rollOut(deployment: Deployment): Promise<{ readonly failure: boolean; readonly outcome: string }> {
  const revision = randomUUID();
  const id = await deployment.startRollout({ apps: allApps, revision }, stageSeconds);
  const untilStage = (stage: number) =>
    poll(
      () => deployment.rollout(id),
      (rollout) => rollout.stage >= stage || rollout.endedAt !== null,
      timeoutMs,
    );
  const remaining = [...deployment.servicesOf(allApps)];
  const victims = Array.from({ length: Math.ceil(remaining.length / 3) }).flatMap(() =>
    remaining.splice(randomInt(remaining.length), 1),
  );
  await disrupt(deployment, victims.slice(0, 4));
  await untilStage(randomInt(2, 4));
  await disrupt(deployment, victims.slice(4));
  const { state, stage, reason, waitingFor, startedAt, endedAt } = await untilStage(Infinity);
  if (endedAt === null) await deployment.cluster.admin.do('POST', `/v1/rollouts/${id}/halt`, {});
  if (state !== 'finished') return { failure: true, outcome: `${state} in stage ${stage}: ${reason ?? waitingFor}` };
  for (const app of allApps)
    if ((await deployment.config(app)).content.revision !== revision)
      return { failure: true, outcome: `finished without publishing ${app}` };
  return { failure: false, outcome: `finished after ${formatSeconds(Date.parse(endedAt ?? '') - Date.parse(startedAt))}` };
}

/** Kills and restarts the leader, and meanwhile redeploys the instances, each at a random time. */
async function disrupt(deployment: Deployment, services: readonly SupervisedService[]): Promise<void> {
  const killLeader = async (): Promise<void> => {
    await wait(randomInt(3_000));
    const leader = await deployment.cluster.leader();
    await leader.kill();
    await leader.start();
  };
  const redeploy = async (service: SupervisedService): Promise<void> => {
    await wait(randomInt(8_000));
    // A third of the Node services leave without a goodbye, and return under the same name.
    if (apps[service.options.app].runtime !== 'node' || randomInt(3) > 0) return deployment.replace(service);
    await service.kill();
    return service.untilResponding();
  };
  await Promise.all([killLeader(), ...services.map(redeploy)]);
}
