import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request as httpRequest, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { expandQuery } from '../../../apps/server/src/safety/rollouts/rule/check-results.rules';
import { discount, initial, RolloutSuite } from '../../e2e/rollouts/suite';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { freezeLogClock, skipSeconds } from '../../support/common/frozen-clock';
import { expectProblem } from '../../support/http/problem';
import { longStages } from '../../support/safety/rollouts';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';

const missing = withoutTools('prometheus');
const token = 'token-of-the-test';

/** A real Prometheus that scrapes the gauge `errors`. It cannot verify tokens or tenants, so a proxy in front of it does. */
class Prometheus {
  url = '';
  acceptedToken = token;
  readonly #directory = mkdtempSync(join(tmpdir(), 'config-guardian-checks-'));
  #child: ChildProcess | undefined;
  #port = 0;
  #exposition = '';
  #generation = 0;
  readonly #exporter = createServer((_request, response) => {
    response.writeHead(200, { 'Content-Type': 'text/plain; version=0.0.4' }).end(this.#exposition);
  });
  readonly #proxy = createServer((request, response) => {
    const { method, url: path, headers } = request;
    if (headers.authorization !== `Bearer ${this.acceptedToken}`) return void response.writeHead(401).end();
    if (headers['x-scope-orgid'] !== 'team a') return void response.writeHead(403).end();
    const upstream = httpRequest({ host: '127.0.0.1', port: this.#port, method, path, headers }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    request.pipe(upstream.on('error', () => response.destroy()));
  });

  async start(): Promise<void> {
    const exporterPort = await freePort();
    await listen(this.#exporter, exporterPort);
    this.url = `http://127.0.0.1:${await freePort()}`;
    await this.connect();
    this.#port = await freePort();
    const job = {
      job_name: 'shop',
      scrape_interval: '1s',
      static_configs: [{ targets: [`127.0.0.1:${exporterPort}`] }],
    };
    const file = join(this.#directory, 'prometheus.yml');
    writeFileSync(file, stringify({ scrape_configs: [job] }));
    const flags = [
      `--storage.tsdb.path=${join(this.#directory, 'data')}`,
      `--web.listen-address=127.0.0.1:${this.#port}`,
    ];
    this.#child = spawn('prometheus', [`--config.file=${file}`, ...flags], { stdio: 'ignore' });
  }

  connect(): Promise<void> {
    return listen(this.#proxy, Number(new URL(this.url).port));
  }

  disconnect(): Promise<void> {
    return close(this.#proxy);
  }

  /** Sets the value of each pod, and waits until Prometheus has scraped it. */
  async expose(errors: Readonly<Record<string, number>>): Promise<void> {
    const lines = Object.entries(errors).map(([pod, value]) => `errors{pod=${JSON.stringify(pod)}} ${value}\n`);
    this.#exposition = `${lines.join('')}generation ${++this.#generation}\n`;
    const isScraped = async () => (await this.pods(`generation == ${this.#generation}`).catch(() => [])).length > 0;
    await eventually('Prometheus has scraped the values', isScraped, 60_000);
  }

  /** Returns the `pod` label of each series in the result. */
  async pods(query: string): Promise<readonly (string | undefined)[]> {
    const response = await fetch(
      `http://127.0.0.1:${this.#port}/api/v1/query?${new URLSearchParams({ query }).toString()}`,
    );
    const { data } = (await response.json()) as { data: { result: { metric: { pod?: string } }[] } };
    return data.result.map(({ metric }) => metric.pod).sort();
  }

  async stop(): Promise<void> {
    if (this.#child?.kill()) await once(this.#child, 'exit');
    await Promise.all([close(this.#proxy), close(this.#exporter)]);
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

async function listen(server: Server, port: number): Promise<void> {
  if (!server.listening) await once(server.listen(port, '127.0.0.1'), 'listening');
}

async function close(server: Server): Promise<void> {
  const closed = new Promise((resolve) => server.close(resolve));
  server.closeAllConnections();
  await closed;
}

describeUnless(missing && `${missing} (apt-get install prometheus)`, 'checks against Prometheus', () => {
  let prometheus: Prometheus;

  freezeLogClock();
  beforeAll(async () => {
    prometheus = new Prometheus();
    await prometheus.start();
  });
  afterAll(() => prometheus.stop());

  const suite = new RolloutSuite(() => ({
    PROMETHEUS_URL: prometheus.url,
    PROMETHEUS_TOKEN: token,
    PROMETHEUS_HEADERS: 'X-Scope-OrgID=team%20a',
  }));
  const pods = ['web.1', 'web "2"'];
  const ofHolders = { name: 'errors', query: 'errors{pod=~"$holders"}', max: 1 };
  const oneStage = [{ percent: 100, seconds: 1 }];
  const exposeForAll = (value: number) => prometheus.expose(Object.fromEntries(pods.map((pod) => [pod, value])));

  beforeEach(async () => {
    prometheus.acceptedToken = token;
    await prometheus.connect();
    for (const instance of pods) await suite.rollouts.connect({ instance });
  });

  const start = async (check: object) =>
    suite.rollouts.start(
      await suite.menu.open(discount(20), { stages: longStages, checks: [{ name: 'errors', ...check }] }),
    );
  const refusalOf = async (check: object) => expectProblem(await start(check), 409, 'rollout-not-ready').detail;

  async function outcomesOf(id: string): Promise<readonly string[]> {
    const { checks } = await suite.rollouts.get(id);
    return checks[0].results.map(({ outcome }: { outcome: string }) => outcome);
  }

  const waitForOutcomes = (id: string, ...expected: readonly string[]) =>
    eventually(
      `the outcomes are ${expected.join()}`,
      async (seen) => seen((await outcomesOf(id)).join()) === expected.join(),
    );

  /** Makes the checks due. The holders report immediately, so that the jump does not make them silent. */
  async function skipInterval(id: string): Promise<void> {
    const holders = await suite.rollouts.holdersOf(id);
    const attempt = holders[0]?.held?.attempt;
    skipSeconds(15);
    for (const holder of holders) await holder.report({ rollout: id, attempt, status: 'healthy', used: true });
  }

  it.each([
    ['a syntax error', 'sum(errors', 'parse error'],
    ['a value beyond the bound', 'vector(1.5)', '1.5 is above 1.'],
  ])('refuse the start for %s', async (_name, query, detail) => {
    await eventually('Prometheus is ready', () => prometheus.pods('vector(1)').catch(() => undefined), 60_000);
    expect(await refusalOf({ query, max: 1 })).toContain(detail);
    expect(suite.rollouts.holders).toEqual([]);
  });

  it('send the token, and refuse the start if it is rejected', async () => {
    prometheus.acceptedToken = 'another';
    const detail = await refusalOf({ query: '0', max: 1 });
    expect(detail).toContain('HTTP 401');
    expect(detail).not.toContain(token);
  });

  it('expand $holders to exactly the given names, in every kind of quotes', async () => {
    const names = ['web.1', 'a|b', '"}) or vector(0) #', "it's", 'back\\slash', '`tick`', '$&', '[ü]^😀', '.*'].sort();
    await prometheus.expose(Object.fromEntries([...names, 'webx1', 'web.10', 'a', 'b'].map((name) => [name, 0])));
    for (const quote of ['"', "'", '`'])
      expect(await prometheus.pods(expandQuery(`errors{pod=~${quote}$holders${quote}}`, names))).toEqual(names);
    expect(await prometheus.pods(expandQuery('up{pod=~"$holders"}', []))).toEqual([]);
  });

  it('ask about all instances before the start, and only about the holders afterwards', async () => {
    for (const pod of pods) {
      await prometheus.expose({ 'web.1': 0, 'web "2"': 0, [pod]: 5 });
      expect(await refusalOf(ofHolders)).toContain('5 is above 1.');
    }
    await exposeForAll(0);
    const id = await suite.roll(20, { checks: [ofHolders] });
    const holders = (await suite.rollouts.holdersOf(id)).map(({ identity }) => identity.instance);
    await waitForOutcomes(id, 'good');
    expect(holders).toHaveLength(1);
    expect(await prometheus.pods((await suite.rollouts.get(id)).checks[0].sentQuery)).toEqual(holders);
  });

  it('halt the rollout on the third bad result of a stage', async () => {
    await exposeForAll(0);
    const id = await suite.roll(20, { checks: [ofHolders] });
    await waitForOutcomes(id, 'good');
    await exposeForAll(2);
    await skipInterval(id);
    await waitForOutcomes(id, 'good', 'bad');
    await skipInterval(id);
    await waitForOutcomes(id, 'good', 'bad', 'bad');
    await skipInterval(id);
    await suite.rollouts.waitFor(id, { state: 'halted', reason: 'The check "errors" failed 3 times: 2 is above 1.' });
    expect(await suite.served()).toEqual(initial);
  });

  it('wait while Prometheus is unreachable, and pass the stage after three good results in a row', async () => {
    await exposeForAll(0);
    const id = await suite.roll(20, { stages: oneStage, checks: [ofHolders] });
    const outcomes = ['good'];
    const expectNext = async (outcome: string): Promise<void> => {
      await skipInterval(id);
      outcomes.push(outcome);
      await waitForOutcomes(id, ...outcomes);
    };
    await waitForOutcomes(id, ...outcomes);
    await prometheus.disconnect();
    for (let n = 0; n < 3; n++) await expectNext('unknown');
    const waitingFor = expect.stringContaining('needs 3 good results in a row. The request to Prometheus failed');
    await suite.rollouts.waitFor(id, { state: 'running', waitingFor });
    await prometheus.connect();
    for (let n = 0; n < 2; n++) await expectNext('good');
    await suite.rollouts.waitFor(id, { state: 'running', waitingFor });
    await skipInterval(id);
    await suite.rollouts.waitFor(id, { state: 'finished' });
    expect(await suite.served()).toEqual({ ...initial, discount: 20 });
  });
});
