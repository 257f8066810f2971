import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installFromCondaForge } from '../../interop/tools/install';
import { CountedService, createCounter } from '../../support/cli/counted-service';
import { installPythonServers } from '../../support/cli/python-servers';
import { itUnless, withoutRoot, withoutTraversal } from '../../support/runner/skip-reasons';
import { expectSameBehavior, listenWithoutReading, runAndClose } from './comparison';

const gunicorn = 'gunicorn --bind 127.0.0.1:$PORT';
const uvicorn = 'uvicorn --port $PORT --no-access-log';
const oldServers = 'env PYTHONPATH="$PYTHONPATH:$SERVERS/old" python -m';

let variables: NodeJS.ProcessEnv;
let servers: string;

beforeAll(async () => {
  servers = await installPythonServers();
  const path = `${servers}/venv/bin:${process.env['PATH']}`;
  variables = { PATH: path, SERVERS: servers, HOME: tmpdir(), PYTHONUNBUFFERED: '1' };
}, 600_000);

describe('counts each request once, and changes no response and no exit code', () => {
  it.each([
    `${gunicorn} shop:wsgi`,
    `${gunicorn} --config gunicorn_hooks.py shop:wsgi`,
    `${gunicorn} --preload --workers 2 --threads 2 shop:wsgi`,
    `${gunicorn} --worker-class gevent shop:wsgi`,
    `${gunicorn} --worker-class uvicorn_worker.UvicornWorker shop:asgi`,
    `${gunicorn} --worker-class asgi shop:asgi`,
    `${oldServers} ${gunicorn} --worker-class eventlet shop:wsgi`,
    `${oldServers} ${uvicorn} shop:asgi`,
    `${uvicorn} --workers 2 shop:asgi`,
    `${uvicorn} --reload shop:asgi`,
    'hypercorn --bind 127.0.0.1:$PORT shop:asgi',
    'daphne --port $PORT shop:asgi',
    'waitress-serve --listen 127.0.0.1:$PORT shop:wsgi',
    'python -m django runserver --settings django_shop 127.0.0.1:$PORT',
  ])('under %s', async (command) => {
    const paths = ['/', '/stream', '/sized', '/missing', '/fail', '/raise'];
    const totals = await expectSameBehavior({ command, variables, paths });
    expect(totals).toMatchObject({ responses: { all: 6, bad: 2 }, refusals: { all: 4, bad: 1 }, latency: { all: 3 } });
  });
});

it('adds nothing to the output of a server, also for an app without a lifespan', async () => {
  const command = `python -X dev -m ${uvicorn} shop:asgi`;
  await expectSameBehavior({ command, variables, paths: ['/', '/fail'], comparesOutput: true });
});

const withService = (command: string, test: (service: CountedService) => Promise<void>): Promise<void> =>
  runAndClose(CountedService.run(command, createCounter(), variables), test);

it('counts no request for the health URL as work', () =>
  withService(`${gunicorn} shop:wsgi`, async (service) => {
    await service.waitUntilUp();
    await service.request('/ready', '/ready', '/fail');
    expect(await service.waitForCounts(1)).toMatchObject({ responses: { all: 1, bad: 1 } });
  }));

it('reports an idle server with zero responses', () =>
  withService(`${gunicorn} shop:wsgi`, async (service) => {
    expect(await service.waitForCounts(0)).toMatchObject({ responses: { all: 0, bad: 0 } });
  }));

it('counts a request that kills its worker, and one that runs into the timeout, as failed', () =>
  withService(`${gunicorn} --timeout 10 shop:wsgi`, async (service) => {
    await service.waitUntilUp();
    await service.request('/kill', '/hang', '/');
    expect(await service.waitForCounts(3)).toMatchObject({ responses: { all: 3, bad: 2 } });
  }));

it('counts a request that hangs for 30 s as failed, and as a stall', () =>
  withService(`${gunicorn} --threads 2 shop:wsgi`, async (service) => {
    await service.waitUntilUp();
    void service.request('/hang');
    const totals = await service.waitForCounts(1);
    expect(totals.responses).toEqual({ all: 1, bad: 1 });
    expect(totals.stalls?.bad).toBeGreaterThan(0);
  }));

