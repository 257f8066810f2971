import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { takeBackup } from '../../support/backup-fixture';
import { CommandLine, like } from '../../support/command-line';
import { sharedWorld } from '../../support/shared-node';
import { ValueChanges } from '../../support/value-changes';
import type { World } from '../../support/world';
import { adminEmail, adminPassword, aWorld } from '../../support/world';

let world: World;
let orders: ValueChanges;
let shell: CommandLine;

const initial = { pool: 10, host: 'a' };
const file = 'configs/orders.json';
const write = (changes: object = {}): void => shell.write(file, JSON.stringify({ ...initial, ...changes }));
const read = (): unknown => JSON.parse(shell.read(file));
const removeFile = (): void => rmSync(join(shell.folder, file));

/** Runs a command that must succeed, and returns its standard output. */
async function cg(...args: readonly string[]): Promise<string> {
  const { code, out, err } = await shell.cg(...args);
  expect({ code, err }).toEqual({ code: 0, err });
  return out;
}

async function pullNewProject(node: World): Promise<void> {
  orders = new ValueChanges(node, await node.aProject(), 'orders');
  await orders.create(initial, (await node.aSchema({})).id);
  shell = CommandLine.in(node, orders.project);
  await cg('pull', 'configs');
}

beforeAll(async () => void (world = await sharedWorld()));
afterEach(() => shell.remove());

describe('after a restore from a backup reuses version numbers', () => {
  const nodes: World[] = [];
  afterAll(async () => {
    for (const node of nodes) await node.close();
  });

  it("does not mistake a colleague's version for the pulled one", async () => {
    nodes.push(await aWorld(), await aWorld());
    const [lost, restored] = nodes as [World, World];
    await pullNewProject(lost);
    const { bytes } = await takeBackup(lost);
    await cg('set', 'orders#/pool', '20');
    await cg('pull', 'configs');
    await restored.asAdmin('post', '/v1/cluster/restore').type('application/gzip').send(bytes).expect(200);
    const { accessToken } = await restored.logIn(adminEmail, adminPassword);
    const run = (...args: readonly string[]) =>
      shell.with({ CG_URL: restored.url, CG_TOKEN: accessToken }, '', ...args);
    const conflict = { code: 1, err: like(/no longer has version 2 of orders.*backup/) };

    await run('set', 'orders#/host', 'b');
    expect(await run('apply', 'configs')).toMatchObject({ code: 0, err: like(/^Skipped orders/) });
    removeFile();
    expect(await run('apply', 'configs', '--prune')).toMatchObject(conflict);
    await run('set', 'orders#/tls', 'true');
    write({ pool: 30 });
    expect(await run('apply', 'configs')).toMatchObject(conflict);
    expect(await run('pull', 'configs')).toMatchObject(conflict);
    await run('pull', 'configs', '--force');
    expect(read()).toEqual({ pool: 10, host: 'b', tls: true });
  });
});

describe('a file that returns after cg apply --prune', () => {
  beforeEach(async () => {
    await pullNewProject(world);
    removeFile();
    await cg('apply', 'configs', '--prune');
  });

  it('creates its config again, also after a pull', async () => {
    await cg('pull', 'configs');
    write();
    await cg('pull', 'configs');
    await cg('apply', 'configs');
    expect(await orders.content()).toEqual(initial);
  });

  it('is a conflict if someone else has deleted the config since', async () => {
    await cg('restore', 'orders');
    await cg('delete', 'orders', '--yes');
    write();
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 1, err: like(/was deleted on the server/) });
  });
});
