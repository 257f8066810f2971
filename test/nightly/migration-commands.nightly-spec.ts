import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { NodeProcess } from '../support/node/node-process';
import type { CommandExit } from '../support/node/operator-command';
import { createTestDatabase, type TestDatabase } from '../support/postgres/postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';

describe('the migration commands, in an install without dev dependencies', () => {
  const directory = temporaryDirectory();
  const installed = join(directory.path, 'installed');
  const dataDir = join(directory.path, 'data');
  let database: TestDatabase;
  let node: NodeProcess | undefined;

  beforeAll(async () => {
    mkdirSync(join(installed, 'node_modules'), { recursive: true });
    copyFileSync('package.json', join(installed, 'package.json'));
    symlinkSync(join(process.cwd(), 'dist'), join(installed, 'dist'));
    database = await createTestDatabase();
  });
  afterAll(async () => {
    await node?.kill();
    await database.drop();
    directory.remove();
  });

  /** Removes this checkout's node_modules directories, which npm prepends to PATH for the tests. */
  const PATH = (process.env['PATH'] ?? '')
    .split(':')
    .filter((entry) => !entry.includes('node_modules'))
    .join(':');
  const run = (command: string, variables: object): Promise<CommandExit> =>
    new Promise((resolve) => {
      const env = { PATH, HOME: process.env['HOME'], ...variables };
      execFile('npm', ['run', '--silent', command], { cwd: installed, env }, (error, output, errors) =>
        resolve({ code: error ? Number(error.code) : 0, output: output + errors }),
      );
    });

  it('run and revert migrations in the database at DATABASE_URL', async () => {
    const target = { DATABASE_URL: database.url };
    const ran = { code: 0, output: expect.stringMatching(/^Ran CreateTables1795300000000, .*\.\n$/) };
    expect(await run('migration:run', target)).toEqual(ran);
    const { code, output } = await run('migration:revert', target);
    expect({ code, output }).toEqual({ code: 0, output: expect.stringMatching(/^Reverted \w+\d{13}\.\n$/) });
    expect(await run('migration:run', target)).toEqual({ code: 0, output: output.replace('Reverted', 'Ran') });
  });

  it("find a node's embedded database, and leave it alone while the node is running", async () => {
    const target = { DATA_DIR: dataDir };
    expect(await run('migration:revert', target)).toEqual({
      code: 2,
      output: expect.stringContaining('There is no database'),
    });
    node = await NodeProcess.on(dataDir, { ADMIN_PASSWORD: 'a password of the tests' });
    await node.start();
    expect(await run('migration:revert', target)).toEqual({ code: 1, output: expect.stringMatching(/node/) });
    await node.stop();
    // As upgrade.md describes for the package: run from the parent of `data`, where the npm script is not available.
    const command = join(installed, 'dist', 'apps', 'server', 'src', 'migration-command.js');
    const { stdout } = await promisify(execFile)(process.execPath, [command, 'run'], { cwd: directory.path, env: {} });
    expect(stdout).toBe('No pending migrations.\n');
  });
});
