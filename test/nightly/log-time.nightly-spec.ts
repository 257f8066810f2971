import { join } from 'node:path';
import { dayMs } from '@config-guardian/values';
import { CommandLine, like } from '../support/cli/command-line';
import { readGuide } from '../support/docs/guide-reader';
import { NodeProcess } from '../support/node/node-process';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../support/node/remote-world';
import { aWorld, type World } from '../support/node/world';
import { createNodeDatabase } from '../support/postgres/postgres';

const shell = new CommandLine({ CG_PROJECT: 'shop' });
const cleanups: (() => unknown)[] = [() => shell.remove()];
afterAll(async () => {
  for (const cleanUp of cleanups.toReversed()) await cleanUp();
});

/** Logs in each time, because a restore or a jump of the clock ends sessions. */
async function run({ url }: { readonly url: string }, script: string) {
  const { accessToken } = await logIn(url, adminEmail, adminPassword);
  return await shell.bash(`set -e\n${script}`, { CG_URL: url, CG_TOKEN: accessToken });
}

async function anEmptyNode(): Promise<World> {
  const world = await aWorld();
  cleanups.push(() => world.close());
  return world;
}

/** Saves `before.gz`, writes under a clock that is two years fast, and saves `after.gz`. */
async function writeUnderFastClock() {
  const database = await createNodeDatabase();
  cleanups.push(() => database.drop());
  const startNode = async (aheadMs: number) => {
    const variables = { DATABASE_URL: database.url, ADMIN_PASSWORD: adminPassword, CLOCK_AHEAD_MS: String(aheadMs) };
    const entryPoint = join(__dirname, '..', 'support', 'preloads', 'clock-ahead.cjs');
    const node = await NodeProcess.on(join(shell.folder, 'data'), variables, entryPoint);
    cleanups.push(() => node.kill());
    await node.start();
    return node;
  };
  const correct = await startNode(0);
  const world = new RemoteWorld(correct.url, await logIn(correct.url, adminEmail, adminPassword));
  const project = await world.aProject('shop');
  await world.aConfig(project, await world.aSchema(true), 'port', 1);
  expect(await run(correct, 'cg token create ci > token; cg api /v1/cluster/backup > before.gz')).toMatchObject({
    code: 0,
  });
  await correct.kill();
  const fast = await startNode(730 * dayMs);
  expect(await run(fast, 'cg set port 2; cg api /v1/cluster/backup > after.gz')).toMatchObject({ code: 0 });
  await fast.kill();
  return project;
}

it('names the lead of log time after a wrong clock, and discards it as the runbook describes', async () => {
  const { id, apiKey } = await writeUnderFastClock();
  const lead = like(/730 days ahead.*runbook/);
  const ahead = await anEmptyNode();
  expect(await run(ahead, 'cg api /v1/cluster/restore --input after.gz')).toMatchObject({ code: 0, out: lead });
  expect(await run(ahead, 'cg cluster status')).toMatchObject({ code: 1, out: lead });
  for (const command of ['cg set port 3 --until +1h', 'cg set port 3 --at +1h', 'CG_TOKEN=$(cat token) cg get port'])
    expect(await run(ahead, command)).toMatchObject({ err: lead });

  const section = readGuide('docs/runbook.md')
    .split(/^#+ /m)
    .find((text) => text.startsWith('Discard a large lead'));
  const [exportStep = '', importStep = ''] = section?.replaceAll('PROJECT_ID', id).match(/(?<=```sh\n)[^`]+/g) ?? [];
  expect(await run(ahead, exportStep)).toMatchObject({ code: 0 });
  const restored = await anEmptyNode();
  expect(await run(restored, 'cg api /v1/cluster/restore --input before.gz')).toMatchObject({ code: 0 });
  await restored.waitUntilReady();
  expect(await run(restored, importStep)).toMatchObject({ code: 0 });
  expect((await restored.http('get', `/v1/read/${apiKey}/port`)).body).toMatchObject({ content: 2 });
  expect(await run(restored, 'cg set port 3 --until +1h; cg audit verify')).toMatchObject({ code: 0 });
});
