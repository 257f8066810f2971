import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { install } from '../../interop/tools/install';
import { CountedService, createCounter } from '../../support/cli/counted-service';
import { expectSameBehavior, listenWithoutReading, runAndClose } from './comparison';

const paths = ['/', '/', '/missing', '/fail'];
const counts = { responses: { all: 4, bad: 1 }, refusals: { all: 3, bad: 1 }, latency: { all: 2 } };

const withService = (command: string, test: (service: CountedService) => Promise<void>): Promise<void> =>
  runAndClose(CountedService.run(command, createCounter()), test);

it('counts no request for the health URL as work', () =>
  withService('node server.cjs', async (service) => {
    await service.waitUntilUp();
    await service.request('/ready', '/ready', '/fail');
    expect(await service.waitForCounts(1)).toMatchObject({ responses: { all: 1, bad: 1 } });
  }));

it.each(['node server.cjs', 'node server.cjs cluster', 'node server.cjs thread'])(
  'counts each request once under %s, and changes no response, output or exit code',
  async (command) => expect(await expectSameBehavior({ command, paths, comparesOutput: true })).toMatchObject(counts),
);

it.each([
  [8, false],
  [12, false],
  [16, false],
  [18, true],
  [20, true],
  [22, true],
  [24, true],
])('changes nothing on Node %d (counted: %s)', async (version, isCounted) => {
  const name = `node-${process.platform}-${process.arch}`;
  const folder = await install(
    'node',
    `npm install --prefix . --no-audit --no-fund --ignore-scripts ${name}@${version}`,
  );
  const command = `${folder}/node_modules/${name}/bin/node server.cjs`;
  const totals = await expectSameBehavior({ command, paths, isCounted, comparesOutput: true });
  if (isCounted) expect(totals).toMatchObject(counts);
  else expect(totals).toEqual({});
});

it('changes nothing under the permission model, which keeps the counter out', async () => {
  const command = 'node --permission --allow-net --allow-fs-read=. server.cjs';
  expect(await expectSameBehavior({ command, paths, isCounted: false, comparesOutput: true })).toEqual({});
});

it("keeps the service's NODE_OPTIONS", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'preload with spaces-'));
  writeFileSync(join(folder, 'preload.cjs'), 'console.log("preloaded")');
  const variables = { NODE_OPTIONS: `--require "${folder}/preload.cjs"` };
  await expectSameBehavior({ command: 'node server.cjs', variables, paths, comparesOutput: true }).finally(() =>
    rmSync(folder, { recursive: true }),
  );
});

it('reports an idle server with zero responses', () =>
  withService('node server.cjs', async (service) => {
    expect(await service.waitForCounts(0)).toMatchObject({ responses: { all: 0, bad: 0 } });
  }));

it('is not loaded into a program that serves no HTTP', () => {
  const script = `const server = require("net").createServer().listen(0, "127.0.0.1", () => server.close());
    process.on("exit", () => console.log(Object.keys(require.cache).map((path) => path.split("/").pop()).join()))`;
  return withService(`node -e '${script}'`, async (service) => {
    expect([await service.end(), service.out]).toEqual([0, 'preload.cjs\n']);
  });
});

it('counts a request that kills its worker as failed', () =>
  withService('node server.cjs cluster', async (service) => {
    await service.waitUntilUp();
    await service.request('/kill');
    expect(await service.waitForCounts(1)).toMatchObject({ responses: { all: 1, bad: 1 } });
  }));

it('lets the process exit by itself, and reports its last request', () =>
  withService('node server.cjs', async (service) => {
    await service.waitUntilUp();
    await service.request('/close');
    expect(await service.end()).toBe(0);
    expect(await service.waitForCounts(1)).toMatchObject({ responses: { all: 1, bad: 0 } });
  }));

it('lets the process exit by itself if the agent reads nothing', async () => {
  // The counter's timer runs 20,000 times at once, which fills the socket's buffer.
  const script = `const { setInterval } = globalThis;
    globalThis.setInterval = (send, ms) => { for (let n = 0; n < 20000; n++) send(); return setInterval(send, ms) };
    require("./server.cjs")`;
  const agent = await listenWithoutReading();
  const starting = CountedService.run(`node -e '${script}'`, createCounter(), {}, { CG_COUNTER_SOCKET: agent.path });
  await runAndClose(starting, async (service) => {
    await service.waitUntilUp();
    await service.request('/close');
    expect([await service.end(), service.err, agent.close()]).toEqual([0, '', 1]);
  }).finally(() => agent.close());
});
