import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { takeBackup } from '../../../support/node/backup-fixture';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { replace, ValueChanges } from '../../../support/changes/value-changes';
import { adminEmail, adminPassword, aWorld, type World } from '../../../support/node/world';
import { editRequest } from '../../../support/changes/change-requests';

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
    cpSync(join(shell.folder, 'configs'), join(shell.folder, 'unedited'), { recursive: true });
    await run('pull', 'unedited');
    expect(shell.read('unedited/.cg/replaced/orders.json')).toContain('20');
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

describe('after cg apply opens a change request', () => {
  const open = async (...flags: readonly string[]): Promise<string> => {
    const result = JSON.parse(await cg('apply', 'configs', '-o', 'json', ...flags)) as {
      id: string;
      requestId?: string;
    };
    return result.requestId ?? result.id;
  };
  const preview = (): Promise<string> => cg('apply', 'configs', '--dry-run');
  const git = (...args: readonly string[]) => execFileSync('git', args, { cwd: shell.folder, stdio: 'pipe' });
  const commit = () =>
    git('-c', 'user.name=Ada', '-c', 'user.email=ada@example.com', 'commit', '--allow-empty', '--message', 'Start');
  const revert = '~ orders\n    /pool 99 → 10\n';

  async function protect(): Promise<(...args: readonly string[]) => Promise<void>> {
    await cg('protect', orders.project.name);
    const { accessToken } = await world.aMember(orders.project, 'admin');
    return async (...args) =>
      expect(await shell.with({ CG_TOKEN: accessToken }, '', ...args)).toMatchObject({ code: 0 });
  }

  beforeEach(async () => {
    await pullNewProject(world);
    write({ pool: 99 });
  });

  it('does not revert it from another git branch', async () => {
    git('init', '--initial-branch', 'pool');
    commit();
    await orders.waitForState(await open('--publish-on-approval'), 'published');
    git('switch', '--create', 'host');
    write({ host: 'b' });
    await open('--publish-on-approval');
    expect(await orders.content()).toEqual({ pool: 99, host: 'b' });
  });

  it('requests a revert and a second edit once it is approved', async () => {
    const review = await protect();
    for (const pool of [99, 10, 20]) {
      write({ pool });
      await review('approve', await open('--publish-on-approval'), '--yes');
      expect(await orders.content()).toEqual({ ...initial, pool });
    }
  });

  it.each([
    ['immediately', ['--publish-on-approval']],
    ['by a rollout', ['--stages', '100%/1s', '--unstaged']],
  ])('shows, keeps and applies a revert if it is published %s', async (_description, flags) => {
    await orders.waitForState(await open(...flags), 'published');
    write();
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 1, out: revert });
    await cg('pull', 'configs');
    expect(await cg('apply', 'configs')).toBe(revert);
  });

  it('sends the edit again while it is pending, rejected or withdrawn', async () => {
    const review = await protect();
    const id = await open('--request');
    const edit = '~ orders\n    /pool 10 → 99\n';
    expect(await preview()).toBe(edit);
    await review('reject', id, '--note', 'Too many');
    expect(await preview()).toBe(edit);
    await cg('withdraw', id);
    await cg('pull', 'configs');
    expect(await preview()).toBe(edit);
  });

  it('keeps an undo on the server', async () => {
    await open('--publish-on-approval');
    await cg('rollback', 'orders');
    expect(await preview()).toBe('');
    await cg('pull', 'configs');
    expect(read()).toEqual(initial);
  });

  it('keeps the changes of others that were published with it', async () => {
    await cg('set', 'orders#/host', 'b');
    await open('--publish-on-approval');
    write();
    expect(await cg('apply', 'configs')).toBe(revert);
    expect(read()).toEqual({ pool: 10, host: 'b' });
  });

  it('takes a pull before the publication into account', async () => {
    const review = await protect();
    const id = await open('--publish-on-approval');
    await cg('set', 'orders#/host', 'b', '--emergency', 'Failover');
    await cg('pull', 'configs');
    await review('approve', id, '--yes');
    write();
    expect(await preview()).toBe('~ orders\n    /pool 99 → 10\n    /host "b" → "a"\n');
  });

  it('does not revert it because pull --force has discarded the edit', async () => {
    const review = await protect();
    const id = await open('--publish-on-approval');
    shell.write(file, '{');
    await cg('pull', 'configs', '--force');
    await review('approve', id, '--yes');
    expect(await preview()).toBe('');
  });

  it('treats an edit of the change request as a change on the server', async () => {
    const review = await protect();
    const id = await open('--request');
    const edited = { title: 'Fewer', items: [orders.item(replace('/pool', 50))], publishOnApproval: true };
    await editRequest(world, world.admin, id, edited);
    await review('approve', id, '--yes');
    write();
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 1, err: like(/10 in the file, but 50 on the/) });
    write({ pool: 99 });
    expect(await preview()).toBe('');
    await cg('pull', 'configs');
    expect(read()).toEqual({ ...initial, pool: 50 });
  });

  it('follows it when another editor reopens it', async () => {
    const review = await protect();
    const author = await world.aMember(orders.project, 'editor');
    const { out } = await shell.with(
      { CG_TOKEN: author.accessToken },
      '',
      'apply',
      'configs',
      '--publish-on-approval',
      '-o',
      'json',
    );
    const { id } = JSON.parse(out) as { id: string };
    await world.asAdmin('delete', `/v1/projects/${orders.project.id}/roles/${author.userId}`).expect(204);
    const copy = JSON.parse(await cg('requests', 'reopen', id, '-o', 'json')) as { id: string };
    await review('approve', copy.id, '--yes');
    write();
    expect(await preview()).toBe(revert);
  });

  it.each([
    ['with', true],
    ['without', false],
  ])('keeps the expiry of a temporary change, %s a cg apply before it', async (_description, appliesBefore) => {
    const id = await open('--until', '+1h');
    if (appliesBefore) await cg('apply', 'configs');
    await orders.expire(id).expect(200);
    write({ pool: 99, host: 'b' });
    expect(await cg('apply', 'configs')).toBe('~ orders\n    /host "a" → "b"\n');
    expect(read()).toEqual({ pool: 10, host: 'b' });
  });

  it('keeps the expiry of a temporary change that was published with the changes of others', async () => {
    await cg('set', 'orders#/host', 'b');
    await orders.expire(await open('--until', '+1h')).expect(200);
    expect(await preview()).toBe('');
    await cg('pull', 'configs');
    expect(read()).toEqual({ pool: 10, host: 'b' });
  });

  it('warns about a temporary change only if git can take it elsewhere', async () => {
    const applyTemporarily = async () => (await shell.cg('apply', 'configs', '--until', '+1h')).err;
    expect(await applyTemporarily()).not.toContain('Warning');
    git('init');
    commit();
    write({ pool: 99, host: 'b' });
    expect(await applyTemporarily()).toContain('Warning: Do not commit');
  });

  it('creates a config again that it deleted, and edits or deletes one that it created', async () => {
    removeFile();
    await open('--publish-on-approval', '--prune');
    write({ pool: 99 });
    await open('--publish-on-approval');
    write();
    expect(await preview()).toBe(revert);
    removeFile();
    expect(await cg('apply', 'configs', '--prune')).toMatch(/^- orders/);
  });
});
