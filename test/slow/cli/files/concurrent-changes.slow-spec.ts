import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, type CommandOutput, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type Session, type TestProject, unique, type World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
/** A colleague who changes the same project without using the repository. */
let bob: Session;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  bob = await world.aMember(project, 'admin');
  const schema = await world.aSchema(undefined, unique('service'));
  for (const key of ['web', 'mail', 'old']) await world.aConfig(project, schema, key, { port: 1, host: 'a' });
  shell = CommandLine.in(world, project);
  expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
  await shell.git('init', '--quiet');
});
afterEach(() => shell.remove());

/** Returns the port of each config on the server. */
async function readPorts(): Promise<Readonly<Record<string, number>>> {
  const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs?include=content`).expect(200);
  const items = body.items as readonly { key: string; content: { port: number } }[];
  return Object.fromEntries(items.map(({ key, content }) => [key, content.port]));
}

async function bobSets(key: string, change: object): Promise<void> {
  const path = `/v1/projects/${project.id}/configs/${key}`;
  const { body } = await world.as(bob, 'get', path).expect(200);
  const content = { ...body.content, ...change };
  await world.as(bob, 'put', path).send({ content, expectedVersion: body.version }).expect(200);
}

const write = (key: string, port: number, host = 'a'): void =>
  shell.write(`configs/${key}.json`, JSON.stringify({ port, host }));

async function commit(): Promise<string> {
  await shell.git('add', '--all');
  await shell.git('commit', '--quiet', '-m', 'configs');
  return shell.git('rev-parse', 'HEAD');
}

/** Runs a CI job, which checks out a commit and has no record of earlier pulls. */
async function runJob(head: string, base: string): Promise<CommandOutput> {
  await shell.git('checkout', '--quiet', head);
  rmSync(join(shell.folder, 'configs', '.cg'), { recursive: true, force: true });
  return shell.cg('apply', 'configs', '--prune', '--base', base);
}

describe('cg apply in CI', () => {
  it("never reverts later changes when an old commit's job runs, whatever its base", async () => {
    const first = await commit();
    write('web', 2);
    const second = await commit();
    write('web', 3);
    shell.write('configs/new.json', '{"port": 5}');
    shell.write('configs/.schemas.yaml', `${shell.read('configs/.schemas.yaml')}new: ${await schemaOf('web')}\n`);
    const third = await commit();
    expect(await runJob(second, first)).toMatchObject({ code: 0 });
    expect(await runJob(third, second)).toMatchObject({ code: 0 });
    const expected = { web: 3, mail: 1, old: 1, new: 5 };
    expect(await readPorts()).toEqual(expected);
    const olderCommitError = {
      code: 2,
      out: '',
      err: like(/^Nothing was changed. The checked-out commit .* older than the base/),
    };
    expect(await runJob(second, third)).toMatchObject(olderCommitError);
    // Bob restores the base's value, so only the history shows that a newer commit was already applied.
    await bobSets('web', { port: 1 });
    const alreadyAppliedError = {
      code: 1,
      out: '',
      err: like(/^Nothing was changed. web was already applied from commit/),
    };
    expect(await runJob(second, first)).toMatchObject(alreadyAppliedError);
    expect(await readPorts()).toEqual({ ...expected, web: 1 });
  });

  it('keeps server-side undos and deletions when the last job is rerun', async () => {
    const first = await commit();
    write('web', 2);
    rmSync(join(shell.folder, 'configs', 'old.json'));
    shell.write('configs/new.json', '{"port": 5}');
    const schema = await schemaOf('web');
    shell.write('configs/.schemas.yaml', `${shell.read('configs/.schemas.yaml')}new: ${schema}\n`);
    const second = await commit();
    expect(await runJob(second, first)).toMatchObject({ code: 0, err: like(/^Changed 3 configs/) });
    // Bob reverts all three changes on the server.
    await bobSets('web', { port: 1 });
    await world.as(bob, 'delete', `/v1/projects/${project.id}/configs/new?expectedVersion=1`).expect(204);
    const { body } = await world.asAdmin('get', `/v1/schemas?q=${schema}`).expect(200);
    const old = { key: 'old', schemaId: body.items[0].id, content: { port: 1, host: 'a' } };
    await world.as(bob, 'post', `/v1/projects/${project.id}/configs`).send(old).expect(201);
    const skipWarnings = like(
      /Skipped new: it was only deleted on the server.*\nSkipped web: it was only changed on the server/,
    );
    expect(await runJob(second, first)).toMatchObject({ code: 0, out: '', err: skipWarnings });
    expect(await readPorts()).toEqual({ web: 1, mail: 1, old: 1 });
    // The next merge applies only its own change.
    write('mail', 4);
    expect(await runJob(await commit(), first)).toMatchObject({ code: 0, err: like(/Changed 1 config/) });
    expect(await readPorts()).toEqual({ web: 1, mail: 4, old: 1 });
  });

  it('rejects a base that is not an ancestor, as after a squash or force-push', async () => {
    const first = await commit();
    await shell.git('checkout', '--quiet', '-b', 'feature');
    write('web', 2);
    const feature = await commit();
    expect(await runJob(feature, first)).toMatchObject({ code: 0 });
    await bobSets('mail', { port: 7 });
    await shell.git('checkout', '--quiet', '-b', 'squashed', first);
    write('web', 3);
    const squashed = await commit();
    const notAncestorError = { code: 2, out: '', err: like(/not an ancestor.*--base "\$\(git merge-base /) };
    expect(await runJob(squashed, feature)).toMatchObject(notAncestorError);
    // Both sides changed the port of web.
    const err = like(/web#\/port is 3 in the file, but 2 on the server/);
    expect(await runJob(squashed, first)).toMatchObject({ code: 1, out: '', err });
    expect(await readPorts()).toEqual({ web: 2, mail: 7, old: 1 });
  });

  it('rejects a shallow clone that lacks the history, and accepts one that includes the base', async () => {
    const first = await commit();
    write('web', 2);
    const second = await commit();
    write('mail', 2);
    await commit();
    const clone = async (depth: number): Promise<string> => {
      await shell.git('clone', '--quiet', `--depth=${depth}`, `file://${shell.folder}`, `clone-${depth}`);
      return `clone-${depth}/configs`;
    };
    const shallowError = { code: 2, out: '', err: like(/fetch-depth: 0/) };
    expect(await shell.cg('apply', await clone(1), '--prune', '--base', second)).toMatchObject(shallowError);
    // Both commits are present, but the one between them is not.
    await shell.git('-C', 'clone-1', 'fetch', '--quiet', '--depth=1', 'origin', first);
    expect(await shell.cg('apply', 'clone-1/configs', '--prune', '--base', first)).toMatchObject(shallowError);
    const applied = await shell.cg('apply', await clone(2), '--prune', '--base', 'HEAD^1');
    expect(applied).toMatchObject({ code: 0, out: like(/^~ mail/) });
    expect(await readPorts()).toEqual({ web: 1, mail: 2, old: 1 });
  });

  it('applies each change once or reports a conflict, with two concurrent jobs and a direct change', async () => {
    const first = await commit();
    write('web', 2);
    await commit();
    write('mail', 3);
    const third = await commit();
    await shell.git('checkout', '--quiet', third);
    const run = () => shell.cg('apply', 'configs', '--prune', '--base', first);
    const results = await Promise.all([run(), run(), bobSets('old', { port: 9 })]);
    const codes = results.slice(0, 2).map((end) => (end as CommandOutput).code);
    expect(codes).toContain(0);
    expect(codes.every((code) => code < 2)).toBe(true);
    expect(await run()).toMatchObject({ code: 0, out: '' });
    expect(await readPorts()).toEqual({ web: 2, mail: 3, old: 9 });
  });

  it('follows a renamed directory, and prunes nothing from an emptied one', async () => {
    const first = await commit();
    await shell.git('mv', 'configs', 'settings');
    shell.write('settings/web.json', '{"port": 2, "host": "a"}');
    await commit();
    await bobSets('mail', { port: 7 });
    const renamed = await shell.cg('apply', 'settings', '--prune', '--base', first);
    expect(renamed).toMatchObject({ code: 0, out: '~ web\n    /port 1 → 2\n' });
    // The workflow still uses the old directory.
    mkdirSync(join(shell.folder, 'configs'));
    renameSync(join(shell.folder, 'settings/.schemas.yaml'), join(shell.folder, 'configs/.schemas.yaml'));
    await commit();
    const emptied = await shell.cg('apply', 'configs', '--prune', '--base', first);
    expect(emptied).toMatchObject({ code: 1, out: '', err: like(/configs contains no config files/) });
    expect(await readPorts()).toEqual({ web: 2, mail: 7, old: 1 });
  });
});

