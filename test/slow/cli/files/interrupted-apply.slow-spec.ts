import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { CommandLine, waitForExit, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { World } from '../../../support/node/world';
import { relayedHeaders } from '../../../support/http/gateway';

let world: World;
let shell: CommandLine;
beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  const project = await world.aProject();
  await world.aConfig(project, await world.aSchema({}), 'web', { port: 1, host: 'a' });
  shell = CommandLine.in(world, project);
  expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
});
afterEach(() => shell.remove());

const writeLocal = (value: object): void => shell.write('configs/web.json', JSON.stringify(value));
const readServerValue = async (): Promise<unknown> => JSON.parse((await shell.cg('get', 'web')).out);

/** Interrupts `cg apply` after the server has applied the change, but before the response arrives. */
async function applyAndInterrupt(): Promise<void> {
  const relay = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = '', url = '', headers } = request;
    const body = method === 'GET' ? null : await text(request);
    const forwarded = { Authorization: headers.authorization ?? '', 'Content-Type': 'application/json' };
    const upstream = await fetch(world.url + url, { method, body, headers: forwarded });
    if (method === 'POST' && url === '/v1/changesets' && !body?.includes('"dryRun":true'))
      return void applying.kill('SIGINT');
    response.writeHead(upstream.status, relayedHeaders(upstream)).end(await upstream.text());
  };
  const proxy = createServer((request, response) => void relay(request, response)).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const variables = { CG_URL: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
  const applying = shell.start(['apply', 'configs'], variables);
  expect(await waitForExit(applying)).toMatchObject({ code: 130, err: like(/The change may have been applied\.\n$/) });
  proxy.closeAllConnections();
  proxy.close();
}

describe('after cg apply is interrupted while its change is in flight', () => {
  it('the next run can change or revert the same value', async () => {
    writeLocal({ port: 2, host: 'a' });
    await applyAndInterrupt();
    expect(await readServerValue()).toEqual({ port: 2, host: 'a' });
    writeLocal({ port: 3, host: 'a' });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '~ web\n    /port 2 → 3\n' });
    writeLocal({ port: 4, host: 'a' });
    await applyAndInterrupt();
    writeLocal({ port: 3, host: 'a' });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '~ web\n    /port 4 → 3\n' });
  });

  it("the next run keeps another user's earlier change", async () => {
    await shell.cg('set', 'web#/host', 'b');
    writeLocal({ port: 2, host: 'a' });
    await applyAndInterrupt();
    expect(await readServerValue()).toEqual({ port: 2, host: 'b' });
    writeLocal({ port: 3, host: 'a' });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '~ web\n    /port 2 → 3\n' });
    expect([await readServerValue(), JSON.parse(shell.read('configs/web.json'))]).toEqual([
      { port: 3, host: 'b' },
      { port: 3, host: 'b' },
    ]);
  });
});
