import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { Rollout } from '../../cluster/clients/rollout';
import { NodeProcess } from '../../support/node/node-process';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import type { RunningService } from '../sdks/running-service';
import { restartIfCrashed, startInstance, untilServesQuickly } from './service-instance';
import { type Service, services } from './services';

const published = { text: 'Hello', delayMs: 20 };
const slowMs = 20 * published.delayMs;
const defaultStages = [10, 50, 100].map((percent) => ({ percent, seconds: 600 }));
const shortStages = [50, 100].map((percent) => ({ percent, seconds: 60 }));
/** The agent omits its first 30 s, and latency needs earlier requests to compare with. */
const baselineMs = 60_000;
const rolloutTimeoutMs = 12 * 60_000;
const testTimeoutMs = 40 * 60_000;

interface Fleet {
  readonly name: string;
  readonly projectId: string;
  readonly instances: readonly RunningService[];
}

describeUnless(
  withoutTools('bash', 'curl', 'flock', 'go', 'mvn', 'python3'),
  'rollouts to real services behind the agent',
  () => {
    const allInstances: RunningService[] = [];
    let directory: string;
    let node: NodeProcess;
    let lastStart: Promise<unknown> = Promise.resolve();
    const admin = new Administrator(() => [node.url]);

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), 'languages-'));
      node = await NodeProcess.onTestServer(join(directory, 'node'), {
        ADMIN_EMAIL: adminEmail,
        ADMIN_PASSWORD: adminPassword,
      });
      await node.start();
    });
    afterAll(async () => {
      await Promise.all(allInstances.map((instance) => instance.stop()));
      await node.stop();
      rmSync(directory, { recursive: true, force: true });
    });

    async function startFleet(service: Service): Promise<Fleet> {
      await service.build();
      await admin.logIn();
      const name = `service-${services.indexOf(service)}`;
      const project = await admin.do('POST', '/v1/projects', { name });
      const schema = await admin.do('POST', '/v1/schemas', { name, content: { type: 'object' } });
      const projectId = String(project['id']);
      const item = { projectId, key: 'greeting', operation: 'create', schemaId: schema['id'], content: published };
      await admin.do('POST', '/v1/changesets', { title: 'Create', items: [item] });
      const options = { parent: directory, nodeUrl: node.url, apiKey: String(project['apiKey']) };
      const instances = [await startInstance(service, options), await startInstance(service, options)];
      allInstances.push(...instances);
      const fleet = { name: service.name, projectId, instances };
      await untilServes(fleet, published.text);
      return fleet;
    }

    async function untilServes({ instances }: Fleet, text: string): Promise<void> {
      await Promise.all(instances.map((instance) => untilServesQuickly(instance, text, slowMs)));
    }

    /** Prints the time that docs/reference/halting-rule.md lists. */
    async function rollOut({ name, projectId }: Fleet, change: object, stages: readonly object[]): Promise<RolloutDto> {
      // The test outlasts an access token.
      await admin.logIn();
      const { version } = await admin.do('GET', `/v1/projects/${projectId}/configs/greeting`);
      const item = {
        projectId,
        key: 'greeting',
        operation: 'update',
        expectedVersion: version,
        content: { ...published, ...change },
      };
      const started = await Rollout.start(admin, { title: 'Rollout', items: [item], stages });
      const rollout = await started.pollUntilEnded(rolloutTimeoutMs, 3_000);
      const { startedAt, endedAt, state, reason, waitingFor } = rollout;
      const elapsedMs = (endedAt === null ? Date.now() : Date.parse(endedAt)) - Date.parse(startedAt);
      const result = `${state} after ${Math.round(elapsedMs / 1_000)} s. ${reason ?? waitingFor ?? ''}`;
      process.stdout.write(`${name}, ${JSON.stringify(change)}: ${result}\n`);
      return rollout;
    }

    async function expectHalt(fleet: Fleet, change: object, reason: RegExp): Promise<void> {
      const rollout = await rollOut(fleet, change, defaultStages);
      expect(rollout).toMatchObject({ state: 'halted', stage: 1, reason: expect.stringMatching(reason) as string });
    }

    async function expectProtection(fleet: Fleet): Promise<void> {
      await wait(baselineMs);

      await expectHalt(fleet, { delayMs: slowMs }, /latency/);
      await untilServes(fleet, 'Hello');

      // This adds a field, which the service must forget after the halt.
      await expectHalt(fleet, { failPercent: 40 }, /responses failed/);
      await untilServes(fleet, 'Hello');

      const good = await rollOut(fleet, { text: 'Bonjour' }, shortStages);
      expect(good).toMatchObject({ state: 'finished' });
      // Any other entry would mean that the agent did not measure the service.
      expect(good.untried.filter(({ code }) => code !== 'no-stall-data')).toEqual([]);
      await untilServes(fleet, 'Bonjour');

      await expectHalt(fleet, { delayMs: 'soon' }, /rejected the change/);
      for (const instance of fleet.instances) await restartIfCrashed(instance);
      await untilServes(fleet, 'Bonjour');
    }

    it.concurrent.each(services)(
      '$name: bad changes halt in stage 1, the service recovers, and a good change finishes',
      async (service) => {
        // Fleets start one at a time, so that they do not compete for the CPU.
        const starting = lastStart.then(() => startFleet(service));
        lastStart = starting.catch(() => undefined);
        const fleet = await starting;
        try {
          await expectProtection(fleet);
        } finally {
          await Promise.all(fleet.instances.map((instance) => instance.stop()));
        }
      },
      testTimeoutMs,
    );
  },
);
