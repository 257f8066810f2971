import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../support/common/free-port';
import type { Program } from '../support/processes/program';
import { describeUnless, itUnless, withoutTools } from '../support/runner/skip-reasons';
import { firstReport, npmClient, pythonClient, untilReported } from './clients/clients';
import { type ServiceOptions, SpringBootService, springVersions } from './clients/spring-boot-service';
import { ServedProject } from './tools/served-project';
import { startSpringConfigServer, withoutJava } from './tools/spring-config-server';

const remoteLayers = ['application', 'orders', 'orders.on.docker', 'application-docker', 'orders-docker', 'orders-eu'];
const layers = [...remoteLayers, 'local', 'local-docker'];

/** Each pair of layers sets one property to their own names, so the values that a client sees show the whole precedence. */
function winsOf(layer: string): Record<string, string> {
  const pairs = layers.filter((other) => other !== layer).map((other) => [layer, other].sort().join('-or-'));
  return Object.fromEntries(pairs.map((pair) => [pair.replaceAll('.', '-'), layer]));
}

const localWinsOf = (layer: string): Record<string, string> =>
  Object.fromEntries(Object.entries(winsOf(layer)).map(([pair, value]) => [`shop.wins.${pair}`, value]));

const values = { greeting: 'Grüezi', fee: 0.25, express: true, hosts: ['db-1', 'db-2'], banner: '${shop.greeting}!' };
const ordersWith = (poolSize: number): object => ({
  shop: { ...values, 'pool-size': poolSize, wins: winsOf('orders') },
});
const logback = `<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>[fee \${shop.fee}] %msg%n</pattern></encoder>
  </appender>
  <root level="info"><appender-ref ref="out"/></root>
</configuration>
`;
const configs: Readonly<Record<string, unknown>> = {
  ...Object.fromEntries(remoteLayers.map((layer) => [layer, { shop: { wins: winsOf(layer) } }])),
  orders: ordersWith(10),
  'logback.xml': logback,
};

