import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { Program, tryGet } from '../support/processes/program';
import { describeUnless, itUnless } from '../support/runner/skip-reasons';
import { firstReport, goClient, npmClient, pythonClient, reportsOf, untilReported } from './clients/clients';
import { SpringBootService, springVersions } from './clients/spring-boot-service';
import { startConsul, withoutConsul } from './tools/consul';
import { install, installFromCondaForge } from './tools/install';
import { type Configs, ServedProject } from './tools/served-project';
import { withoutJava } from './tools/spring-config-server';

const consulKeys = [
  { path: 'checkout/', config: 'checkout', form: 'leaves' },
  { path: 'traefik/', config: 'traefik', form: 'leaves' },
  ...['application', 'orders', 'orders,docker'].flatMap((context) => [
    { path: `key-value/${context}/`, config: context.replace(',', '-'), form: 'leaves' },
    { path: `yaml/${context}/data`, config: context.replace(',', '-'), form: 'yaml' },
  ]),
];

const checkoutWith = (currency: string): Configs => ({
  checkout: { currency, database: { host: 'db-zürich', port: 5432 } },
});
const reportWith = (currency: string): object => ({
  tree: { 'checkout/currency': currency, 'checkout/database/host': 'db-zürich', 'checkout/database/port': '5432' },
  keys: ['checkout/currency', 'checkout/database/'],
  currency,
  missing: null,
});

type Entry = readonly [key: string, value: string];

function leavesOf(key: string, value: unknown): readonly Entry[] {
  if (typeof value !== 'object') return [[key, String(value as string | number | boolean)]];
  return Object.entries(value as object).flatMap(([name, child]) => leavesOf(`${key}/${name}`, child));
}

