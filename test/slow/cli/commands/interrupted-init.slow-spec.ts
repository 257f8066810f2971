import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  request as sendRequest,
  type Server,
  type ServerResponse,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { CommandLine, like, waitForExit } from '../../../support/cli/command-line';
import { unique, type World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

interface Fault {
  /** Whether it strikes at this request. It strikes only once. */
  readonly isDue: (request: IncomingMessage) => boolean;
  readonly reachesServer: boolean;
  readonly strike: (response: ServerResponse) => void;
}

const maxRequests = 30;

let world: World;
let proxy: Server;
let shell: CommandLine;
let fault: Fault | undefined;

function relay(request: IncomingMessage, response: ServerResponse): void {
  const due = fault?.isDue(request) ? fault : undefined;
  if (due) fault = undefined;
  if (due && !due.reachesServer) return due.strike(response);
  const { method, headers } = request;
  const upstream = sendRequest(world.url + request.url, { method, headers }, (answer) => {
    if (due) answer.resume().once('end', () => due.strike(response));
    else answer.pipe(response.writeHead(answer.statusCode ?? 0, answer.headers));
  });
  request.pipe(upstream);
}

beforeAll(async () => {
  world = await sharedWorld();
  proxy = createServer(relay).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  shell = new CommandLine({ CG_URL: url, CG_TOKEN: world.admin.accessToken });
});
beforeEach(() => {
  shell.write('staging.env', 'TZ=UTC\nWORKERS=2\nDB_PASSWORD=first\n');
  shell.write('production.env', 'TZ=UTC\nWORKERS=auto\nDB_PASSWORD=second\n');
});
afterAll(() => {
  proxy.closeAllConnections();
  proxy.close();
  shell.remove();
});

const argumentsFor = (name: string): readonly string[] => ['init', name, 'staging.env', 'production.env', '--yes'];

/** Returns the exit code of a first run that meets the fault. */
async function runWithFault(
  name: string,
  { isDue, reachesServer }: Omit<Fault, 'strike'>,
  strike: (child: ChildProcess, response: ServerResponse) => void,
): Promise<number> {
  const child = shell.start(argumentsFor(name));
  fault = { isDue, reachesServer, strike: (response) => strike(child, response) };
  return (await waitForExit(child)).code;
}

const kill = (child: ChildProcess): void => void child.kill('SIGKILL');
const dropResponse = (_child: ChildProcess, response: ServerResponse): void => void response.destroy();

async function expectComplete(name: string): Promise<void> {
  const read = async (environment: string): Promise<unknown> =>
    (await world.http('get', '/v1/read/env').set('X-API-Key', shell.read(`${name}.${environment}.key`).trim())).body;
  expect([await read('staging'), await read('production')]).toEqual([
    expect.objectContaining({ version: 1, content: { TZ: 'UTC', WORKERS: 2, DB_PASSWORD: 'first' } }),
    expect.objectContaining({ version: 1, content: { TZ: 'UTC', WORKERS: 'auto', DB_PASSWORD: 'second' } }),
  ]);
  expect(shell.read('.gitignore')).toContain(`${name}.staging.key\n${name}.production.key\n`);
  expect(shell.read(`${name}.production.yaml`)).toContain(`apiKeyFile: ${name}.production.key\n`);
  const secrets = await shell.cg('secret', 'list', '-p', `${name}/production`, '-o', 'json');
  expect(JSON.parse(secrets.out)).toMatchObject([{ name: 'env.DB_PASSWORD', version: 1 }]);
}

it.each([
  ['killed before each request', false, kill, 137],
  ['killed after the server has handled each request', true, kill, 137],
  ['left without the response to each request', true, dropResponse, 0],
])('finishes a run that was %s', async (_when, reachesServer, strike, exitCode) => {
  let position = 1;
  for (; position < maxRequests; position++) {
    const name = unique('shop');
    let count = 0;
    const code = await runWithFault(name, { isDue: () => ++count === position, reachesServer }, strike);
    const wasFaultless = fault !== undefined;
    fault = undefined;
    if (wasFaultless) break;
    expect({ position, code }).toEqual({ position, code: exitCode });
    if (code !== 0) expect({ position, ...(await shell.cg(...argumentsFor(name))) }).toMatchObject({ code: 0 });
    await expectComplete(name);
  }
  // A run creates a project, two environments, two secrets, a schema and a changeset.
  expect(position).toBeGreaterThan(7);
  expect(position).toBeLessThan(maxRequests);
});

it('reports a secret that was edited after the interrupted run had stored it', async () => {
  const name = unique('shop');
  await runWithFault(name, { isDue: ({ url }) => url === '/v1/changesets', reachesServer: false }, kill);
  shell.write('production.env', 'TZ=UTC\nWORKERS=auto\nDB_PASSWORD=third\n');
  expect(await shell.cg(...argumentsFor(name))).toMatchObject({
    code: 1,
    err: like(/production has other values than production\.env: DB_PASSWORD\n/),
  });
  await expectComplete(name);
});

it('fails if the response with an additional key is lost, and succeeds when it is repeated', async () => {
  const name = unique('shop');
  await world.aProject(name);
  await shell.cg('env', 'create', 'staging', '-p', name);
  const isDue = ({ method, url }: IncomingMessage): boolean => method === 'POST' && url?.endsWith('/api-keys') === true;
  expect(await runWithFault(name, { isDue, reachesServer: true }, dropResponse)).toBe(2);
  expect(await shell.cg(...argumentsFor(name))).toMatchObject({ code: 0 });
  await expectComplete(name);
});
