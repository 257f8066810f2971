import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, type CommandOutput, like } from '../../support/cli/command-line';
import { RolloutHolder } from '../../support/safety/rollout-holder';
import type { Session, TestProject, World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let owner: TestProject;
let consumer: TestProject;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  [owner, consumer] = await Promise.all([world.aProject(), world.aProject()]);
  shell = CommandLine.in(world, consumer);
});
afterEach(() => shell.remove());

const inOwner = (...args: readonly string[]): Promise<CommandOutput> => shell.cg(...args, '-p', owner.name);
const as = ({ accessToken }: Session, ...args: readonly string[]): Promise<CommandOutput> =>
  shell.with({ CG_TOKEN: accessToken }, '', ...args);
/** Returns the arguments of the first command that the output tells an admin to run. */
const suggestedIn = ({ err }: CommandOutput): string[] => /runs: cg (.*)/.exec(err)?.[1]?.split(' ') ?? [];

it('two admins link a config with the commands that cg prints, and unsharing advises a rotation', async () => {
  await shell.with({}, 'hunter2', 'secret', 'set', 'login', '-p', owner.name);
  await world.aConfig(owner, await world.aSchema({}), 'kafka', { password: { $secret: 'login' } });
  const [ownerAdmin, consumerAdmin] = await Promise.all([owner, consumer].map((each) => world.aMember(each, 'admin')));
  const asked = await as(consumerAdmin!, 'link', 'add', 'kafka', owner.name);
  expect(asked).toMatchObject({ code: 1, err: like(/Incomplete: kafka is not linked in 1 consumer/) });
  expect(await as(ownerAdmin!, ...suggestedIn(asked))).toMatchObject({ code: 0, out: like(/ shared\n$/) });
  const shared = await as(ownerAdmin!, 'share', 'add', 'kafka', consumer.id, '-p', owner.name);
  expect(shared).toMatchObject({ code: 1, err: like(/cg link add/) });
  for (const args of [['link', 'add', 'kafka', owner.name], suggestedIn(shared)])
    expect(await as(consumerAdmin!, ...args)).toMatchObject({ code: 0, out: like(/ linked\n$/) });

  expect((await shell.cg('list')).out).toMatch(new RegExp(`OWNER\nkafka .* ${owner.name}\n$`));
  expect((await shell.cg('history', 'kafka')).out).toContain(`${owner.name} 1`);
  expect(await shell.cg('get', 'kafka', '--raw')).toEqual({
    code: 0,
    out: '{"password":{"$secret":"login"}}\n',
    err: '',
  });
  const replaced = await shell.cg('set', 'kafka#/password', 'typed');
  expect(replaced).toMatchObject({ code: 2, err: like(new RegExp(owner.name)) });
  const run = ['run', 'kafka', '--', 'sh', '-c', 'echo "$password"'];
  expect(await shell.cg(...run)).toMatchObject({ code: 2, out: '', err: like(/^kafka#\/password is a secret/) });
  expect(await shell.with({ password: 'mine' }, '', ...run)).toEqual({ code: 0, out: 'mine\n', err: '' });

  const remove = (name: string) => as(ownerAdmin!, 'share', 'remove', 'kafka', name, '-p', owner.name);
  expect(await remove('misspelled')).toMatchObject({ code: 2, err: like(/Nothing was changed/) });
  const instance = await RolloutHolder.connect(world.url, consumer.apiKey, { instance: 'shop-1' });
  expect(await remove(consumer.name)).toMatchObject({
    code: 2,
    err: like(/delivered to 1 running instance[^]*Add --yes/),
  });
  const removed = await inOwner('share', 'remove', 'kafka', consumer.name, '--yes');
  await instance.crash();
  expect(removed).toMatchObject({ code: 0, err: like(/Rotate it: cg secret set login/) });
  expect(await shell.cg('link', 'list', '-o', 'json')).toMatchObject({ code: 0, out: '[]\n' });
});

it('refuses to share a protected config with an unprotected consumer, unless that is accepted', async () => {
  await world.aConfig(owner, await world.aSchema(), 'kafka');
  await world.asAdmin('put', `/v1/projects/${owner.id}/protection`).send({ approvals: 1 }).expect(200);
  const share = ['share', 'add', 'kafka', consumer.name, '-p', owner.name];
  const err = like(new RegExp(`Warning: ${consumer.name} is not protected, although ${owner.name} is`));
  expect(await shell.cg(...share, '--yes')).toMatchObject({ code: 2, out: '', err });
  expect(await shell.cg(...share, '--accept', 'consumer-unprotected')).toMatchObject({
    code: 0,
    out: like(/ linked\n$/),
    err,
  });
});

it("warns that keeping a copy makes the owner's temporary value permanent", async () => {
  await world.aConfig(owner, await world.aSchema({}), 'kafka', { broker: 'main' });
  const linkAndKeep = async (): Promise<CommandOutput> => {
    await shell.cg('link', 'add', 'kafka', owner.name);
    return shell.cg('link', 'remove', 'kafka', '--keep');
  };
  expect(await linkAndKeep()).toMatchObject({
    code: 0,
    err: like(/^.* now has its own kafka.*schema is now any-json.\n$/),
  });
  await shell.cg('delete', 'kafka', '--yes');
  await inOwner('set', 'kafka#/broker', 'standby', '--until', '+1h');
  expect(await linkAndKeep()).toMatchObject({ code: 0, err: like(/Warning: .* temporary value .* now permanent/) });
});

it('pairs environments after a confirmation, and reports those without a source', async () => {
  await world.aConfig(owner, await world.aSchema(), 'kafka');
  await inOwner('env', 'create', 'live');
  for (const name of ['live', 'test']) await shell.cg('env', 'create', name);
  const share = ['share', 'add', 'kafka', consumer.name];
  expect((await inOwner(...share, '--yes')).err).toContain(`${owner.name}/live: The project has no config`);
  await inOwner('promote', 'live');
  expect(await inOwner(...share)).toMatchObject({ code: 2, err: like(/\/live → .*\/live\nAdd --yes/) });
  const result = await inOwner(...share, '--yes', '-o', 'json');
  expect(result).toMatchObject({ code: 1, err: like(/\/test: You can see no source/) });
  expect(JSON.parse(result.out)).toMatchObject([{ consumer: { environment: 'live' }, state: 'linked' }]);
  expect(await shell.cg('promote', 'live', 'kafka')).toMatchObject({
    code: 2,
    err: like(/--accept promotion-incomplete/),
  });
  const promoted = await shell.cg('promote', 'test', '--from', 'live', '--request');
  expect(promoted.err).toMatch(/a link is not promoted[^]*Nothing was promoted/);
  expect(await shell.cg('link', 'remove', 'kafka')).toMatchObject({ code: 2, err: like(/Add --yes/) });
  expect(await shell.cg('link', 'remove', 'kafka', '--yes')).toMatchObject({ code: 0 });
  expect((await inOwner('share', 'list')).out).toMatch(/\/live +shared\n$/);
});

it('a directory keeps working after one of its configs is linked, and fails on an edit that it cannot apply', async () => {
  const schema = await world.aSchema();
  await world.aConfig(owner, schema, 'kafka');
  for (const key of ['kafka', 'web']) await world.aConfig(consumer, schema, key);
  await shell.cg('pull', 'configs');
  await shell.cg('link', 'add', 'kafka', owner.name);
  await inOwner('set', 'kafka#/port', '9092');
  for (const command of ['diff', 'apply'])
    expect(await shell.cg(command, 'configs')).toMatchObject({ code: 0, err: like(/kafka.json has no effect/) });
  const replaced = await shell.cg('replace', '9092', '9093', '--yes');
  expect(replaced).toMatchObject({ code: 1, err: like(/Skipped 1 link to kafka in /) });

  const leftOver = shell.read('configs/kafka.json');
  for (const key of ['kafka', 'web']) shell.write(`configs/${key}.json`, '{"port": 1}');
  expect(await shell.cg('diff', 'configs')).toMatchObject({ code: 1, out: like(/! kafka {2}\(linked to /) });
  expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 2, err: like(/Nothing was changed/) });
  const applied = await shell.cg('apply', 'configs', '--accept', 'file-skipped');
  expect(applied).toMatchObject({ code: 0, out: like(/^~ web\n/), err: like(/Skipped kafka/) });
  expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 1, err: like(/its file differs/) });

  shell.write('configs/kafka.json', leftOver);
  expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0, err: like(/Removed configs\/kafka.json/) });
  expect(readdirSync(join(shell.folder, 'configs'))).not.toContain('kafka.json');
});

it('--prune keeps a copy whose file was removed, and a later config with its key', async () => {
  const schema = await world.aSchema();
  for (const project of [owner, consumer]) await world.aConfig(project, schema, 'kafka');
  await shell.cg('pull', 'configs');
  await shell.cg('link', 'add', 'kafka', owner.name);
  rmSync(join(shell.folder, 'configs/kafka.json'));
  expect(await shell.cg('apply', 'configs', '--prune')).toMatchObject({ code: 0, err: like(/cg link remove kafka/) });
  await shell.cg('link', 'remove', 'kafka', '--yes');
  await shell.cg('restore', 'kafka');
  expect(await shell.cg('apply', 'configs', '--prune')).toMatchObject({ code: 0, err: like(/Nothing to change/) });
});