describeUnless(withoutConsul, 'clients of Consul KV', () => {
  const project = new ServedProject();
  const urls = { Consul: '', 'the agent': '' };

  async function put(url: string, body: unknown): Promise<void> {
    const response = await fetch(url, { method: 'PUT', body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`PUT ${url}: ${await response.text()}`);
  }

  /** Writes the configs to Consul in one transaction. JSON serves as YAML. */
  async function setInConsul(configs: Configs): Promise<void> {
    const entries = consulKeys
      .filter(({ config }) => config in configs)
      .flatMap(({ path, config, form }): readonly Entry[] =>
        form === 'leaves' ? leavesOf(path.slice(0, -1), configs[config]) : [[path, JSON.stringify(configs[config])]],
      );
    const operations = entries.map(([Key, value]) => ({
      KV: { Verb: 'set', Key, Value: Buffer.from(value).toString('base64') },
    }));
    await put(`${urls.Consul}/v1/txn`, operations);
  }

  /** Writes the configs to the project, and waits until the agent has them. */
  async function setInProject(configs: Configs): Promise<void> {
    await project.set(configs);
    for (const [key, content] of Object.entries(configs))
      await eventually(async () => (await tryGet(`${agentUrl}/configs/${key}`)) === JSON.stringify(content));
  }

  async function startAgent(...args: readonly string[]): Promise<{ readonly url: string; readonly consulUrl: string }> {
    const port = await freePort();
    const file = join(project.directory, `agent-${port}.yaml`);
    writeFileSync(file, JSON.stringify({ consul: `127.0.0.1:${port}`, consulKeys }));
    const { url } = await project.startAgent('--config', file, '--instance', `agent-${port}`, ...args);
    return { url, consulUrl: `http://127.0.0.1:${port}` };
  }

  async function startConsulTemplate(url: string, template: string): Promise<(expected: string) => Promise<unknown>> {
    const script = 'GOBIN="$PWD" go install github.com/hashicorp/consul-template@v0.41.1';
    const executable = join(await install('consul-template', script), 'consul-template');
    const cwd = mkdtempSync(join(project.directory, 'template-'));
    writeFileSync(join(cwd, 'in'), template);
    const program = new Program(executable, [`-consul-addr=${new URL(url).host}`, '-template=in:out'], { cwd });
    const file = join(cwd, 'out');
    return (expected) =>
      program.until(`it renders ${expected}`, () => existsSync(file) && readFileSync(file, 'utf8') === expected);
  }

  let agentUrl: string;
  beforeAll(async () => {
    [{ url: urls.Consul }] = await Promise.all([startConsul(), project.start()]);
    ({ url: agentUrl, consulUrl: urls['the agent'] } = await startAgent());
  });
  afterAll(() => project.close());

  // Each test also runs against Consul, which shows that its expectations are Consul's behavior.
  describe.each([
    ['Consul', setInConsul],
    ['the agent', setInProject],
  ] as const)('reading from %s', (server, set) => {
    const libraries = { "HashiCorp's Go client": goClient, 'python-consul': pythonClient, "npm's consul": npmClient };
    for (const [name, client] of Object.entries(libraries)) {
      itUnless(client.skipReason, `${name} reads keys and trees, and is woken by a change`, async () => {
        await set(checkoutWith('EUR'));
        const program = await client.start('consul', urls[server]);
        expect(await firstReport(program)).toEqual(reportWith('EUR'));

        await set(checkoutWith('CHF'));
        await untilReported(program, reportWith('CHF'));
        await program.stop();
        // The client reports each response, so it would report more often if its query did not block.
        expect(reportsOf(program)).toHaveLength(2);
      });
    }

    itUnless(goClient.skipReason, 'consul-template renders a file again after a change', async () => {
      await set(checkoutWith('EUR'));
      const untilRendered = await startConsulTemplate(
        urls[server],
        '{{ key "checkout/currency" }} {{ keyOrDefault "checkout/missing" "none" }}' +
          '{{ range ls "checkout/database" }} {{ .Key }}={{ .Value }}{{ end }} {{ tree "checkout" | explode | toJSON }}',
      );
      const textWith = (currency: string): string =>
        `${currency} none host=db-zürich port=5432 {"currency":"${currency}","database":{"host":"db-zürich","port":"5432"}}`;
      await untilRendered(textWith('EUR'));
      await set(checkoutWith('CHF'));
      await untilRendered(textWith('CHF'));
    });

    it('Traefik routes by the keys, and follows a change', async () => {
      const [port, backendPort] = [await freePort(), await freePort()];
      const backend = createServer((request, response) => response.end(request.url)).unref();
      await once(backend.listen(backendPort, '127.0.0.1'), 'listening');
      const routesTo = (prefix: string): Configs => ({
        traefik: {
          http: {
            routers: { shop: { rule: 'PathPrefix(`/`)', service: 'shop', middlewares: ['prefix'] } },
            middlewares: { prefix: { addPrefix: { prefix } } },
            services: { shop: { loadBalancer: { servers: [{ url: `http://127.0.0.1:${backendPort}` }] } } },
          },
        },
      });
      await set(routesTo('/blue'));
      const traefik = new Program(await installFromCondaForge('traefik', '3.7.1'), [
        '--global.checkNewVersion=false',
        '--global.sendAnonymousUsage=false',
        `--entryPoints.web.address=127.0.0.1:${port}`,
        `--providers.consul.endpoints=${new URL(urls[server]).host}`,
      ]);
      const untilRouted = (path: string): Promise<unknown> =>
        traefik.until(`it routes to ${path}`, async () => (await tryGet(`http://127.0.0.1:${port}/cart`)) === path);

      await untilRouted('/blue/cart');
      await set(routesTo('/green'));
      await untilRouted('/green/cart');
      await traefik.stop();
      backend.close();
      expect(traefik.output).not.toContain('ERR');
    });

    for (const version of springVersions) {
      for (const format of ['key-value', 'yaml']) {
        itUnless(withoutJava, `Spring Boot ${version.boot} refreshes each prefix in the ${format} format`, async () => {
          const application = (greeting: string): object => ({ shop: { greeting, fee: 0.25, 'pool-size': 1 } });
          const orders = (size: number): object => ({
            shop: { 'pool-size': size, express: false, hosts: 'db-1,db-2' },
          });
          await set({
            application: application('Grüezi'),
            orders: orders(10),
            'orders-docker': { shop: { express: true } },
          });
          const { hostname, port } = new URL(urls[server]);
          const service = await SpringBootService.start({
            version,
            parent: project.directory,
            properties: {
              'spring.config.import': 'consul:',
              'spring.cloud.consul.enabled': true,
              'spring.cloud.consul.host': hostname,
              'spring.cloud.consul.port': port,
              'spring.cloud.consul.config.enabled': true,
              'spring.cloud.consul.config.format': format,
              'spring.cloud.consul.config.prefixes': format,
              // Spring watches one prefix at a time, for 55 s each. The agent wakes every query, but Consul does not.
              ...(server === 'Consul' && { 'spring.cloud.consul.config.watch.wait-time': 1 }),
            },
          });
          const shop = { greeting: 'Grüezi', fee: 0.25, poolSize: 10, express: true, hosts: ['db-1', 'db-2'] };
          expect(await service.shop()).toMatchObject(shop);
          expect(await service.health()).toMatchObject({ consul: { status: 'UP' } });

          await set({ orders: orders(11) });
          await service.untilShopHas('poolSize', 11);
          await set({ application: application('Salut') });
          await service.untilShopHas('greeting', 'Salut');
          await set({ application: application('Ciao'), orders: orders(12) });
          await service.untilShopHas('poolSize', 12);
          expect(await service.shop()).toMatchObject({ ...shop, greeting: 'Ciao', poolSize: 12 });
          await service.program.stop();
        });
      }
    }
  });

  describeUnless(goClient.skipReason, 'through --consul-upstream', () => {
    let url: string;
    beforeAll(async () => {
      await project.set(checkoutWith('GBP'));
      ({ consulUrl: url } = await startAgent('--consul-upstream', urls.Consul));
    });

    it("HashiCorp's Go client registers and finds a service, takes a lock, and cannot write a config", async () => {
      expect(await firstReport(await goClient.start('consul-upstream', url))).toEqual({
        port: 8443,
        acquired: [true, false, true],
        writeError: expect.stringMatching(/403.*cg edit checkout/),
      });
    });

    it("consul-template follows the agent's keys and Consul's services in one template", async () => {
      const template = '{{ key "checkout/currency" }}{{ range service "search" }} {{ .Port }}{{ end }}';
      const untilRendered = await startConsulTemplate(url, template);
      await untilRendered('GBP');
      await put(`${urls.Consul}/v1/agent/service/register`, { Name: 'search', Port: 9200 });
      await untilRendered('GBP 9200');
      await project.set(checkoutWith('SEK'));
      await untilRendered('SEK 9200');
    });
  });
});