describe('--prune deletes nothing if a file may be missing by accident', () => {
  const prune = (...args: readonly string[]) => shell.cg('apply', 'configs', '--prune', ...args);

  it.each([
    ['web.json.txt', 'web.json.txt'],
    ['a file in a subdirectory', 'services/web.json'],
  ])('because it became %s', async (_description, path) => {
    const first = await commit();
    await bobSets('web', { port: 1, host: 'b' });
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
    mkdirSync(join(shell.folder, 'configs', 'services'), { recursive: true });
    renameSync(join(shell.folder, 'configs/web.json'), join(shell.folder, 'configs', path));
    rmSync(join(shell.folder, 'configs/old.json'));
    const rejected = {
      code: 1,
      out: '',
      err: like(new RegExp(`configs/${path} looks like the file for web, but is not read`)),
    };
    expect(await prune()).toMatchObject(rejected);
    await commit();
    await bobSets('web', { port: 1, host: 'a' });
    expect(await prune('--base', first)).toMatchObject(rejected);
    expect(await readPorts()).toEqual({ web: 1, mail: 1, old: 1 });
  });

  it('because git now ignores it', async () => {
    const first = await commit();
    shell.write('.gitignore', 'configs/web.json\n');
    await shell.git('rm', '--quiet', '--cached', 'configs/web.json');
    await commit();
    await shell.git('clone', '--quiet', `file://${shell.folder}`, 'clone');
    const result = await shell.cg('apply', 'clone/configs', '--prune', '--base', first);
    expect(result).toMatchObject({
      code: 1,
      out: '',
      err: like(/web\.json is excluded by git and may exist elsewhere/),
    });
    expect(await readPorts()).toEqual({ web: 1, mail: 1, old: 1 });
  });
});

