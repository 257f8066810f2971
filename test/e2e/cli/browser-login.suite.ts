import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { CommandLine, like } from '../../support/command-line';
import { eventually } from '../../support/eventually';
import { ScriptedProxy } from '../../../libs/client/test/scripted-proxy';
import { describeUnless, withoutTools } from '../../support/lacking';
import { sharedWorld } from '../../support/one-node';
import type { Session, World } from '../../support/world';

let world: World;
let ada: Session;
const shells: CommandLine[] = [];

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (ada = await world.aUser()));
afterEach(() => shells.splice(0).forEach((shell) => shell.remove()));

/** Simulates a desktop on which this script is the browser. */
function aDesktop(browser = 'printf %s "$1" > opened.new; mv opened.new opened') {
  const shell = new CommandLine();
  shells.push(shell);
  const bin = join(shell.folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'xdg-open'), `#!/bin/sh\n${browser}\n`, { mode: 0o755 });
  const PATH = [bin, dirname(process.execPath), process.env['PATH']].join(':');
  return { shell, variables: { DISPLAY: ':7', PATH } };
}

/** Waits for `cg` to open a URL, and returns it. */
async function openedBy(shell: CommandLine): Promise<URL> {
  const address = await eventually('cg opens the browser', () => {
    try {
      return shell.read('opened');
    } catch {
      return undefined;
    }
  });
  return new URL(address);
}

/** Approves the login as the console does. Returns the URL that the browser is redirected to. */
async function allow(session: Session, { searchParams }: URL): Promise<string> {
  const [code, machine] = [searchParams.get('code'), searchParams.get('machine')];
  const { body } = await world
    .as(session, 'post', '/v1/auth/grants')
    .send({ code, machine, isLocal: true })
    .expect(200);
  return `http://127.0.0.1:${searchParams.get('port')}/?answer=${body.answer}`;
}

/** Submits a typed code as the console does. */
const enter = (session: Session, seen: string) =>
  world
    .as(session, 'post', '/v1/auth/grants')
    .send({ code: /code (\S{5}-\S{5}-\S{5})/.exec(seen)?.[1]?.replaceAll('-', ''), machine: 'laptop' })
    .expect(200);

async function visit(address: string): Promise<{ readonly status: number; readonly page: string }> {
  const answer = await fetch(address);
  return { status: answer.status, page: await answer.text() };
}

const loggedIn = (session = ada) => ({
  code: 0,
  out: like(new RegExp(`\nLogged in to \\S+ as ${session.email}[.]\n$`)),
});

