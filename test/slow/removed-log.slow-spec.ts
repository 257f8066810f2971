import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { NodeProcess } from '../support/node-process';
import { createNodeDatabase } from '../support/postgres';
import { temporaryDirectory } from '../support/postgres-directory';
import { startAndFail } from '../support/failed-start';

const directory = temporaryDirectory();
let node: NodeProcess | undefined;
afterAll(async () => {
  await node?.kill();
  directory.remove();
});

it('a node exits when its log is moved, explains it at the next start, and serves again once the log is back', async () => {
  const dataDir = join(directory.path, 'data');
  const [log, elsewhere] = [join(dataDir, 'log'), join(directory.path, 'elsewhere')];
  const variables = { DATABASE_URL: (await createNodeDatabase()).url };
  node = await NodeProcess.on(dataDir, variables);
  await node.start();
  const ended = node.ended();
  renameSync(log, elsewhere);
  expect(await ended).toEqual({ code: 1, signal: null });
  expect(node.errors).toContain(`${log} was removed while the node was running`);

  const { code, stderr } = await startAndFail(dataDir, variables);
  expect(code).toBe(1);
  expect(stderr).toContain('If DATA_DIR/log was missing, a new one has been created: replace it with the old one');

  rmSync(log, { recursive: true });
  renameSync(elsewhere, log);
  await node.start();
});