it('loses and invents nothing when workers fork or are recycled', () =>
  withService(`${gunicorn} --max-requests 2 shop:wsgi`, async (service) => {
    await service.waitUntilUp();
    await service.request('/', '/fork', '/', '/fork', '/');
    expect(await service.waitForCounts(5)).toMatchObject({ responses: { all: 5, bad: 0 } });
  }));

itUnless(withoutRoot ?? withoutTraversal(), 'counts in a worker that runs as another user', async () => {
  // The virtual environment may be in root's home directory.
  const folder = mkdtempSync(join(tmpdir(), 'gunicorn-'));
  spawnSync('cp', ['-a', `${servers}/old/.`, folder]);
  spawnSync('chmod', ['-R', 'a+rX', folder]);
  const command = `env PYTHONPATH="$PYTHONPATH:${folder}" /usr/bin/python3 -m ${gunicorn} --user nobody shop:wsgi`;
  await withService(command, async (service) => {
    await service.waitUntilUp();
    await service.request('/fail');
    expect(await service.waitForCounts(1)).toMatchObject({ responses: { all: 1, bad: 1 } });
  }).finally(() => rmSync(folder, { recursive: true }));
});

it('neither blocks nor fails if the agent reads nothing, or is gone', async () => {
  const script = `
import signal, sys, waitress.server
signal.signal(signal.SIGPIPE, signal.SIG_DFL)
waitress.server.create_server(print, listen="127.0.0.1:0")
for _ in range(20_000):
    sys.modules["_config_guardian_counter._counter"].send_counts()
print("sent")
sys.stdin.read()`;
  const agent = await listenWithoutReading();
  const overrides = { CG_COUNTER_SOCKET: agent.path, SCRIPT: script };
  await runAndClose(
    CountedService.run('python -c "$SCRIPT"', createCounter(), variables, overrides),
    async (service) => {
      await service.waitForOutput('sent');
      expect(agent.close()).toBe(1);
      service.child.stdin?.end();
      expect([await service.end(), service.err]).toEqual([0, '']);
    },
  ).finally(() => agent.close());
});

describe.each(['2.7', '3.8', '3.10', '3.14'])('Python %s', (version) => {
  it.each(['with', 'without'])('runs a script as usual, %s another sitecustomize', async (mode) => {
    const python = await installFromCondaForge('python', version);
    const folder = mkdtempSync(join(tmpdir(), 'site with spaces-'));
    mkdirSync(join(folder, 'without'));
    mkdirSync(join(folder, 'with'));
    writeFileSync(join(folder, 'with', 'sitecustomize.py'), 'print("customized")');
    const script = `import sys, threading
print([sys.path, getattr(sys.modules.get("sitecustomize"), "__file__", None), threading.active_count()])
sys.exit(3)`;
    const run = (env: NodeJS.ProcessEnv) => {
      const { status, stdout, stderr } = spawnSync(python, ['-B', '-c', script], { env, encoding: 'utf8' });
      return { status, stdout, stderr };
    };
    const environment = { PYTHONPATH: join(folder, mode) };
    const counter = createCounter();
    const [plain, counted] = [run(environment), run(counter.prepareStart(environment))];
    counter.close();
    rmSync(folder, { recursive: true });
    expect(counted).toEqual(plain);
    expect([plain.status, plain.stdout.includes('customized')]).toEqual([3, mode === 'with']);
  });
});

it.each([
  ['3.8', undefined],
  ['3.10', { all: 2, bad: 1 }],
  ['3.14', { all: 2, bad: 1 }],
])('serves as usual under gunicorn on Python %s, and counts %j', async (version, responses) => {
  const python = await installFromCondaForge('python', version);
  const command = `env PYTHONPATH="$PYTHONPATH:$SERVERS/old" ${python} -m ${gunicorn} shop:wsgi`;
  const totals = await expectSameBehavior({ command, variables, paths: ['/', '/fail'], isCounted: !!responses });
  expect(totals?.responses).toEqual(responses);
});