describeUnless(withoutTools('script'), 'cg login with a browser', () => {
  it('logs in as the user who approves it in the console', async () => {
    const { shell, variables } = aDesktop();
    const ended = shell.onTerminal(['login', world.url], [], variables);
    const address = await openedBy(shell);
    expect(address.href).toMatch(new RegExp(`^${world.url}/console/cg[?]code=[0-9a-f]{15}&port=\\d+&machine=`));
    expect(address.searchParams.get('machine')).toBe(hostname());
    const here = `http://127.0.0.1:${address.searchParams.get('port')}`;
    expect(await visit(`${here}/favicon.ico`)).toMatchObject({ status: 404 });
    // Browsers keep unused connections open. They must not keep the command from exiting.
    const unused: Socket = connect(Number(address.searchParams.get('port')), '127.0.0.1').on('error', () => undefined);
    await once(unused, 'connect');
    const back = await visit(await allow(ada, address));
    expect(back).toEqual({ status: 200, page: like(/You are logged in. You can close this tab./) });
    expect(await ended).toMatchObject(loggedIn());
    unused.destroy();
    expect(await shell.cg('whoami')).toEqual({ code: 0, out: `${ada.email} on ${world.url}\n`, err: '' });
  });

  it('succeeds even if the tab is closed before it shows the result', async () => {
    const { shell, variables } = aDesktop();
    const ended = shell.onTerminal(['login', world.url], [], variables);
    const { host, port, pathname, search } = new URL(await allow(ada, await openedBy(shell)));
    const tab = connect(Number(port), '127.0.0.1');
    await new Promise((sent) => tab.write(`GET ${pathname}${search} HTTP/1.1\r\nHost: ${host}\r\n\r\n`, sent));
    tab.resetAndDestroy();
    expect(await ended).toMatchObject(loggedIn());
  });

  it("uses a separate port per attempt, and rejects another attempt's callback", async () => {
    const grace = await world.aUser();
    const [one, other] = [aDesktop(), aDesktop()];
    const ends = [one, other].map(({ shell, variables }) => shell.onTerminal(['login', world.url], [], variables));
    const [toOne, toOther] = await Promise.all([openedBy(one.shell), openedBy(other.shell)]);
    expect(toOne.searchParams.get('port')).not.toBe(toOther.searchParams.get('port'));
    const [answer, otherAnswer] = [await allow(ada, toOne), await allow(grace, toOther)];
    const strange = answer.replace(/\?.*/, new URL(otherAnswer).search);
    expect(await visit(strange)).toEqual({ status: 403, page: like(/has expired or belongs to another terminal/) });
    expect([await visit(answer), await visit(otherAnswer)]).toMatchObject([{ status: 200 }, { status: 200 }]);
    expect(await Promise.all(ends)).toMatchObject([loggedIn(ada), loggedIn(grace)]);
  });

  it('fails if the login is denied in the browser', async () => {
    const { shell, variables } = aDesktop();
    const ended = shell.onTerminal(['login', world.url], [], variables);
    const port = (await openedBy(shell)).searchParams.get('port');
    expect(await visit(`http://127.0.0.1:${port}/?refused=1`)).toMatchObject({ page: like(/Login was denied/) });
    expect(await ended).toMatchObject({ code: 2, out: like(/\nLogin was denied in the browser.\n$/) });
    expect(await shell.cg('whoami')).toMatchObject({ code: 4 });
  });

  it.each([
    ['no browser can be opened', 'exit 3', {}],
    ['it runs on another machine', 'touch opened', { SSH_CONNECTION: '192.0.2.1 50000 192.0.2.2 22' }],
    ['no port is free', 'touch opened', { NODE_OPTIONS: '--require=./no-port.cjs' }],
  ])('shows a code to enter elsewhere if %s', async (_, browser, more) => {
    const { shell, variables } = aDesktop(browser);
    shell.write(
      'no-port.cjs',
      `require('net').Server.prototype.listen = function () {
         process.nextTick(() => this.emit('error', new Error('listen EADDRINUSE')));
         return this;
       };`,
    );
    const entered = [['To log in with a password', (seen: string) => void enter(ada, seen).then()]] as const;
    const end = await shell.onTerminal(['login', world.url], entered, { ...variables, ...more });
    expect(end).toMatchObject(loggedIn());
    expect(end.out).toContain(`Open ${world.url}/console/cg?machine=${encodeURIComponent(hostname())}\n`);
    expect(() => shell.read('opened')).toThrow('ENOENT');
  });

  it('times out after five minutes, and ignores a code that is entered later', async () => {
    const { shell, variables } = aDesktop();
    shell.write(
      'soon.cjs',
      `const timers = require('timers/promises');
       const { setTimeout: wait } = timers;
       timers.setTimeout = (ms, ...more) => wait(ms === 300_000 ? 1 : ms, ...more);`,
    );
    const more = { ...variables, NODE_OPTIONS: '--require=./soon.cjs' };
    const end = await shell.onTerminal(['login', world.url, '--no-browser'], [], more);
    expect(end).toMatchObject({ code: 2, out: like(/\nThe login was not approved within five minutes/) });
    await enter(ada, end.out);
    expect(await shell.cg('whoami')).toMatchObject({ code: 4 });
  });

  it('exits on Ctrl-C', async () => {
    const { shell, variables } = aDesktop();
    const interrupted = [['/console/cg?', '\x03']] as const;
    for (const more of [[], ['--no-browser']])
      expect(await shell.onTerminal(['login', world.url, ...more], interrupted, variables)).toMatchObject({
        code: 130,
      });
    expect(await shell.cg('whoami')).toMatchObject({ code: 4 });
  });

  it('fails immediately without a terminal', async () => {
    const { shell, variables } = aDesktop();
    const err = 'Cannot prompt without a terminal. Pass the email with --email.\n';
    for (const more of [[], ['--no-browser']])
      expect(await shell.with(variables, '', 'login', world.url, ...more)).toEqual({ code: 2, out: '', err });
    expect(() => shell.read('opened')).toThrow('ENOENT');
  });

  describe('falls back to a password prompt', () => {
    const typed = () =>
      [
        ['Email:', `${ada.email}\r`],
        ['Password:', `${ada.password}\r`],
      ] as const;

    it('if the cluster does not support browser login', async () => {
      const { shell, variables } = aDesktop();
      const older = await anOlderNode();
      try {
        const url = `http://127.0.0.1:${(older.address() as AddressInfo).port}`;
        expect(await shell.onTerminal(['login', url], typed(), variables)).toMatchObject(loggedIn());
        expect(() => shell.read('opened')).toThrow('ENOENT');
      } finally {
        older.close();
        older.closeAllConnections();
      }
    });

    it('over plain HTTP to another machine, where the console does not allow sign-in', async () => {
      const { shell, variables } = aDesktop();
      const proxy = await ScriptedProxy.start();
      const url = `http://cg.test:${new URL(world.url).port}`;
      const more = { ...variables, HTTP_PROXY: `http://ada:secret@${proxy.host}` };
      expect(await shell.onTerminal(['login', url], typed(), more)).toMatchObject(loggedIn());
      expect(() => shell.read('opened')).toThrow('ENOENT');
      await proxy.close();
    });
  });
});

/** Starts a proxy that hides the browser login route, like an older node. */
async function anOlderNode(): Promise<Server> {
  const relay = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method = '', url = '', headers } = request;
    const answer = await fetch(world.url + url.replace('/auth/exchange', '/auth/of-a-later-release'), {
      method,
      headers: { 'Content-Type': headers['content-type'] ?? '' },
      body: await text(request),
    });
    response.writeHead(answer.status, { 'Content-Type': answer.headers.get('content-type') ?? '' });
    response.end(await answer.text());
  };
  const server = createServer((request, response) => void relay(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}
