// Drills for the health of changes without stages. Each has its own project, and so its own window.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { AppRollout } from './app-rollout';
import type { App } from './apps';
import type { Deployment } from './deployment';
import type { Drill } from './drill';
import { baselineMs, Surroundings } from './surroundings';
import { WatchedChange } from './watched-change';

/** Resolves with a summary. */
type Scenario = (project: Deployment, app: App, surroundings: Surroundings) => Promise<string>;

/** Longer than it takes to notice an outage or a crash. */
const observationMs = 60_000;

function drill(name: string, app: App, description: string, scenario: Scenario): Drill {
  return {
    name: `published-${name}`,
    description,
    apps: [],
    async run(deployment) {
      const project = await deployment.addProject(name, [app]);
      const surroundings = new Surroundings(project, app);
      try {
        await surroundings.startNginx();
        await wait(baselineMs);
        const summary = await scenario(project, app, surroundings);
        const total = project.servicesOf([app]).length;
        return { touched: total, total, summary, failures: [] };
      } finally {
        surroundings.close();
        await project.stopServices();
      }
    },
  };
}

const breakAndUndo =
  (fields: object, signal: RegExp): Scenario =>
  async (project, app) => {
    const change = await WatchedChange.publish(project, app, fields);
    return change.expectWorseUntil(signal, () => change.undo());
  };

/** The failure must not keep the instances from trying the fix. */
const breakAndRollOutFix =
  (fields: object, signal: RegExp): Scenario =>
  async (project, app) => {
    const { content } = await project.config(app);
    const change = await WatchedChange.publish(project, app, fields);
    return change.expectWorseUntil(signal, () => finishRollout(project, app, content));
  };

const deleteAndUndo =
  (signal: RegExp): Scenario =>
  async (project, app) => {
    const { version: expectedVersion } = await project.config(app);
    const items = [{ projectId: project.projectId, key: app, operation: 'delete', expectedVersion }];
    await project.cluster.admin.do('POST', '/v1/changesets?accept=deletes-followed-config', { title: 'Drill', items });
    const change = await WatchedChange.latest(project);
    return change.expectWorseUntil(signal, () => change.undo());
  };

const rotateToWrongPassword: Scenario = async (project, app, surroundings) => {
  const { admin } = project.cluster;
  const path = `/v1/projects/${project.projectId}/secrets/database`;
  const password = randomUUID();
  await admin.do('PUT', path, { value: password });
  const databasePort = await surroundings.startRedis(100, password);
  const setup = await WatchedChange.publish(project, app, { databasePort, password: { $secret: 'database' } });
  await setup.expectHealthyFor(30_000);
  await admin.do('PUT', path, { value: 'wrong', keepPrevious: true });
  const rotation = await WatchedChange.latest(project);
  return rotation.expectWorseUntil(/responses/, () => admin.do('POST', `${path}/undo`, {}));
};

const failAfterRollout: Scenario = async (project, app) => {
  const failsOnFile = join(project.directory, 'trigger');
  await finishRollout(project, app, { failsOnFile });
  const change = await WatchedChange.latest(project);
  await change.expectHealthyFor(15_000);
  writeFileSync(failsOnFile, '');
  return change.expectLessLikelyUntil(() => change.undo());
};

const redeploy: Scenario = async (project, app) => {
  const [first, second] = project.servicesOf([app]);
  assert(first && second);
  const [change] = await Promise.all([WatchedChange.publish(project, app, {}), project.replace(first)]);
  await wait(10_000);
  await project.replace(second);
  await wait(observationMs);
  return change.expectHealthyFor(30_000);
};

const haltLaterRollout =
  (fields: object): Scenario =>
  async (project, app) => {
    const change = await WatchedChange.publish(project, app, {});
    await change.expectHealthyFor(10_000);
    const rollout = await AppRollout.start(project, app, fields, { seconds: 60 });
    await rollout.expectHalt(/./);
    await wait(observationMs);
    return change.expectHealthyFor(30_000);
  };

async function finishRollout(project: Deployment, app: App, fields: object): Promise<void> {
  const rollout = await AppRollout.start(project, app, fields, { percents: [50, 100] });
  await rollout.expectFinish();
}

const errors = { status: 500 };
const crash = { fault: 'crash' };
const invalidSize = { maxBodySize: 'huge' };

export const publishedChangeDrills: readonly Drill[] = [
  drill('crash', 'files', 'crashes every process', breakAndUndo(crash, /losses/)),
  drill('listener', 'files', 'makes a listener throw', breakAndRollOutFix({ fault: 'throw' }, /listener/)),
  drill('deletion', 'errors', 'deletes the config', deleteAndUndo(/responses/)),
  drill('password', 'errors', 'rotates to a wrong password', rotateToWrongPassword),
  drill('late', 'errors', 'fails after its rollout', failAfterRollout),
  drill('halt-crash', 'files', 'is good, and a later candidate crashes', haltLaterRollout(crash)),
  drill('agent-errors', 'invoices', 'fails every request', breakAndUndo(errors, /responses/)),
  drill('agent-crash', 'invoices', 'crashes every process', breakAndUndo(crash, /losses|crash/)),
  drill('agent-health', 'payroll', 'fails `--health`', breakAndRollOutFix({ fault: 'errors' }, /reload|crash/)),
  drill('agent-reload', 'proxy', 'fails `--reload`', breakAndRollOutFix(invalidSize, /reload/)),
  drill('agent-validate', 'edge', 'fails `--validate`', breakAndRollOutFix(invalidSize, /parse/)),
  drill('agent-deletion', 'reports', 'deletes the variables', deleteAndUndo(/parse/)),
  drill('agent-password', 'invoices', 'rotates to a wrong password', rotateToWrongPassword),
  drill('agent-late', 'invoices', 'fails after its rollout', failAfterRollout),
  drill('agent-redeploy', 'invoices', 'is good, during a redeployment', redeploy),
  drill('agent-halt', 'invoices', 'is good, and a later candidate crashes', haltLaterRollout(crash)),
];
