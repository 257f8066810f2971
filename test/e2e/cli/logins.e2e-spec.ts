import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { CommandLine, like } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';
import type { Session, World } from '../../support/node/world';

let world: World;
let ada: Session;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  ada = await world.aUser();
  shell = new CommandLine();
});
afterEach(() => shell.remove());

const loginsFile = (): string => join(shell.folder, '.config', 'config-guardian', 'logins.json');
const logIn = (...args: readonly string[]) =>
  shell.with({}, `${ada.password}\n`, 'login', world.url, '--email', ada.email, '--password-stdin', ...args);

describe('a session', () => {
  it('lasts until logout, in a file that only its owner can read', async () => {
    expect(await shell.cg('whoami')).toMatchObject({ code: 4, out: '', err: like(/^Log in first: cg login/) });
    expect(await logIn()).toEqual({ code: 0, out: '', err: `Logged in to ${world.url} as ${ada.email}.\n` });
    expect(statSync(loginsFile()).mode & 0o777).toBe(0o600);
    expect(readFileSync(loginsFile(), 'utf8')).not.toContain(ada.password);
    expect(await shell.cg('whoami')).toEqual({ code: 0, out: `${ada.email} on ${world.url}\n`, err: '' });
    const { body } = await world.as(ada, 'get', '/v1/auth/sessions').expect(200);
    expect(body.items).toContainEqual(expect.objectContaining({ kind: 'cli', machine: hostname() }));
    const { refreshToken } = JSON.parse(readFileSync(loginsFile(), 'utf8')).default;
    expect(await shell.with({ CG_URL: world.url, CG_TOKEN: ada.accessToken }, '', 'logout')).toMatchObject({
      code: 0,
      err: like(/^Logged out .*\nCG_TOKEN is set and still authenticates/),
    });
    expect((await shell.cg('whoami')).code).toBe(4);
    await world.http('post', '/v1/auth/refresh').send({ refreshToken }).expect(401);
  });

  it('makes logout fail if it cannot be revoked, except with --no-strict', async () => {
    await logIn();
    const session = { ...JSON.parse(readFileSync(loginsFile(), 'utf8')).default, refreshToken: null };
    for (const [flags, code] of [
      [[], 2],
      [['--no-strict'], 0],
    ] as const) {
      writeFileSync(loginsFile(), JSON.stringify({ default: session }));
      expect(await shell.cg('logout', ...flags)).toMatchObject({ code, err: like(/Could not revoke/) });
      expect(readFileSync(loginsFile(), 'utf8')).toBe('{}\n');
    }
  });

  it('survives concurrent refreshes by several commands', async () => {
    await logIn();
    const before = JSON.parse(readFileSync(loginsFile(), 'utf8'));
    writeFileSync(loginsFile(), JSON.stringify({ default: { ...before.default, expiresAt: 0 } }));
    const results = await Promise.all(Array.from({ length: 5 }, () => shell.cg('whoami')));
    expect(results.map(({ code, err }) => [code, err])).toEqual(results.map(() => [0, '']));
    const after = JSON.parse(readFileSync(loginsFile(), 'utf8'));
    expect(after.default.refreshToken).not.toBe(before.default.refreshToken);
    writeFileSync(loginsFile(), JSON.stringify({ default: { ...after.default, accessToken: 'x.y.z' } }));
    expect(await shell.cg('whoami')).toMatchObject({ code: 0 });
  });

  it('asks for a new login with exit code 4 once it has ended', async () => {
    await logIn();
    const session = JSON.parse(readFileSync(loginsFile(), 'utf8')).default;
    await world.http('post', '/v1/auth/logout').send({ refreshToken: session.refreshToken }).expect(204);
    writeFileSync(loginsFile(), JSON.stringify({ default: { ...session, expiresAt: 0 } }));
    const err = `Your session has ended. Log in again: cg login ${world.url}\n`;
    expect(await shell.cg('whoami')).toEqual({ code: 4, out: '', err });
  });

  it('can have a profile name and a default project', async () => {
    const [one, other] = [await world.aProject(), await world.aProject()];
    for (const project of [one, other])
      await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send({ userId: ada.userId, role: 'viewer' });
    await logIn('--profile', 'work', '-p', one.name);
    expect((await shell.cg('list')).code).toBe(4);
    expect(await shell.cg('list', '--profile', 'work')).toMatchObject({
      code: 0,
      err: `${one.name} has no configs.\n`,
    });
    await logIn();
    expect(await shell.cg('list')).toMatchObject({ code: 2, err: like(/^Specify a project.*Available projects: /) });
    const result = await shell.with({ CG_PROJECT: other.id }, '', 'list');
    expect(result).toMatchObject({ code: 0, err: `${other.name} has no configs.\n` });
  });

  it('is rejected for a wrong password, and its token is never sent to another server', async () => {
    const wrong = await shell.with({}, 'guess', 'login', world.url, '--email', ada.email, '--password-stdin');
    expect(wrong).toMatchObject({ code: 4, out: '' });
    const address = world.url.replace('http://', '');
    expect(await shell.cg('login', address)).toMatchObject({ code: 2, err: like(/Did you mean http:/) });
    const copied = await shell.cg('login', `${world.url}/console/projects`);
    expect(copied).toMatchObject({
      code: 2,
      err: like(/^That is the console's URL\..*: cg login http:[/\d.]+:\d+\n$/),
    });
    expect(await shell.with({ CG_TOKEN: 'x' }, '', 'list')).toMatchObject({
      code: 2,
      err: like(/CG_TOKEN requires CG_URL/),
    });
    const unknown = await shell.with({ CG_TOKEN: 'x', CG_URL: world.url }, '', 'list');
    expect(unknown).toMatchObject({ code: 4, err: like(/rejected CG_TOKEN/) });
    await logIn();
    let requestCount = 0;
    const other = createServer((_, response) => response.end(String((requestCount += 1))));
    await once(other.listen(0, '127.0.0.1'), 'listening');
    try {
      const url = `http://127.0.0.1:${(other.address() as AddressInfo).port}`;
      const err = like(/you are logged in to .* cg login .* --profile NAME/);
      expect(await shell.with({ CG_URL: url }, '', 'list')).toMatchObject({ code: 4, err });
      expect(requestCount).toBe(0);
    } finally {
      other.close();
    }
  });
});
