import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { ScriptedProxy } from '../../../../libs/client/test/scripted-proxy';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { Session, World } from '../../../support/node/world';

let world: World;
let ada: Session;
const shells: CommandLine[] = [];

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (ada = await world.aUser()));
afterEach(() => shells.splice(0).forEach((shell) => shell.remove()));

/** Simulates a desktop on which this script is the browser. */
function createDesktop(browser = 'printf %s "$1" > opened.new; mv opened.new opened') {
  const shell = new CommandLine();
  shells.push(shell);
  const bin = join(shell.folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'xdg-open'), `#!/bin/sh\n${browser}\n`, { mode: 0o755 });
  const PATH = [bin, dirname(process.execPath), process.env['PATH']].join(':');
  return { shell, variables: { DISPLAY: ':7', PATH } };
}

/** Waits for `cg` to open a URL, and returns it. */
async function waitForOpenedUrl(shell: CommandLine): Promise<URL> {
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
async function approve(session: Session, { searchParams }: URL): Promise<string> {
  const [code, machine] = [searchParams.get('code'), searchParams.get('machine')];
  const { body } = await world
    .as(session, 'post', '/v1/auth/grants')
    .send({ code, machine, isLocal: true })
    .expect(200);
  return `http://127.0.0.1:${searchParams.get('port')}/?answer=${body.answer}`;
}

/** Submits a typed code as the console does. */
const enterCode = (session: Session, output: string) =>
  world
    .as(session, 'post', '/v1/auth/grants')
    .send({ code: /code (\S{5}-\S{5}-\S{5})/.exec(output)?.[1]?.replaceAll('-', ''), machine: 'laptop' })
    .expect(200);

async function visit(address: string): Promise<{ readonly status: number; readonly page: string }> {
  const callback = await fetch(address);
  return { status: callback.status, page: await callback.text() };
}

const loggedIn = (session = ada) => ({
  code: 0,
  out: like(new RegExp(`\nLogged in to \\S+ as ${session.email}[.]\n$`)),
});

describeUnless(withoutTools('script'), 'cg login with a browser', () => {
  it('logs in as the user who approves it in the console', async () => {
    const { shell, variables } = createDesktop();
    const result = shell.onTerminal(['login', world.url], [], variables);
    const address = await waitForOpenedUrl(shell);
    expect(address.href).toMatch(new RegExp(`^${world.url}/console/cg[?]code=[0-9a-f]{15}&port=\\d+&machine=`));
    expect(address.searchParams.get('machine')).toBe(hostname());
    const listenerUrl = `http://127.0.0.1:${address.searchParams.get('port')}`;
    expect(await visit(`${listenerUrl}/favicon.ico`)).toMatchObject({ status: 404 });
    // Browsers keep unused connections open. They must not keep the command from exiting.
    const unused: Socket = connect(Number(address.searchParams.get('port')), '127.0.0.1').on('error', () => undefined);
    await once(unused, 'connect');
    const callbackPage = await visit(await approve(ada, address));
    expect(callbackPage).toEqual({ status: 200, page: like(/You are logged in. You can close this tab./) });
    expect(await result).toMatchObject(loggedIn());
    unused.destroy();
    const { body } = await world.as(ada, 'get', '/v1/auth/sessions').expect(200);
    expect(body.items).toContainEqual(expect.objectContaining({ kind: 'cli', machine: hostname() }));
    expect(await shell.cg('whoami')).toEqual({ code: 0, out: `${ada.email} on ${world.url}\n`, err: '' });
  });

  it('succeeds even if the tab is closed before it shows the result', async () => {
    const { shell, variables } = createDesktop();
    const result = shell.onTerminal(['login', world.url], [], variables);
    const { host, port, pathname, search } = new URL(await approve(ada, await waitForOpenedUrl(shell)));
    const tab = connect(Number(port), '127.0.0.1');
    await new Promise((sent) => tab.write(`GET ${pathname}${search} HTTP/1.1\r\nHost: ${host}\r\n\r\n`, sent));
    tab.resetAndDestroy();
    expect(await result).toMatchObject(loggedIn());
  });

  it("uses a separate port per attempt, and rejects another attempt's callback", async () => {
    const grace = await world.aUser();
    const [one, other] = [createDesktop(), createDesktop()];
    const results = [one, other].map(({ shell, variables }) => shell.onTerminal(['login', world.url], [], variables));
    const [firstUrl, secondUrl] = await Promise.all([waitForOpenedUrl(one.shell), waitForOpenedUrl(other.shell)]);
    expect(firstUrl.searchParams.get('port')).not.toBe(secondUrl.searchParams.get('port'));
    const [callback, otherCallback] = [await approve(ada, firstUrl), await approve(grace, secondUrl)];
    const mismatched = callback.replace(/\?.*/, new URL(otherCallback).search);
    expect(await visit(mismatched)).toEqual({ status: 403, page: like(/has expired or belongs to another terminal/) });
    expect([await visit(callback), await visit(otherCallback)]).toMatchObject([{ status: 200 }, { status: 200 }]);
    expect(await Promise.all(results)).toMatchObject([loggedIn(ada), loggedIn(grace)]);
  });

  it('fails if the login is denied in the browser', async () => {
    const { shell, variables } = createDesktop();
    const result = shell.onTerminal(['login', world.url], [], variables);
    const port = (await waitForOpenedUrl(shell)).searchParams.get('port');
    expect(await visit(`http://127.0.0.1:${port}/?refused=1`)).toMatchObject({ page: like(/Login was denied/) });
    expect(await result).toMatchObject({ code: 2, out: like(/\nLogin was denied in the browser.\n$/) });
    expect(await shell.cg('whoami')).toMatchObject({ code: 4 });
  });

  it.each([
    ['no browser can be opened', 'exit 3', {}],
    ['it runs on another machine', 'touch opened', { SSH_CONNECTION: '192.0.2.1 50000 192.0.2.2 22' }],
    ['no port is free', 'touch opened', { NODE_OPTIONS: '--require=./no-port.cjs' }],
  ])('shows a code to enter elsewhere if %s', async (_, browser, extra) => {
    const { shell, variables } = createDesktop(browser);
    shell.write(
      'no-port.cjs',
      `require('net').Server.prototype.listen = function () {
         process.nextTick(() => this.emit('error', new Error('listen EADDRINUSE')));
         return this;
       };`,
    );
    const entered = [['To log in with a password', (output: string) => void enterCode(ada, output).then()]] as const;
    const end = await shell.onTerminal(['login', world.url], entered, { ...variables, ...extra });
    expect(end).toMatchObject(loggedIn());
    expect(end.out).toContain(`Open ${world.url}/console/cg?machine=${encodeURIComponent(hostname())}\n`);
    expect(() => shell.read('opened')).toThrow('ENOENT');
  });

  it('times out after five minutes, and ignores a code that is entered later', async () => {
    const { shell, variables } = createDesktop();
    shell.write(
      'soon.cjs',
      `const timers = require('timers/promises');
       const { setTimeout: wait } = timers;
       timers.setTimeout = (ms, ...more) => wait(ms === 300_000 ? 1 : ms, ...more);`,
    );
    const extra = { ...variables, NODE_OPTIONS: '--require=./soon.cjs' };
    const end = await shell.onTerminal(['login', world.url, '--no-browser'], [], extra);
    expect(end).toMatchObject({ code: 2, out: like(/\nThe login was not approved within five minutes/) });
    await enterCode(ada, end.out);
    expect(await shell.cg('whoami')).toMatchObject({ code: 4 });
  });

  it('exits on Ctrl-C', async () => {
    const { shell, variables } = createDesktop();
    const interrupted = [['/console/cg?', '\x03']] as const;
    for (const extra of [[], ['--no-browser']])
      expect(await shell.onTerminal(['login', world.url, ...extra], interrupted, variables)).toMatchObject({
        code: 130,
      });
    expect(await shell.cg('whoami')).toMatchObject({ code: 4 });
  });

  it('fails immediately without a terminal', async () => {
    const { shell, variables } = createDesktop();
    const err = 'Cannot prompt without a terminal. Pass the email with --email.\n';
    for (const extra of [[], ['--no-browser']])
      expect(await shell.with(variables, '', 'login', world.url, ...extra)).toEqual({ code: 2, out: '', err });
    expect(() => shell.read('opened')).toThrow('ENOENT');
  });

  describe('falls back to a password prompt', () => {
    const passwordAnswers = () =>
      [
        ['Email:', `${ada.email}\r`],
        ['Password:', `${ada.password}\r`],
      ] as const;

    it('over plain HTTP to another machine, where the console does not allow sign-in', async () => {
      const { shell, variables } = createDesktop();
      const proxy = await ScriptedProxy.start();
      const url = `http://cg.test:${new URL(world.url).port}`;
      const extra = { ...variables, HTTP_PROXY: `http://ada:secret@${proxy.host}` };
      expect(await shell.onTerminal(['login', url], passwordAnswers(), extra)).toMatchObject(loggedIn());
      expect(() => shell.read('opened')).toThrow('ENOENT');
      await proxy.close();
    });
  });
});