describe('concurrent changes to one config', () => {
  it('to different fields are merged by apply and pull, including into the file', async () => {
    write('web', 2);
    write('mail', 2);
    await bobSets('web', { host: 'b' });
    await bobSets('mail', { host: 'b' });
    expect(await shell.cg('apply', 'configs', 'web')).toMatchObject({ code: 0, out: '~ web\n    /port 1 → 2\n' });
    expect(JSON.parse(shell.read('configs/web.json'))).toEqual({ port: 2, host: 'b' });
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
    expect(JSON.parse(shell.read('configs/mail.json'))).toEqual({ port: 2, host: 'b' });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '~ mail\n    /port 1 → 2\n' });
    expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 0, out: '' });
  });

  it('to the same field conflict, and the suggested commands resolve it', async () => {
    write('web', 2);
    await bobSets('web', { port: 3, host: 'b' });
    const conflict = await shell.cg('apply', 'configs');
    const keepCommand = "cg set 'web#/port' 2";
    expect(conflict).toMatchObject({ code: 1, out: '' });
    expect(conflict.err).toContain(`web#/port is 2 in the file, but 3 on the server. To keep yours: ${keepCommand}\n`);
    expect(await shell.bash(keepCommand, {})).toMatchObject({ code: 0 });
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
    expect(JSON.parse(shell.read('configs/web.json'))).toEqual({ port: 2, host: 'b' });
  });

  it("do not conflict if the colleague's change arrived through git", async () => {
    await commit();
    // The colleague applies and pushes, and the change arrives here with `git pull`.
    await bobSets('web', { port: 3 });
    write('web', 3);
    await commit();
    write('web', 4);
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, out: '~ web\n    /port 3 → 4\n' });
    // An outdated clone does not recreate a deleted config.
    await world.as(bob, 'delete', `/v1/projects/${project.id}/configs/old?expectedVersion=1`).expect(204);
    await shell.git('clone', '--quiet', `file://${shell.folder}`, 'clone');
    const stale = await shell.cg('apply', 'clone/configs', 'old');
    expect(stale).toMatchObject({ code: 1, out: '', err: like(/old was deleted on the server/) });
  });
});

it('rollback skips a promotion that changed no value', async () => {
  for (const name of ['staging', 'production']) await shell.cg('env', 'create', name);
  const inProduction = ['-p', `${project.name}/production`];
  expect(await shell.cg('promote', 'production')).toMatchObject({ code: 0 });
  await shell.cg('set', 'web#/port', '2', ...inProduction);
  // Change only the schema.
  const other = unique('other');
  await world.aSchema({}, other);
  await shell.cg('set', 'web', '{"port":1,"host":"a"}', '--schema', other);
  expect(await shell.cg('promote', 'production', 'web')).toMatchObject({ code: 0, out: 'update web 3\n' });
  const rolledBack = { code: 0, out: 'Rolled back web to version 1. It is now at version 4.\n  /port 2 → 1\n' };
  expect(await shell.cg('rollback', 'web', ...inProduction)).toMatchObject(rolledBack);
  expect(await shell.cg('rollback', 'mail')).toMatchObject({
    code: 2,
    err: like(/Cannot roll back mail: it has never had a different value/),
  });
});

async function schemaOf(key: string): Promise<string> {
  const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}/revisions`).expect(200);
  return body.items[0].schemaName;
}
