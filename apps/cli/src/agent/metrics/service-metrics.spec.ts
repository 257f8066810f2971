import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { SignalTotals } from '../../../../../libs/client/src/signals/signal-source';
import { AgentLog } from '../agent-log';
import { downloadPage } from './download-page';
import { parseSelectors } from './selector';
import { ServiceMetrics } from './service-metrics';

type Page = string | ((response: ServerResponse) => unknown);

const folder = 'test/metrics-pages';
const recorded = (name: string): string => readFileSync(`${folder}/${name}.txt`, 'utf8');
const requests = (good: number, bad = 0, route = '/orders'): string =>
  `http_requests_total{code="200",path="${route}"} ${good}\nhttp_requests_total{code="500",path="${route}"} ${bad}\n`;
const count = (all: number, bad: number) => ({ all, bad });
const latency = (all: number, totalMs: number) => ({ all, totalMs: expect.closeTo(totalMs, 0) as number });
const like = (text: string): unknown => expect.stringContaining(text);

describe('the metrics of a service', () => {
  let served: Page;
  const server = createServer(
    (_, response) => void (typeof served === 'string' ? response.end(served) : served(response)),
  );
  const health = { paths: ['/status', '/warm'], isStarting: false };
  let url: string;
  let now: number;
  let clock: jest.SpyInstance;
  let lines: string[];
  let metrics: ServiceMetrics;

  function start(selectors?: string): void {
    lines = [];
    const log = new AgentLog('text', (line) => void lines.push(line.replace(/^\S+ /, '').trim()));
    metrics = new ServiceMetrics({ url, outcomes: selectors ? parseSelectors(selectors) : [] }, log, health);
  }
  async function scrape(...pages: readonly Page[]): Promise<SignalTotals> {
    for (served of pages) {
      const pauseMs = await metrics.scrape();
      now += pauseMs;
    }
    return metrics.read();
  }
  const warnings = (): readonly string[] => lines.filter((line) => line.startsWith('warning'));

  beforeAll(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/stats`;
  });
  afterAll(() => void server.close());
  beforeEach(() => {
    now = 0;
    clock = jest.spyOn(performance, 'now').mockImplementation(() => now);
    start();
  });
  afterEach(() => clock.mockRestore());

  const idle = { responses: count(0, 0), refusals: count(0, 0), probes: count(4, 0) };
  const knownPages: Readonly<Record<string, SignalTotals>> = {
    // Django's timer has no status, and counts a request that throws twice.
    django: { ...idle, responses: count(36, 6), refusals: count(30, 0), latency: latency(42, 51.3) },
    fastapi: { ...idle, responses: count(6, 6), latency: latency(6, 18.4) },
    'flask-3workers': idle,
    'flask-3workers-multiproc': { ...idle, responses: count(6, 6) },
    'go-grpc-middleware': { ...idle, probes: count(4, 4) },
    'go-otelhttp': { ...idle, responses: count(3, 3), calls: count(13, 3) },
    // Each response took about 100 ms. The page has no route label, and so no probes.
    'node-opentelemetry': {
      responses: count(6, 2),
      refusals: count(4, 1),
      latency: latency(3, 311.3),
      calls: count(6, 2),
    },
    'spring.before': idle,
    spring: {
      ...idle,
      responses: count(8, 4),
      refusals: count(4, 0),
      latency: latency(4, 1_711.3),
      calls: count(4, 4),
    },
  };
  const otherPages = readdirSync(folder)
    .map((file) => file.replace('.txt', ''))
    .filter((name) => !knownPages[name]);

  it.each(Object.entries(knownPages))('counts the recorded page %s', async (name, expected) => {
    expect(await scrape('', recorded(name))).toEqual(expected);
    expect(warnings()).toEqual([]);
  });

  it.each(otherPages)(
    'suggests --outcome for the recorded page %s, once the service has had time to start',
    async (name) => {
      await scrape(recorded(name));
      expect([lines, metrics.page.isUnusable]).toEqual([[], true]);
      now += 60_000;
      expect(await scrape(recorded(name), recorded(name))).toEqual({});
      expect(lines).toEqual([expect.stringMatching(/not measured.*no known request metrics.*--outcome/)]);
      await scrape(requests(1));
      expect(metrics.page.isUnusable).toBe(false);
    },
  );

  it.each([
    'code="500"',
    'code!="200"',
    'code=~"5[[:digit:]]{2}"',
    'code=~"5..|20", method="get",',
    'code!~"2.*",absent=""',
  ])('counts the outcome with the bad series {%s}', async (matchers) => {
    start(`api_requests_total{${matchers}}`);
    expect(await scrape('', recorded('go-promhttp-instrumented'))).toEqual({
      outcomes: { api_requests_total: count(16, 3) },
    });
    expect(lines).toEqual([like('no api_requests_total yet'), 'Measuring outcomes with api_requests_total.']);
  });

  it.each(['code=~"5.."', 'code!="200"'])(
    'does not measure the outcome {%s} if no series has the label',
    async (bad) => {
      start(`jobs_total{${bad}}`);
      const jobs = (failed: number): string => `jobs_total{status="500",queue="mail"} ${failed}\n`;
      expect(await scrape(jobs(0), jobs(9))).toEqual({});
      expect(lines).toEqual([expect.stringMatching(/not measured.*no label code\. Its labels: status, queue\./)]);
      expect(await scrape(jobs(12) + requests(1))).toEqual({ responses: count(1, 0), refusals: count(1, 0) });
    },
  );

  it.each(['error!=""', 'error=~".+"', 'error="timeout",error!=""'])(
    'measures the outcome {%s} before a failure has added the label',
    async (bad) => {
      start(`jobs_total{${bad}}`);
      expect(await scrape('jobs_total 1', 'jobs_total 5')).toEqual({ outcomes: { jobs_total: count(4, 0) } });
    },
  );

  it.each([
    'uri="/orders/{id}/ready"',
    'route="/orders/:id/ready"',
    'url_rule="/hosts/<int:id>/ping"',
    'path="/orders/42/ready"',
    'uri="/health/{patient}"',
    'uri="/orders/ready",method="POST"',
    'uri="/status",http_request_method="PUT"',
    'uri="/events/live"',
    'uri="/vote/up"',
    'service="health"',
  ])('counts {%s} as work', async (labels) => {
    const { responses, probes } = await scrape('', `http_requests_total{code="500",${labels}} 9`);
    expect([responses, probes]).toEqual([count(9, 9), undefined]);
  });

  it.each([
    '/actuator/health/**',
    '/actuator/health/{*path}',
    '/api/health/live',
    '/api/v1/ready',
    '/up',
    '/-/healthy',
    'health_check:health_check_home',
  ])('counts %s as a probe, and logs that once', async (route) => {
    const page = ['get', 'HEAD'].map((method) => `http_requests_total{code="200",method="${method}",uri="${route}"} 9`);
    expect(await scrape('', page.join('\n'), page.join('\n'))).toEqual({ ...idle, probes: count(8, 0) });
    expect(lines.filter((line) => line.includes('health probes'))).toEqual([like(route)]);
  });

  // These pages are not recorded. Their names and labels are those in each exporter's source code.
  it.each(
    Object.entries({
      Quarkus: `
        http_server_requests_seconds_count{method="GET",outcome="SUCCESS",status="200",uri="/orders"} 4
        http_server_requests_seconds_sum{method="GET",outcome="SUCCESS",status="200",uri="/orders"} 0.2
        http_server_requests_seconds_count{method="GET",outcome="CLIENT_ERROR",status="RESET",uri="/orders"} 3
        http_server_requests_seconds_sum{method="GET",outcome="CLIENT_ERROR",status="RESET",uri="/orders"} 90`,
      "Micrometer's gRPC interceptor": `
        grpc_server_processing_duration_seconds_count{method="Get",methodType="UNARY",service="Shop",statusCode="OK"} 4
        grpc_server_processing_duration_seconds_sum{method="Get",methodType="UNARY",service="Shop",statusCode="OK"} 0.2
        grpc_server_processing_duration_seconds_sum{methodType="BIDI_STREAMING",service="Shop",statusCode="OK"} 60
        grpc_server_processing_duration_seconds_count{method="Get",service="Shop",statusCode="DEADLINE_EXCEEDED"} 3
        grpc_server_processing_duration_seconds_count{method="Check",service="grpc.health.v1.Health",statusCode="OK"} 9`,
      'prometheus-net': `
        http_requests_received_total{code="200",method="GET",controller="Orders",action="Get",endpoint="orders"} 4
        http_requests_received_total{code="500",method="GET",controller="Orders",action="Get",endpoint="orders"} 3
        http_requests_received_total{code="200",method="GET",controller="",action="",endpoint="/healthz"} 9
        http_request_duration_seconds_sum{code="200",method="GET",endpoint="orders"} 0.2
        http_request_duration_seconds_count{code="200",method="GET",endpoint="orders"} 4`,
      "Ruby's Rack collector": `
        http_server_requests_total{code="200",method="get",path="/orders/:id"} 4.0
        http_server_request_duration_seconds_sum{method="get",path="/orders/:id"} 0.2
        http_server_request_duration_seconds_count{method="get",path="/orders/:id"} 4.0
        http_server_exceptions_total{exception="KeyError"} 3.0`,
    }),
  )('counts the failures and the latency of %s', async (_, page) => {
    expect(await scrape('', page)).toMatchObject({ responses: count(7, 3), latency: latency(4, 200) });
  });

  it('uses one HTTP family, adds gRPC, and logs the choice once', async () => {
    const grpc = recorded('go-grpc-middleware').replaceAll('grpc.health.v1.Health', 'shop.Orders');
    const page = requests(100) + recorded('django') + grpc;
    expect(await scrape('', page, page)).toMatchObject({ responses: count(43, 8), refusals: count(35, 1) });
    expect(lines).toEqual([
      like('health probes'),
      like('HTTP responses with django_'),
      like('gRPC responses with grpc_server_'),
    ]);
  });

  it('reads milliseconds and calls without a response, and skips streams, NaN and its own requests', async () => {
    const page = `
      http_server_duration_milliseconds_count{http_status_code="200"} 2
      http_server_duration_milliseconds_sum{http_status_code="200"} 50
      http_server_duration_milliseconds_count{http_status_code="500"} NaN
      http_server_duration_milliseconds_count{http_status_code="200",http_target="/stats"} 9
      http_client_requests_seconds_count{status="IO_ERROR"} 1
      http_client_requests_seconds_count{status="404"} 2
      grpc_server_handled_total{grpc_code="OK",grpc_type="bidi_stream"} 1
      grpc_server_handling_seconds_count{grpc_type="bidi_stream"} 1
      # EOF`;
    expect(await scrape('', page)).toMatchObject({
      responses: count(3, 0),
      latency: latency(2, 50),
      calls: count(3, 1),
    });
  });

  it.each(['/status', '/warm'])(
    'counts the reads within ten seconds of a failed probe of %s as bad time',
    async (path) => {
      const pages = [1, 2, 3, 4, 5, 6].map((good) => requests(good, 1, path));
      expect(await scrape('', ...pages)).toMatchObject({ responses: count(0, 0), probes: count(24, 12) });
    },
  );

  it.each(['the agent', 'the page', 'a lost connection'])(
    'keeps counting across restarts that %s reveals',
    async (witness) => {
      for (const run of [1, 2, 3, 4, 5]) {
        const startTime = witness === 'the page' ? `process_start_time_seconds ${run}\n` : '';
        if (witness === 'the agent') metrics.expectRestart();
        if (witness === 'a lost connection') await scrape((response) => response.destroy());
        await scrape(startTime + requests(1), startTime + requests(7, 4));
      }
      expect([metrics.read().responses, warnings()]).toEqual([count(50, 20), []]);
    },
  );

  it('ignores the failures of a service that is still starting', async () => {
    health.isStarting = true;
    await scrape(requests(0), requests(0, 9));
    health.isStarting = false;
    expect(await scrape(requests(1, 12), requests(5, 13))).toMatchObject({ responses: count(5, 1) });
  });

  it('counts from the first page of a restarted service, which it asks for within 250 ms', async () => {
    await scrape(requests(0), requests(3));
    metrics.onStarted();
    health.isStarting = true;
    const startedAt = now;
    await scrape(requests(0));
    const pauseWhileStartingMs = now - startedAt;
    health.isStarting = false;

    expect(await scrape(requests(0), requests(0, 4))).toMatchObject({ responses: count(7, 4) });
    expect([pauseWhileStartingMs, now - startedAt]).toEqual([250, 8_250]);
  });

  it('does not use counters that jump between workers, until they stop jumping', async () => {
    const first = recorded('flask-3workers');
    const second = first.replaceAll('} 2.0', '} 5.0');
    expect(await scrape(second, first, second, first, second, first, second)).toEqual({});
    expect(warnings()).toEqual([like('PROMETHEUS_MULTIPROC_DIR')]);
    now += 300_000;
    expect(await scrape(second)).toHaveProperty('responses');
  });

  it.each<[string, Page]>([
    ['HTTP 404', (response) => response.writeHead(404).end()],
    ['larger than 10 MB', (response) => response.write(requests(99) + `#${'x'.repeat(9_999)}\n`.repeat(1_001))],
    ['a line that is too long', (response) => response.write('x'.repeat(200_000))],
    ['Line 3 is not in', `${requests(99)}http_requests_total{code="2`],
    ['ECONNRESET', (response) => response.write(requests(99), () => response.destroy())],
  ])('drops a page with one message, and recovers: %s', async (message, page) => {
    await scrape(requests(1), page);
    now += 60_000;
    expect([await scrape(page, page), warnings()]).toEqual([{}, [like(message)]]);
    expect(await scrape(requests(3))).toMatchObject({ responses: count(2, 0) });
  });

  it.each<[string, Page]>([
    ['in chunks', (response) => response.write(requests(1))],
    ['without a length', (response) => response.socket?.write(`HTTP/1.0 200 OK\r\n\r\n${requests(1)}`)],
  ])('gives up on a page that never ends, sent %s', async (_, page) => {
    served = page;
    await expect(downloadPage(url, () => undefined, 100)).rejects.toThrow('did not end within 0.1 s');
  });

  it('joins lines and characters that are split across chunks', async () => {
    served = (response) => {
      for (const byte of Buffer.from('aé\n\nb')) response.write(Buffer.of(byte));
      response.end(`${'é'.repeat(40_000)}\nc`);
    };
    await downloadPage(url, (line) => lines.push(line));
    expect(lines).toEqual(['aé', '', `b${'é'.repeat(40_000)}`, 'c']);
  });

  it('reads a slow page less often', async () => {
    served = (response) => {
      now += 2_000;
      response.end();
    };
    expect(await metrics.scrape()).toBe(8_000);
  });
});
