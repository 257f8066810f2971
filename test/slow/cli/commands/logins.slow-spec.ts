import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { itUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { Session, World } from '../../../support/node/world';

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
  it('is revoked on the server even if its file cannot be written', async () => {
    await logIn();
    const { refreshToken } = JSON.parse(readFileSync(loginsFile(), 'utf8')).default;
    const err = like(/^Logged out of .* The tokens are revoked/);
    expect(await shell.bash('ulimit -f 0; cg logout', {})).toMatchObject({ code: 2, err });
    await world.http('post', '/v1/auth/refresh').send({ refreshToken }).expect(401);
  });

  itUnless(withoutTools('script'), 'prompts for the password on a terminal without echoing it', async () => {
    const command = ['login', world.url, '--email', ada.email];
    const { code, out } = await shell.onTerminal(command, [['Password:', `${ada.password}\r`]]);
    expect({ code, out }).toEqual({ code: 0, out: expect.stringContaining(`as ${ada.email}.\n`) });
    expect(out).not.toContain(ada.password);
    expect((await shell.cg('whoami')).code).toBe(0);
    const interrupted = await shell.onTerminal(command, [['Password:', '\x03']]);
    expect(interrupted).toMatchObject({ code: 130, out: like(/Nothing was changed/) });
    const ended = await shell.onTerminal(command, [['Password:', '\x04']]);
    expect(ended).toMatchObject({ code: 2, out: like(/Nothing was changed/) });
    expect(await shell.onTerminal(['logout'])).toMatchObject({ code: 0, out: `Logged out of ${world.url}.\n` });
    expect(await shell.onTerminal(['whoami'])).toMatchObject({ code: 4 });
  });
});
