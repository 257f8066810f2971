// Follows docs/guides/startup-settings.md with real apps. The tests mostly wait, so they run concurrently on one node.
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { ChangeHealthDto } from '../../../../apps/server/src/safety/change-health/api/change-health.dto';
import { watchMs } from '../../../../apps/server/src/safety/change-health/rule/window.rules';
import type { InstanceDto } from '../../../../apps/server/src/safety/instances/instances.dto';
import type { RolloutDto } from '../../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { adminEmail, Administrator, adminPassword } from '../../../cluster/clients/administrator';
import { hasEnded } from '../../../cluster/clients/rollout';
import { like } from '../../../support/cli/command-line';
import { NodeProcess } from '../../../support/node/node-process';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import type { RunningService } from '../running-service';
import { Shop, type ShopOptions, type Site } from './shop';
import { django, fastApi } from './shop-apps';
import { type ShopDatabase, startShopDatabase } from './shop-database';

const shortStageMs = 30_000;
const shortStages = ['--stages', '50%/30s,100%/30s'];
const longStages = ['--stages', '50%/10m,100%/10m'];
/** The first minute of a process is over, and it has counted enough work to compare with. */
const settleMs = 70_000;
const pendingReportMs = 10_000;
const testTimeoutMs = 40 * 60_000;

const wrongPassword = ['DB_PASSWORD', 'a wrong password'] as const;
const wrongHosts = ['ALLOWED_HOSTS', 'shop.example.org'] as const;
/** The health check still passes, but every customer gets 400. */
const wrongPublicHost = ['ALLOWED_HOSTS', '127.0.0.1,shop.example.org'] as const;
const goodGreeting = ['GREETING', 'Bonjour'] as const;

const awaitsRestart = ({ waitingCause }: RolloutDto): boolean => waitingCause === 'restart';
const isWorse = ({ state }: ChangeHealthDto): boolean => state === 'worse';
const isUnread = ({ reason }: ChangeHealthDto): boolean => reason === 'not-read';

/** Resolves once the first stage has outlasted its time by a minute, or has passed. */
const untilOverdue = (shop: Shop): Promise<RolloutDto> =>
  shop.rollout(({ stage, stageEndsAt, endedAt }) => {
    const isOverdue = Date.now() > Date.parse(stageEndsAt) + 2 * shortStageMs;
    return isOverdue || stage > 1 || endedAt !== null;
  });

async function expectHalt(shop: Shop, [name, value]: readonly [string, string], reason: RegExp): Promise<void> {
  expect(await shop.set(name, value, ...longStages, '--detach')).toMatchObject({ code: 0 });
  expect(await shop.rollout(hasEnded)).toMatchObject({ state: 'halted', stage: 1, reason: like(reason), spared: 1 });
}

/** The rollout does not quote the agent, because the config has a secret. */
async function expectRejection(shop: Shop, setting: readonly [string, string], reason: string): Promise<void> {
  await expectHalt(shop, setting, /rejected the change/);
  expect(shop.instances.filter(({ program }) => program.output.includes(`Reason: env: ${reason}`))).toHaveLength(1);
}

/** An SDK waits only briefly for its candidate. If a busy node takes longer, the holder needs another restart. */
async function restartHolders(shop: Shop, holders: readonly RunningService[], downtimeMs = 0): Promise<void> {
  for (let attempt = 1; attempt <= 3; attempt++) {
    const stoppedAt = new Date().toISOString();
    await shop.restart(holders, downtimeMs);
    const isRestarted = ({ connectedSince }: InstanceDto): boolean => connectedSince > stoppedAt;
    await shop.connections(({ items }) => items.some(isRestarted));
    await wait(pendingReportMs);
    const { items } = await shop.connections();
    if (!items.some((item) => isRestarted(item) && item.unreadKeys)) return;
    process.stdout.write(`A holder is still pending after restart ${attempt}.\n`);
  }
}

async function expectPending(shop: Shop, change: number): Promise<void> {
  const { length: count } = shop.instances;
  const { pendingRestarts } = await shop.connections((state) => state.pendingRestarts?.[0]?.pendingCount === count);
  expect(pendingRestarts).toMatchObject([{ key: 'env', app: 'shop', pendingCount: count, instanceCount: count }]);
  const sentence = new RegExp(`Waiting for a restart on ${count} of ${count} instance`);
  expect(await shop.cg('wait', 'env', '--delivered')).toMatchObject({ code: 0, err: like(sentence) });
  // An app whose work counted would be green by now.
  await wait(shortStageMs);
  expect(await shop.health(change, isUnread)).toMatchObject({ reason: 'not-read', healthyMs: 0 });
}

