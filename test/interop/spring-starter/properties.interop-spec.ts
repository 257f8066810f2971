import { mkdirSync, mkdtempSync, readdirSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { convertRepository } from '../../../apps/cli/src/commands/import/spring/convert-repository';
import type { ChangeHealthDto } from '../../../apps/server/src/safety/change-health/api/change-health.dto';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { Rollout } from '../../cluster/clients/rollout';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { NodeProcess } from '../../support/node/node-process';
import { tryGet } from '../../support/processes/program';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { springVersions } from '../clients/spring-boot-service';
import { GreetingProject } from '../sdks/greeting-project';
import { generateRepository } from '../spring-repositories/generate-repository';
import { fullShopLibraries } from './class-paths';
import { type Application, Launcher, type Properties, variants } from './launcher';

const shortStage = [{ percent: 100, seconds: 5 }];

describeUnless(withoutTools('flock', 'mvn'), 'the Spring Boot starter', () => {
  let directory: string;
  let node: NodeProcess;
  const admin = new Administrator(() => [node.url]);

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'spring-starter-'));
    const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
    node = await NodeProcess.onTestServer(join(directory, 'node'), variables);
    await node.start();
  });
  beforeEach(() => admin.logIn());
  afterAll(async () => {
    await Launcher.stopAll();
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  const connectionTo = ({ apiKey }: GreetingProject): Properties => ({
    'cg.url': node.url,
    'cg.api-key': apiKey,
    'cg.instance': 'pod-1',
  });

  /** Unlike `GreetingProject.publish`, it needs no connected instance. */
  async function save({ projectId }: GreetingProject, content: object): Promise<void> {
    await admin.do('POST', '/v1/changesets', await changesetFor(projectId, content));
  }

  async function changesetFor(projectId: string, content: object): Promise<object> {
    const { version } = await admin.do('GET', `/v1/projects/${projectId}/configs/greeting`);
    const item = { projectId, key: 'greeting', operation: 'update', expectedVersion: version, content };
    return { title: 'Change', items: [item] };
  }

  async function expectRejection(project: GreetingProject, change: object, reason: string): Promise<void> {
    expect(await project.rollOut(change)).toMatchObject({
      state: 'halted',
      reason: expect.stringContaining(reason) as string,
    });
  }

  it.each(variants)(
    '$name: applies a change completely or not at all',
    async ({ name, version, libraries, webType }) => {
      const project = await GreetingProject.create(admin, name);
      const initial = { banner: { text: 'Hi', width: 10 }, retries: 1, 'logging.level.shop': 'debug' };
      await save(project, initial);
      const launcher = await Launcher.for(version, libraries);
      const web = { 'spring.main.web-application-type': webType, 'server.port': 0 };
      const app = await launcher.run('Shop', { ...connectionTo(project), ...web });
      const before = { items: '0', text: 'Hi', width: '10', retries: '1', debug: 'true' };
      expect(await app.state()).toEqual(before);

      await expectRejection(project, { banner: { text: 'Yo', width: 101 } }, 'banner.width violates Max');
      await expectRejection(project, { banner: { text: 'Yo', width: 'wide' } }, 'banner.width: NumberFormatException');
      await expectRejection(project, { banner: { text: 'Yo' }, retries: 'many' }, 'Client.retries');
      expect(await app.state()).toEqual(before);

      await save(project, { checkout: { items: 7 } });
      await app.untilHas('debug', 'false');
      expect(await app.state()).toEqual({ items: '7', text: 'default', width: '0', retries: '3', debug: 'false' });
      await app.close();
    },
  );

  describe.each(springVersions)('on Spring Boot $boot with Spring Cloud and a database', (version) => {
    const database = { 'spring.datasource.url': 'jdbc:h2:mem:first' };
    let launcher: Launcher;
    let project: GreetingProject;
    let url: string;

    beforeEach(async () => {
      launcher = await Launcher.for(version, fullShopLibraries);
      project = await GreetingProject.create(admin, `Spring Boot ${version.boot}`);
      url = `http://127.0.0.1:${await freePort()}`;
    });

    const startShop = (): Promise<Application> =>
      launcher.run('FullShop', {
        ...connectionTo(project),
        'server.port': new URL(url).port,
        'management.endpoints.web.exposure.include': '*',
        'management.endpoint.env.show-values': 'always',
        'management.endpoint.configprops.show-values': 'always',
      });

    const actuator = async (path: string): Promise<string> => (await tryGet(`${url}/actuator/${path}`)) ?? 'failed';

    const instances = async (): Promise<readonly object[]> =>
      (await admin.do('GET', `/v1/projects/${project.projectId}/instances`))['items'] as object[];

    async function latestHealth(): Promise<ChangeHealthDto | undefined> {
      const { items } = await admin.do('GET', `/v1/activity?projectId=${project.projectId}&limit=1`);
      return (items as { health?: ChangeHealthDto }[])[0]?.health;
    }

    it('keeps a changed DataSource URL pending, and tries it after a restart', async () => {
      await save(project, database);
      let app = await startShop();
      const traffic = setInterval(() => void tryGet(url), 300);
      try {
        // The same traffic makes a live change healthy.
        await project.publish({ ...database, 'banner.text': 'Hi' });
        expect((await project.untilJudged(1))?.healthyMs).toBeGreaterThan(0);

        await project.publish({ 'spring.datasource.url': 'jdbc:h2:mem:second', 'banner.text': 'Yo' });
        await app.untilHas('text', 'Yo');
        await wait(30_000);
        expect(await latestHealth()).toMatchObject({ healthyMs: 0 });
        expect(await instances()).toMatchObject([{ unreadKeys: ['greeting'] }]);
        expect(await app.state()).toMatchObject({ url: 'jdbc:h2:mem:first' });
        expect(launcher.program.output).toMatch(/Restart the application.*\[spring\.datasource\.url in greeting]/);
        expect(await actuator('info')).toContain('spring.datasource.url in greeting');

        const changeset = await changesetFor(project.projectId, { 'spring.datasource.url': 'jdbc:h2:mem:third' });
        const rollout = await Rollout.start(admin, { ...changeset, stages: shortStage, requireWork: false });
        await wait(15_000);
        expect(await rollout.get()).toMatchObject({
          endedAt: null,
          waitingFor: expect.stringMatching(/restart/i) as string,
        });

        await app.close();
        app = await startShop();
        expect(await app.state()).toMatchObject({ url: 'jdbc:h2:mem:third' });
        await rollout.until('has finished', ({ state }) => state === 'finished');
      } finally {
        clearInterval(traffic);
        await app.close();
      }
    });

    it('refreshes @RefreshScope beans, and stays live after /actuator/refresh and /actuator/env', async () => {
      await save(project, { ...database, 'pool.size': 2, 'banner.text': 'Hi', retries: 1 });
      const app = await startShop();
      await expectRejection(project, { ...database, 'pool.size': -1, 'banner.text': 'Yo' }, '@RefreshScope');
      expect(await app.state()).toMatchObject({ pool: '2', text: 'Hi' });

      expect((await fetch(`${url}/actuator/refresh`, { method: 'POST' })).status).toBe(200);
      for (const path of ['env', 'configprops']) expect(await actuator(path)).toContain('banner');
      expect(await instances()).toHaveLength(1);

      const change = { ...database, 'pool.size': 3, 'banner.text': 'Yo', retries: 2, 'logging.level.shop': 'info' };
      const traffic = setInterval(() => void Promise.all([app.state(), tryGet(url)]), 300);
      const rollout = await project.rollOut(change, shortStage).finally(() => clearInterval(traffic));
      expect(rollout).toMatchObject({ state: 'finished' });
      expect(await app.state()).toMatchObject({ pool: '3', text: 'Yo', retries: '2' });
      expect(await (await fetch(url)).json()).toEqual({ text: 'Yo', width: 0 });
      await app.close();
    });

    it('shows no secret in a log line, a report or an Actuator endpoint', async () => {
      const setSecret = async (name: string): Promise<object> => {
        await admin.do('PUT', `/v1/projects/${project.projectId}/secrets/${name}`, { value: `canary-${name}` });
        return { $secret: name };
      };
      const [first, second] = [await setSecret('first'), await setSecret('second')];
      const using = (secret: object): object => ({
        'spring.datasource': { url: 'jdbc:h2:mem:secrets', username: 'shop', password: secret },
        'spring.datasource.hikari.pool-name': 'shop',
        'checkout.token': secret,
        'banner.text': 'Use ${checkout.token}',
      });
      await save(project, using(first));
      const app = await startShop();
      await save(project, using(second));
      await app.untilHas('text', 'Use canary-second');

      const shown: unknown[] = [];
      for (const name of ['banner.width', 'retries', 'pool.size', 'logging.level.shop']) {
        const rollout = await project.rollOut({ ...using(second), [name]: first });
        expect(rollout.state).toBe('halted');
        shown.push(rollout);
      }
      for (const path of ['env', 'env/banner.text', 'configprops', 'info', 'health', 'beans', 'conditions']) {
        expect(await actuator(path)).not.toBe('failed');
        shown.push(await actuator(path));
      }
      await app.close();
      await save(project, { ...using(second), 'banner.width': first });
      await expect(startShop()).rejects.toThrow('banner.width: NumberFormatException');

      const text = JSON.stringify([shown, launcher.program.output]);
      expect(text.match(/.{0,200}canary-/g)).toBeNull();
      expect(text).not.toContain(project.apiKey);
    });

    it("binds the same properties as Spring Cloud Config's client for 40 generated repositories", async () => {
      const { id: schemaId } = await admin.do('POST', '/v1/schemas', { name: `any-${version.boot}`, content: true });
      for (let seed = 1; seed <= 40; seed++) {
        const { files, searchPaths, services, hasIncludes } = generateRepository(seed);
        const folder = mkdtempSync(join(directory, 'repository-'));
        for (const [path, text] of Object.entries(files)) {
          mkdirSync(dirname(join(folder, path)), { recursive: true });
          writeFileSync(join(folder, path), text);
        }
        const { id: projectId, apiKey } = await admin.do('POST', '/v1/projects', { name: `${version.boot}-${seed}` });
        const creation = { operation: 'create', projectId, schemaId };
        const items = convertRepository(folder, searchPaths).configs.map(({ key, content }) => ({
          ...creation,
          key,
          content,
        }));
        await admin.do('POST', '/v1/changesets', { title: 'Import', items });
        for (const profiles of services.map((list) => list.join())) {
          const expected = await bindOrders(profiles, {
            import: `configserver:${node.url}/spring`,
            'spring.cloud.config.password': String(apiKey),
            ...(hasIncludes && { 'spring.cloud.config.profile': profiles }),
          });
          const actual = await bindOrders(profiles, {
            import: `guardian:${node.url}`,
            'cg.api-key': String(apiKey),
            ...(hasIncludes && { 'cg.config-profiles': profiles }),
          });
          expect(expected['values']).toContain('#');
          expect({ seed, active: profiles, ...actual }).toEqual({ seed, active: profiles, ...expected });
        }
      }
    });

    async function bindOrders(profiles: string, properties: Properties): Promise<Readonly<Record<string, string>>> {
      const app = await launcher.run('Orders', {
        'spring.application.name': 'orders',
        'spring.main.web-application-type': 'none',
        ...(profiles !== 'default' && { 'spring.profiles.active': profiles }),
        ...properties,
      });
      return app.state().finally(() => app.close());
    }
  });

  it('leaks no thread or socket in a thousand application contexts, of which a tenth fail to start', async () => {
    const project = await GreetingProject.create(admin, 'contexts');
    const launcher = await Launcher.for(springVersions[1], ['mvc']);
    const properties = { ...connectionTo(project), 'spring.main.web-application-type': 'none' };
    const failing = { ...properties, 'shop.hosts[1]': 'gap', 'logging.level.org.springframework': 'off' };
    const cycle = async (count: number): Promise<void> => {
      for (let number = 1; number <= count; number++) {
        if (number % 10 === 0) await expect(launcher.run('Orders', failing)).rejects.toThrow('shop');
        else await (await launcher.run('Orders', properties)).close();
      }
    };
    const count = async (): Promise<{ threads: number; sockets: number }> => {
      await eventually("the SDK's threads have ended", async (seen) => {
        await wait(1_000);
        return !/^(config-guardian|HttpClient)-/m.test(seen(await launcher.send('threads')));
      });
      const folder = `/proc/${launcher.program.pid}`;
      const targets = readdirSync(`${folder}/fd`).map((fd) => readlinkSync(`${folder}/fd/${fd}`));
      const sockets = targets.filter((target) => target.startsWith('socket:')).length;
      return { threads: readdirSync(`${folder}/task`).length, sockets };
    };
    await cycle(10);
    const before = await count();
    await cycle(1_000);
    const after = await count();
    // Shared pools of the JDK and the launcher's own connections vary a little.
    expect(after.threads).toBeLessThanOrEqual(before.threads + 3);
    expect(after.sockets).toBeLessThanOrEqual(before.sockets + 3);
  });
});