describeUnless(withoutJava ?? withoutTools('curl'), 'clients of Spring Cloud Config', () => {
  const project = new ServedProject();
  const repository = join(project.directory, 'repository');
  let realUrl: string;
  let poolSize = 10;

  function writeRepository(): void {
    const { 'orders.on.docker': onDocker, ...files } = configs;
    const document = JSON.stringify({ 'spring.config.activate.on-profile': 'docker', ...(onDocker as object) });
    for (const [key, content] of Object.entries(files)) {
      const text =
        key === 'orders' ? `${JSON.stringify(ordersWith(poolSize))}\n---\n${document}` : JSON.stringify(content);
      writeFileSync(join(repository, 'next'), typeof content === 'string' ? content : text);
      renameSync(join(repository, 'next'), join(repository, typeof content === 'string' ? key : `${key}.yml`));
    }
  }

  /** Makes the same change on both servers. */
  async function changePoolSize(): Promise<void> {
    poolSize += 1;
    writeRepository();
    await project.set({ orders: ordersWith(poolSize) });
  }

  beforeAll(async () => {
    mkdirSync(repository);
    writeRepository();
    // By default, the native backend also searches a folder with the label's name.
    const properties = { 'spring.cloud.config.server.native.add-label-locations': 'false' };
    [{ url: realUrl }] = await Promise.all([
      startSpringConfigServer({ directory: repository, properties }),
      project.start(),
    ]);
    await project.set(configs);
  });
  afterAll(() => project.close());

  for (const [name, client] of Object.entries({ 'cloud-config-client': npmClient, 'config-client': pythonClient })) {
    itUnless(
      client.skipReason,
      `${name} reads the same from a node and the agent as from the real server`,
      async () => {
        const real = await client.start('spring', realUrl);
        const ours = [
          await client.start('spring', `${project.url}/spring`, project.apiKey),
          await client.start('spring', `${(await project.startAgent('--instance', name)).url}/spring`),
        ];
        const expected = (await firstReport(real)) as { readonly shop: object };
        expect(expected.shop).toMatchObject({ ...values, 'pool-size': poolSize });
        for (const program of ours) expect(await firstReport(program)).toEqual(expected);

        await changePoolSize();
        for (const program of [real, ...ours]) {
          await untilReported(program, { ...expected, shop: { ...expected.shop, 'pool-size': poolSize } });
          await program.stop();
        }
      },
    );
  }

  describe.each(springVersions)('a service on Spring Boot $boot', (version) => {
    let expected: object;

    const optionsFor = (url: string, properties: ServiceOptions['properties']): ServiceOptions => ({
      version,
      parent: project.directory,
      dockerProperties: localWinsOf('local-docker'),
      properties: {
        'spring.cloud.config.enabled': true,
        'spring.cloud.config.fail-fast': true,
        'spring.config.import': `configserver:${url}`,
        ...localWinsOf('local'),
        ...properties,
      },
    });
    const optionsForNode = (properties: ServiceOptions['properties']): ServiceOptions =>
      optionsFor(`${project.url}/spring`, { 'spring.cloud.config.password': project.apiKey, ...properties });
    const logbackAt = (url: string) => ({ 'logging.config': `${url}/orders/docker/main/logback.xml` });

    beforeAll(async () => {
      const service = await SpringBootService.start(optionsFor(realUrl, logbackAt(realUrl)));
      expected = await service.shop();
      await service.program.stop();
      expect(expected).toMatchObject({ ...values, banner: 'Grüezi!', wins: { 'orders-or-orders-eu': 'orders-eu' } });
      expect(service.program.output).toContain('[fee 0.25] Started Orders');
    });

    it('binds the same values from a node as from the real server, and refreshes them', async () => {
      const service = await SpringBootService.start(optionsForNode({}));
      expect(await service.shop()).toEqual({ ...expected, poolSize });
      expect(await service.health()).toMatchObject({ clientConfigServer: { status: 'UP' } });

      await changePoolSize();
      expect(await service.shop()).toEqual({ ...expected, poolSize: poolSize - 1 });
      expect(await service.refresh()).toContain('shop.pool-size');
      expect(await service.shop()).toEqual({ ...expected, poolSize });
      await service.program.stop();
    });

    it.each([
      ['a wrong API key', { 'spring.cloud.config.password': 'wrong' }, /401.*API key/],
      ['an unknown label', { 'spring.cloud.config.label': 'release-7' }, /None of labels \[release-7\] found/],
    ])('fails fast with %s', async (_name, properties, reason) => {
      const { program } = await SpringBootService.launch(optionsForNode(properties));
      expect(await program.exited).toBe(1);
      expect(program.output).toContain('ConfigClientFailFastException');
      expect(program.output).toMatch(reason);
    });

    describe('behind the agent', () => {
      let service: SpringBootService;
      let agent: Program;

      beforeAll(async () => {
        const port = await freePort();
        const reload = ['--reload', `curl -fsS -X POST http://127.0.0.1:${port}/actuator/refresh`];
        const health = ['--health', `http://127.0.0.1:${port}/health`, '--health-timeout', '30s'];
        const instance = `boot-${version.boot}`;
        // Each version is its own app. An agent that is stopped in its turn would block the reloads of the next one.
        const started = await project.startAgent('--app', instance, '--instance', instance, ...reload, ...health);
        const url = `${started.url}/spring`;
        agent = started.program;
        service = await SpringBootService.start({ ...optionsFor(url, logbackAt(url)), port });
        // The agent retries its initial reload until the service is up. A later retry could hide a missing reload.
        await agent.untilPrinted('/actuator/refresh: exit code 0');
        await project.untilHealthy(instance);
      });
      afterAll(async () => {
        // The agent must disconnect cleanly, or the next rollout would wait for this instance.
        await agent.stop('SIGTERM');
        await service.program.stop();
      });

      it('binds the same values as from the real server, and logs as logback.xml says', async () => {
        expect(await service.shop()).toEqual({ ...expected, poolSize });
        expect(service.program.output).toContain('[fee 0.25] Started Orders');
      });

      it('is refreshed by --reload after a change', async () => {
        await changePoolSize();
        await service.untilShopHas('poolSize', poolSize);
      });

      it('keeps a removed map entry only on Spring Boot 3, in a bean without @RefreshScope', async () => {
        const limitsAfter = async (limits: object): Promise<unknown> => {
          await project.set({ 'application-eu': { shop: { limits } } });
          await changePoolSize();
          await service.untilShopHas('poolSize', poolSize);
          return (await fetch(`${service.url}/limits`)).json();
        };
        const singleton = version.boot.startsWith('3.') ? { a: 1, b: 2 } : { a: 1 };
        await limitsAfter({ a: 1, b: 2 });
        expect(await limitsAfter({ a: 1 })).toEqual({ singleton, refreshScoped: { a: 1 } });
      });

      it('tries a good candidate, which is then published', async () => {
        poolSize += 1;
        writeRepository();
        expect(await project.rollOut({ orders: ordersWith(poolSize) })).toMatchObject({ state: 'finished' });
        expect(await service.shop()).toEqual({ ...expected, poolSize });
        expect((await project.get('orders')).content).toEqual(ordersWith(poolSize));
      });

      it('halts the rollout of a candidate that fails its health check, and returns to the published value', async () => {
        const published = await project.get('orders');
        // The candidate differs for each version, because a halted one cannot be repeated without consent.
        const { state, reason } = await project.rollOut({ orders: { ...ordersWith(0), 'tried-on': version.boot } });
        expect({ state, reason }).toEqual({ state: 'halted', reason: expect.stringMatching(/health/) });
        expect(service.program.output).toContain('loaded pool size 0\n');
        await service.untilShopHas('poolSize', poolSize);
        expect((await project.get('orders')).version).toBe(published.version);
      });
    });
  });
});
