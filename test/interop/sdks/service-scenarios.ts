import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { NodeProcess } from '../../support/node/node-process';
import { GreetingProject } from './greeting-project';
import { RunningService, type SdkService } from './running-service';

interface Scenario {
  readonly title: string;
  readonly instanceCount: number;
  run(project: GreetingProject, untilServes: (text: string) => Promise<unknown>): Promise<void>;
}

const invalid = { delayMs: 'soon' };
const failing = { failPercent: 50 };
const hanging = { delayMs: 3_600_000 };
const shortStages = [50, 100].map((percent) => ({ percent, seconds: 30 }));
/** Clients omit their first 30 s, and the rule needs earlier work to compare with. */
const baselineMs = 45_000;
const testTimeoutMs = 30 * 60_000;

async function expectHalt(project: GreetingProject, change: object, reason: RegExp): Promise<void> {
  const rollout = await project.rollOut(change);
  expect(rollout).toMatchObject({ state: 'halted', stage: 1, reason: expect.stringMatching(reason) as string });
}

async function expectWorse(project: GreetingProject, change: object, acceptedRisk?: string): Promise<void> {
  await project.publish(change, acceptedRisk);
  expect(await project.untilJudged()).toMatchObject({ state: 'worse' });
}

/** Each has its own project and processes, because one failure would be the baseline of the next. */
const scenarios: readonly Scenario[] = [
  {
    title: 'a good change finishes, and an invalid one is halted, or called worse if published',
    instanceCount: 2,
    async run(project, untilServes) {
      expect(await project.rollOut({ text: 'Bonjour' }, shortStages)).toMatchObject({ state: 'finished' });
      await untilServes('Bonjour');
      expect((await project.untilJudged(1))?.healthyMs).toBeGreaterThan(0);
      await expectHalt(project, invalid, /rejected the change/);
      await untilServes('Bonjour');
      await expectWorse(project, invalid, 'halted-change-repeated');
    },
  },
  {
    title: 'a change that fails half of the work is halted, and the service recovers',
    instanceCount: 1,
    async run(project, untilServes) {
      await wait(baselineMs);
      await expectHalt(project, failing, /failed/);
      await untilServes('Hello');
    },
  },
  {
    title: 'a change that hangs is halted',
    instanceCount: 1,
    // Depending on the server, a hang shows as failed work, a stall or a lost worker.
    run: (project) => wait(baselineMs).then(() => expectHalt(project, hanging, /^(?!.*rejected)/)),
  },
  {
    title: 'a published change that fails half of the work is called worse',
    instanceCount: 1,
    run: (project) => wait(baselineMs).then(() => expectWorse(project, failing)),
  },
  {
    title: 'a published change that hangs is called worse',
    instanceCount: 1,
    run: (project) => wait(baselineMs).then(() => expectWorse(project, hanging)),
  },
];

/** Defines every scenario for each service, on one node. They mostly wait, so `--maxConcurrency` sets the total time. */
export function testServices(services: readonly SdkService[]): void {
  let directory: string;
  let node: NodeProcess;
  let lastStart: Promise<unknown> = Promise.resolve();
  const admin = new Administrator(() => [node.url]);
  const builds = new Map<SdkService, string>();

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'sdks-'));
    node = await NodeProcess.onTestServer(join(directory, 'node'), {
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
    });
    await node.start();
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  /** Adds each instance to the list as it starts, so that the caller can stop it after a failure. */
  async function start(service: SdkService, count: number, instances: RunningService[]): Promise<GreetingProject> {
    const build = builds.get(service) ?? (await service.build());
    builds.set(service, build);
    // The whole run outlasts an access token.
    await admin.logIn();
    const project = await GreetingProject.create(admin, service.name);
    const env = { BUILD: build, CG_URL: node.url, CG_API_KEY: project.apiKey, CG_APP: 'greeter' };
    while (instances.length < count) instances.push(await RunningService.start(service, { parent: directory, env }));
    await Promise.all(instances.map((instance) => instance.untilServes('Hello', 1)));
    return project;
  }

  async function run(service: SdkService, scenario: Scenario): Promise<void> {
    const instances: RunningService[] = [];
    // Services start one at a time, so that they do not compete for the CPU.
    const starting = lastStart.then(() => start(service, scenario.instanceCount, instances));
    lastStart = starting.catch(() => undefined);
    try {
      await scenario.run(await starting, (text) => Promise.all(instances.map((one) => one.untilServes(text))));
    } catch (error) {
      for (const { program } of instances)
        process.stdout.write(`Output of ${service.name} (${scenario.title}):\n${program.output.slice(-3_000)}\n`);
      throw error;
    } finally {
      await Promise.all(instances.map((instance) => instance.stop()));
    }
  }

  for (const service of services)
    for (const scenario of scenarios)
      it.concurrent(`${service.name}: ${scenario.title}`, () => run(service, scenario), testTimeoutMs);
}
