import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { CommandLine, waitForExit, like } from '../../../support/cli/command-line';
import { describeUnless, machineLimit } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { WebhookReceiver } from '../../../support/delivery/webhook-receiver';
import { type TestProject, unique, type World } from '../../../support/node/world';
import { relayedHeaders } from '../../../support/http/gateway';

let world: World;
let project: TestProject;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

/** Runs the command that a message suggests, as a user would by copying it. */
async function runSuggestedCommand(message: string): Promise<string> {
  const [, words] = /: cg (.*)\n$/.exec(message) ?? [];
  if (words === undefined) throw new Error(`The message suggests no command: ${message}`);
  const { code, out, err } = await shell.cg(...words.split(' '));
  if (code !== 0) throw new Error(err);
  return out.trim();
}

const withoutDevFull = process.platform === 'linux' ? undefined : machineLimit('only Linux has /dev/full');

describeUnless(withoutDevFull, 'printing a one-time secret to a full disk', () => {
  const printsKey = /^cfg_.{43}$/;

  it.each([
    ['project create', () => unique('shop'), printsKey],
    ['project new-key', () => project.name, printsKey],
    ['env create', () => 'production', printsKey],
    ['token create', () => 'CI', /^$/],
  ])('cg %s reports that it is lost, and how to get another one', async (command, name, printed) => {
    const { code, err } = await shell.bash(`cg ${command} ${name()} > /dev/full`, {});
    expect(code).toBe(2);
    expect(err).toMatch(/^Cannot write the output: no space left on device\.\nAs a result, the API (key|token) /);
    expect(await runSuggestedCommand(err)).toMatch(printed);
  });

  it('replacing a lost key keeps the old one valid if --grace was used', async () => {
    const { err } = await shell.bash(`cg project new-key ${project.name} --grace 1h > /dev/full`, {});
    const next = await runSuggestedCommand(err);
    for (const key of [project.apiKey, next]) await world.http('get', '/v1/read').set('X-API-Key', key).expect(200);
  });

  it('cg webhook shows how to replace a lost signing secret', async () => {
    const receiver = await WebhookReceiver.start();
    try {
      const created = await shell.bash(`cg webhook create ${receiver.url} > /dev/full`, {});
      expect(created).toMatchObject({ code: 2, err: like(/As a result, the signing secret of webhook http/) });
      expect(await runSuggestedCommand(created.err)).toMatch(/^whsec_/);
      const replaced = await shell.bash(`cg webhook new-secret ${receiver.url} > /dev/full`, {});
      expect(await runSuggestedCommand(replaced.err)).toMatch(/^whsec_/);
    } finally {
      await receiver.stop();
    }
  });
});

it('a closed pipe is an error for a secret, but not for other output', async () => {
  const creating = shell.start(['project', 'create', unique('shop')]);
  const ended = waitForExit(creating);
  creating.stdout?.destroy();
  const { code, err } = await ended;
  expect([code, err]).toEqual([2, like(/^Cannot write the output: the pipe is closed\.\nAs a result, the API key/)]);
  expect(await runSuggestedCommand(err)).toMatch(/^cfg_/);
  const listing = shell.start(['project', 'list']);
  const listed = waitForExit(listing);
  listing.stdout?.destroy();
  expect(await listed).toMatchObject({ code: 0, err: '' });
});

it('Ctrl-C during a write warns that it may have been applied', async () => {
  const proxy = createServer(() => creating.kill('SIGINT')).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const variables = { CG_URL: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
  const creating = shell.start(['project', 'create', 'shop'], variables);
  const err = 'Interrupted before the server responded. The change may have been applied.\n';
  expect(await waitForExit(creating)).toEqual({ code: 130, out: '', err });
  proxy.closeAllConnections();
  proxy.close();
});

it('reports a secret whose response was lost', async () => {
  let isLost = false;
  /** Forwards every request, but drops the first response to a write. */
  const relay = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = '', url = '', headers } = request;
    const { authorization = '', 'idempotency-key': id = '' } = headers;
    const body = method === 'GET' ? null : await text(request);
    const forwarded = {
      Authorization: authorization,
      'Idempotency-Key': String(id),
      'Content-Type': 'application/json',
    };
    const upstream = await fetch(world.url + url, { method, body, headers: forwarded });
    if (method === 'POST' && !isLost) {
      isLost = true;
      response.destroy();
    } else response.writeHead(upstream.status, relayedHeaders(upstream)).end(await upstream.text());
  };
  const proxy = createServer((request, response) => void relay(request, response)).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const variables = { CG_URL: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
  const { code, out, err } = await shell.with(variables, '', 'project', 'create', unique('shop'));
  proxy.closeAllConnections();
  proxy.close();
  expect([code, out, err]).toEqual([2, '', like(/^The response with the API key of shop.* was lost/)]);
  expect(await runSuggestedCommand(err)).toMatch(/^cfg_/);
});
