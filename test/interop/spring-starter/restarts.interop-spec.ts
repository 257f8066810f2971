// Follows docs/guides/restarts.md with a JVM for each instance.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { Haproxy, withoutHaproxy } from '../../support/processes/haproxy';
import type { Traffic } from '../../support/processes/traffic';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { springVersions } from '../clients/spring-boot-service';
import { GreetingProject } from '../sdks/greeting-project';
import { buildStarter, installService } from './class-paths';
import { fewestReadySince, type ShopOptions, SupervisedShop } from './supervised-shop';

jest.setTimeout(20 * 60_000);

const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
/** This is long enough for an instance to get a turn, drain and exit, if it were going to. */
const restartWindowMs = 15_000;

describeUnless(
  withoutTools('flock', 'mvn') ?? withoutHaproxy,
  'Spring Boot applications with cg.max-unavailable',
  () => {
    let directory: string;
    let node: NodeProcess;
    let shops: SupervisedShop[] = [];
    const admin = new Administrator(() => [node.url]);

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), 'spring-restarts-'));
      node = await NodeProcess.onTestServer(join(directory, 'node'), variables);
      await node.start();
    });
    beforeEach(() => admin.logIn());
    afterAll(async () => {
      await node.stop();
      rmSync(directory, { recursive: true, force: true });
    });

    /** The instances alternate between the versions of Spring Boot. */
    async function launch(apiKey: string, options: Partial<ShopOptions> = {}): Promise<SupervisedShop> {
      const version = springVersions[shops.length % 2 === 0 ? 0 : 1];
      const classPath = `${await buildStarter()}:${await installService(version, ['mvc', 'actuator'])}`;
      const name = `shop-${shops.length + 1}`;
      const shop = await SupervisedShop.launch({
        name,
        parent: directory,
        classPath,
        nodeUrl: node.url,
        apiKey,
        ...options,
      });
      shops.push(shop);
      return shop;
    }

    async function stopShops(): Promise<void> {
      await Promise.all(shops.map(({ program }) => program.kill()));
      shops = [];
    }

    async function untilAllServe(text: string): Promise<void> {
      for (const shop of shops) await shop.untilServing(text);
    }

    describe('as eight instances behind HAProxy', () => {
      let project: GreetingProject;
      let haproxy: Haproxy;
      let traffic: Traffic;
      let startedAtMs: number;

      beforeAll(async () => {
        await admin.logIn();
        project = await GreetingProject.create(admin, 'eight instances');
        for (let count = 0; count < 8; count++) await launch(project.apiKey, { isImportInVariable: count < 4 });
        await untilAllServe('Hello');
        haproxy = await Haproxy.start({
          probePath: '/actuator/health/readiness',
          probesQuickly: true,
          backends: shops,
        });
        traffic = haproxy.startTraffic(100);
      });
      beforeEach(() => {
        startedAtMs = Date.now();
        for (const { exitCodes } of shops) exitCodes.length = 0;
      });
      afterAll(async () => {
        await stopShops();
        await haproxy.stop();
      });

      async function expectNoFailedRequest(change: string, minReady: number): Promise<void> {
        const { sent, failed } = await traffic.takeCounts();
        const fewestReady = fewestReadySince(shops, startedAtMs);
        const seconds = Math.round((Date.now() - startedAtMs) / 1_000);
        process.stdout.write(`${change}: at least ${fewestReady} ready, ${failed} of ${sent} failed, ${seconds} s\n`);
        expect(sent).toBeGreaterThan(0);
        expect(failed).toBe(0);
        expect(fewestReady).toBeGreaterThanOrEqual(minReady);
      }

      it('restart once each for a harmless change, and fail no request', async () => {
        await project.publish({ text: 'Hi' });
        await untilAllServe('Hi');

        expect(shops.map(({ exitCodes }) => exitCodes)).toEqual(shops.map(() => [0]));
        await expectNoFailedRequest('a harmless change', 6);
      });

      it('try a staged change without a person', async () => {
        const rollout = await project.rollOut({ text: 'Staged' }, [{ percent: 100, seconds: 10 }]);
        expect(rollout).toMatchObject({ state: 'finished' });
        await untilAllServe('Staged');

        expect(shops.map(({ exitCodes }) => exitCodes)).toEqual(shops.map(() => [0]));
        await expectNoFailedRequest('a staged change', 6);
      });

      it('lose one instance to a change that breaks the start, and restart no other for its undo', async () => {
        await project.publish({ text: 'broken' });
        const failing = await eventually('an instance has failed three starts', () =>
          shops.find(({ exitCodes }) => exitCodes.filter((code) => code === 1).length >= 3),
        );
        const { restarts } = await admin.do('GET', `/v1/projects/${project.projectId}/instances`);
        expect(restarts).toMatchObject([{ state: 'stopped', stop: { instance: failing.name, kind: 'start' } }]);

        await project.publish({ text: 'Staged' });
        await untilAllServe('Staged');
        await wait(restartWindowMs);

        expect(shops.filter(({ exitCodes }) => exitCodes.length > 0).map(({ name }) => name)).toEqual([failing.name]);
        await expectNoFailedRequest('a broken start and its undo', 7);
      });
    });

    // An app's only instance does not drain.
    describe('as two instances', () => {
      afterEach(stopShops);

      it('shut down normally on SIGTERM while they drain', async () => {
        const project = await GreetingProject.create(admin, 'SIGTERM');
        for (let count = 0; count < 2; count++) await launch(project.apiKey, { unreadyFor: '10m' });
        await untilAllServe('Hello');
        await project.publish({ text: 'Hi' });
        const shop = await eventually('one drains', () =>
          shops.find(({ program }) => program.output.includes('Refusing traffic')),
        );

        await shop.program.interrupt('SIGTERM');
        await shop.untilServing('Hi');

        expect(shop.exitCodes).toEqual([143]);
        expect(shop.program.output).not.toMatch(/Cannot|No node|Exception|Exiting/);
      });
    });
  },
);