async function expectNamedAfterRestart(shop: Shop, change: number, signal: string): Promise<void> {
  await shop.restart();
  expect(await shop.health(change, isWorse)).toMatchObject({
    state: 'worse',
    suspects: [change],
    message: like(/after the restart that first used this change/),
    apps: [{ app: 'shop', signal, restartedAt: expect.any(String) }],
  });
  expect(await shop.suspects()).toEqual([change]);
  expect((await shop.connections()).workingApps).toEqual([]);
}

describeUnless(withoutTools('bash', 'flock', 'python3'), 'apps that read their settings at startup', () => {
  let directory: string;
  let node: NodeProcess;
  let database: ShopDatabase | undefined;
  let site: Site;
  let lastStart: Promise<unknown> = Promise.resolve();

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'startup-'));
    // PostgreSQL runs as another user if the tests run as root.
    chmodSync(directory, 0o711);
    node = await NodeProcess.onTestServer(join(directory, 'node'), {
      ADMIN_EMAIL: adminEmail,
      ADMIN_PASSWORD: adminPassword,
      ACCESS_TOKEN_TTL: '3h',
      RATE_LIMIT_ADMIN: '600000',
    });
    await node.start();
    const admin = new Administrator(() => [node.url]);
    await admin.logIn();
    database = await startShopDatabase(directory);
    site = { admin, url: node.url, directory, database };
  }, testTimeoutMs);
  afterAll(async () => {
    await Promise.all([node.stop(), database?.stop()]);
    rmSync(directory, { recursive: true, force: true });
  });

  /** Each test has its own project and processes, because one failure would be the baseline of the next. */
  function itWith(options: ShopOptions, title: string, run: (shop: Shop) => Promise<void>): void {
    const name = `${options.app.name}, ${options.setup}: ${title}`;
    const test = async (): Promise<void> => {
      const shop = new Shop(site, options);
      // Apps start one at a time, so that they do not compete for the CPU.
      const starting = lastStart.then(() => shop.start());
      lastStart = starting.catch(() => undefined);
      try {
        await starting;
        await wait(settleMs);
        await run(shop);
        process.stdout.write(`Passed: ${name}\n`);
      } catch (error) {
        process.stdout.write(`Failed: ${name}\n${String(error)}\n`);
        for (const { name: instance, program } of shop.instances)
          process.stdout.write(`Output of ${instance}:\n${program.output.slice(-2_000)}\n`);
        throw error;
      } finally {
        await shop.stop();
      }
    };
    it.concurrent(name, test, testTimeoutMs);
  }

  // This is the longest test, so it starts first.
  itWith(
    { app: django, setup: 'SDK alone', instanceCount: 1 },
    'a wrong host list is named at a restart after the ten minutes, and its undo counts only after another',
    async (shop) => {
      const change = await shop.publish(...wrongHosts);
      const publishedAt = Date.now();
      await expectPending(shop, change);
      expect((await shop.connections()).workingApps).toEqual(['shop']);
      expect(await shop.cg('wait', 'env', '--healthy-for', '10s')).toMatchObject({ code: 1 });
      await wait(Math.max(0, publishedAt + watchMs - Date.now()));
      const verdict = await shop.health(change, ({ state }) => state !== 'watching');
      expect(verdict).toMatchObject({ state: 'unknown', reason: 'not-read', healthyMs: 0 });
      await wait(shortStageMs);
      await expectNamedAfterRestart(shop, change, 'refusals');

      expect(await shop.cg('undo', String(change))).toMatchObject({ code: 0 });
      const undo = await shop.latestChange();
      await wait(2 * shortStageMs);
      expect(await shop.health(undo, () => true)).toMatchObject({ state: 'failing-before', healthyMs: 0 });
      expect(await shop.connections()).toMatchObject({ pendingRestarts: [{ pendingCount: 1 }], workingApps: [] });
      expect(await shop.suspects()).toEqual([change]);

      await shop.restart();
      expect(await shop.health(change, (health) => !isWorse(health))).toMatchObject({ state: 'recovered' });
      expect(await shop.suspects()).toEqual([]);
    },
  );

  for (const app of [django, fastApi]) {
    itWith(
      { app, setup: 'agent' },
      'a wrong host list halts, and a good change is published untested',
      async (shop) => {
        await expectRejection(shop, wrongHosts, 'The service was not healthy within 60 s: HTTP 400');
        await shop.untilServes('Hello');
        expect(await shop.set(...goodGreeting, ...shortStages)).toMatchObject({
          code: 0,
          err: like(/Published untested/),
        });
        await shop.untilServes('Bonjour');
        expect((await shop.connections()).pendingRestarts).toEqual([]);
      },
    );

    itWith(
      { app, setup: 'agent and middleware' },
      'a good change finishes with required work, and a host list that only customers notice halts',
      async (shop) => {
        expect(await shop.set(...goodGreeting, ...shortStages, '--require-work')).toMatchObject({
          code: 0,
          err: expect.not.stringMatching(/untested|restart(?! in turns)/i),
        });
        const { untried, untested } = await shop.rollout();
        expect(untested).toBeNull();
        // The traffic is light.
        expect(untried.filter(({ code }) => code !== 'few-responses' && code !== 'no-stall-data')).toEqual([]);
        await shop.untilServes('Bonjour');
        expect(await shop.cg('wait', 'env', '--healthy-for', '30s')).toMatchObject({ code: 0 });
        expect(await shop.connections()).toMatchObject({ pendingRestarts: [], workingApps: ['shop'] });

        await expectHalt(shop, wrongPublicHost, /refus/);
        await shop.untilServes('Bonjour');
      },
    );

    itWith(
      { app, setup: 'SDK alone' },
      'a wrong password is never green, and is named after the restart',
      async (shop) => {
        const change = await shop.publish(...wrongPassword);
        await expectPending(shop, change);
        await expectNamedAfterRestart(shop, change, 'responses');
      },
    );

    itWith({ app, setup: 'SDK alone' }, 'a good change finishes once the named holder is restarted', async (shop) => {
      expect(await shop.set(...goodGreeting, ...shortStages, '--detach')).toMatchObject({ code: 0 });
      const waiting = await shop.rollout((rollout) => awaitsRestart(rollout) || hasEnded(rollout));
      const holders = shop.holdersOf(waiting);
      expect(holders).toHaveLength(1);
      expect(waiting).toMatchObject({ stage: 1, waitingFor: expect.stringContaining(`shop/${holders[0]?.name}.`) });
      await restartHolders(shop, holders);

      // The work of one restarted holder passes every stage, and the other one is named.
      const untried = expect.arrayContaining([expect.objectContaining({ code: 'unread' })]);
      expect(await shop.rollout(hasEnded)).toMatchObject({ state: 'finished', untested: null, untried });
      const { pendingRestarts } = await shop.connections((state) => state.pendingRestarts?.length === 1);
      expect(pendingRestarts).toMatchObject([{ pendingCount: 1, instanceCount: 2 }]);
      await shop.restart(shop.instances.filter((instance) => !holders.includes(instance)));
      await shop.untilServes('Bonjour');
      expect(await shop.cg('wait', 'env', '--healthy-for', '30s')).toMatchObject({ code: 0 });
    });
  }

  itWith(
    { app: fastApi, setup: 'agent and middleware', instanceCount: 1 },
    "the agent's probes are not the work that a stage requires",
    async (shop) => {
      shop.hasCustomers = false;
      expect(await shop.set(...wrongPassword, ...shortStages, '--require-work', '--detach')).toMatchObject({ code: 0 });
      const waitingFor = like(/and has 0\./);
      expect(await untilOverdue(shop)).toMatchObject({
        state: 'running',
        stage: 1,
        waitingCause: 'no-work',
        waitingFor,
      });
    },
  );

  itWith({ app: django, setup: 'agent' }, 'a wrong password halts', async (shop) => {
    await expectRejection(shop, wrongPassword, 'sh exited with code 1');
    await shop.untilServes('Hello');
  });

  itWith(
    { app: fastApi, setup: 'agent' },
    'a wrong password that the health check misses waits for required work, or else is published untested',
    async (shop) => {
      expect(await shop.set(...wrongPassword, ...shortStages, '--require-work', '--detach')).toMatchObject({ code: 0 });
      const rollout = await untilOverdue(shop);
      expect(rollout).toMatchObject({ state: 'running', stage: 1, waitingCause: 'no-work' });
      expect(await shop.cg('rollout', 'halt', rollout.requestId)).toMatchObject({ code: 0 });
      await shop.untilServes('Hello');

      expect(await shop.set('DB_PASSWORD', 'another wrong password', ...shortStages)).toMatchObject({
        code: 0,
        err: like(/Published untested/),
      });
      await Promise.all(shop.instances.map((instance) => instance.untilFails()));
      expect((await shop.connections()).workingApps).toEqual([]);
    },
  );

  itWith(
    { app: fastApi, setup: 'agent and middleware' },
    'a wrong password halts, and is worse if it is published',
    async (shop) => {
      await expectHalt(shop, wrongPassword, /responses failed/);
      await shop.untilServes('Hello');
      await wait(settleMs);
      const change = await shop.publish('DB_PASSWORD', 'another wrong password');
      expect(await shop.health(change, isWorse)).toMatchObject({ state: 'worse', suspects: [change] });
    },
  );

  itWith(
    { app: fastApi, setup: 'SDK alone', instanceCount: 1 },
    'a wrong host list is never green, and is named after the restart',
    async (shop) => {
      const change = await shop.publish(...wrongHosts);
      await expectPending(shop, change);
      await expectNamedAfterRestart(shop, change, 'refusals');
    },
  );

  itWith(
    { app: django, setup: 'SDK alone', instanceCount: 1 },
    'a wrong database client is never green, and is named for the crash loop after the restart',
    async (shop) => {
      const change = await shop.publish('DB_CLIENT', 'postgres');
      await expectPending(shop, change);
      await expectNamedAfterRestart(shop, change, 'losses');
    },
  );

  itWith(
    { app: django, setup: 'SDK alone', instanceCount: 1 },
    'a good change is green only after the restart',
    async (shop) => {
      const change = await shop.publish(...goodGreeting);
      await expectPending(shop, change);
      await shop.restart();
      await shop.untilServes('Bonjour');
      expect(await shop.cg('wait', 'env', '--healthy-for', '30s')).toMatchObject({ code: 0 });
      expect(await shop.connections()).toMatchObject({ pendingRestarts: [], workingApps: ['shop'] });
    },
  );

  itWith(
    { app: django, setup: 'SDK alone', cronJob: 'python manage.py clearsessions' },
    "a cron job's read does not pass a stage",
    async (shop) => {
      expect(await shop.set(...wrongHosts, ...shortStages, '--detach')).toMatchObject({ code: 0 });
      const rollout = await untilOverdue(shop);
      const [holder] = shop.holdersOf(rollout);
      expect(rollout).toMatchObject({
        state: 'running',
        stage: 1,
        waitingFor: expect.stringContaining(`${holder?.name}`),
      });
      expect(rollout.waitingCause).toBe('restart');
    },
  );

  itWith(
    { app: django, setup: 'SDK alone' },
    'a holder that restarts stays the only one, and is named after the halt until it restarts again',
    async (shop) => {
      expect(await shop.set(...wrongPassword, ...longStages, '--detach')).toMatchObject({ code: 0 });
      const holders = shop.holdersOf(await shop.rollout((rollout) => shop.holdersOf(rollout).length > 0));
      expect(holders).toHaveLength(1);
      await restartHolders(shop, holders, 20_000);
      const halted = await shop.rollout(hasEnded);
      expect(halted).toMatchObject({ state: 'halted', reason: like(/responses failed/), spared: 1 });

      const { recovery } = await shop.rollout((rollout) => rollout.recovery?.needRestart !== undefined);
      expect(recovery?.needRestart).toEqual(holders.map(({ name }) => `shop/${name}`));
      await shop.restart(holders);
      await shop.untilServes('Hello');
      await wait(settleMs);
      expect((await shop.connections()).pendingRestarts).toEqual([]);
      expect((await shop.cg('wait', 'env')).err).not.toMatch(/still failing/i);
    },
  );

  itWith(
    { app: { ...django, command: `${django.command} --max-requests 20` }, setup: 'SDK alone' },
    'recycled workers try a good change by themselves',
    async (shop) => {
      expect(await shop.set(...goodGreeting, ...shortStages)).toMatchObject({ code: 0 });
      await shop.untilServes('Bonjour');
      expect(await shop.suspects()).toEqual([]);
    },
  );
});
