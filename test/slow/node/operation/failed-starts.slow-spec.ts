import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { dirname, join } from 'node:path';
import { temporaryDirectory } from '../../../support/postgres/postgres-directory';
import { startAndFail } from '../../../support/node/failed-start';

const directory = temporaryDirectory();
const path = (name: string): string => join(directory.path, name);
const portHolder: Server = createServer();
afterAll(() => directory.remove());

describe('creating a node', () => {
  const createFile = (name: string, text: string): string => {
    const file = path(name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  };

  it('fails in a directory with unrelated logs or an interrupted restore', async () => {
    const log = dirname(createFile('var/log/syslog', 'x'));
    const marker = createFile('half/restoring', '/backups/today.gz\n');
    const foreign = startAndFail(dirname(log), {});
    const interrupted = startAndFail(dirname(marker), {});
    expect(await foreign).toMatchObject({ code: 2, stderr: expect.stringContaining(`${log} contains syslog`) });
    expect(await interrupted).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(
        'Run it again with the same variables: config-guardian restore /backups/today.gz\n',
      ),
    });
    expect([...readdirSync(dirname(log)), ...readdirSync(dirname(marker))]).toEqual(['log', 'restoring']);
  });
});

it('a node warns that it ignores arguments', async () => {
  const { stderr } = await startAndFail(path('arguments'), { PORT: 'none' }, ['--port', '9000']);
  expect(stderr).toMatch(/^A node takes no arguments; ignoring --port 9000\. .* PORT=9000 npm start\.\n/);
});

describe('a port that is in use', () => {
  afterAll(() => portHolder.close());

  it('is reported before the database is started', async () => {
    await new Promise<void>((resolve) => portHolder.listen(0, '127.0.0.1', resolve));
    const { port } = portHolder.address() as AddressInfo;
    const dataDir = path('no-port');
    const { code, stderr } = await startAndFail(dataDir, { PORT: String(port) });
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: `PORT: got "${port}"; expected a free port on 127.0.0.1 (try PORT=9000)\n`,
    });
  });
});
