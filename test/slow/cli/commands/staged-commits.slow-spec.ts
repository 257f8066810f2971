import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { type CommandOutput, CommandLine, like, waitForExit } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { longStages, Rollouts } from '../../../support/safety/rollouts';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let schema: TestSchema;
let shell: CommandLine;
let rollouts: Rollouts;

const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
async function published(): Promise<object> {
  const { items } = await get(`/v1/projects/${rollouts.project.id}/configs?include=content`);
  return Object.fromEntries(items.map(({ key, content }: { key: string; content: number }) => [key, content]));
}
/** Waits for the rollout of a command, and fails if the command exits first. */
const runningId = (command: Promise<CommandOutput>): Promise<string> =>
  Promise.race([
    eventually(
      async () => (await get(`/v1/rollouts?only=active&projectId=${rollouts.project.id}`)).items[0]?.requestId,
    ),
    command.then(({ err }) => Promise.reject(new Error(err))),
  ]);
const finish = (id: string) => rollouts.control(id, 'finish').send({ emergency: 'No time.' }).expect(200);

beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({ type: 'integer' });
});
beforeEach(async () => {
  project = await world.aProject();
  for (const key of ['web', 'old']) await world.aConfig(project, schema, key, 1);
  shell = CommandLine.in(world, project);
  rollouts = new Rollouts(world, project);
});
afterEach(async () => {
  shell.remove();
  await rollouts.close();
});

describe('cg apply, for a commit that creates, updates and deletes configs', () => {
  const prune = ['--prune', '--accept', 'deletes-followed-config'];
  const apply = (...flags: string[]) => shell.cg('apply', 'configs', ...prune, '--base', 'applied', ...flags);
  const commit = () => shell.git('add', 'configs').then(() => shell.git('commit', '--quiet', '-m', 'configs'));
  beforeEach(async () => {
    await rollouts.setSafeguards({ stages: longStages }).expect(200);
    await shell.cg('pull', 'configs');
    await shell.git('init', '--quiet');
    await commit();
    await shell.git('tag', 'applied');
    shell.write('configs/.schemas.yaml', `new: ${schema.id}\nold: ${schema.id}\n`);
    for (const key of ['new', 'web']) shell.write(`configs/${key}.json`, '2');
    rmSync(join(shell.folder, 'configs', 'old.json'));
    await commit();
  });

  it('fails like its dry run, and changes nothing, if the rollout cannot start', async () => {
    for (const [flags, message] of [
      [[], /Use --stages/],
      [['--stages', '100%/1s'], /at least as cautious/],
      [['--stages'], /No connected instance/],
      [['--stages', '--ignore', 'refusal'], /must be one of .*refusals/],
      [['--stages', '--detach'], /--detach/],
    ] as const)
      for (const mode of [['--dry-run'], []])
        expect(await apply(...flags, ...mode)).toMatchObject({ code: 2, err: like(message) });
    expect(await apply('--stages', '--unstaged', '--dry-run')).toMatchObject({ code: 0 });
    expect(await published()).toEqual({ web: 1, old: 1 });
  });

  it('is blocked by the rollout of another directory, which only that directory can replace', async () => {
    await rollouts.connect({ instance: 'web-1' });
    await shell.cg('pull', 'other');
    const applyOther = (content: string, flag: string) => {
      shell.write('other/web.json', content);
      return shell.cg('apply', 'other', '--stages', flag);
    };
    await applyOther('3', '--detach');

    for (const mode of [['--dry-run'], []])
      expect(await apply('--stages', ...mode)).toMatchObject({ code: 2, err: like(/cg rollout halt/) });
    expect(await published()).toEqual({ web: 1, old: 1 });
    expect(await applyOther('4', '--dry-run')).toMatchObject({ code: 0, err: expect.not.stringContaining('Wait') });
    expect((await applyOther('1', '--detach')).err).toMatch(/Nothing to change.*is still rolling out/s);
  });

  it('replaces its halted rollout when the same commit is applied with --ignore', async () => {
    await rollouts.connect({ instance: 'web-1' });
    const job = apply('--stages');
    const haltedId = await runningId(job);
    await rollouts.control(haltedId, 'halt').expect(200);
    await job;

    const repeated = apply('--stages', '--ignore', 'refusals', '--strict');
    expect((await finish(await runningId(repeated))).body).toMatchObject({ ignore: ['refusals'] });

    expect(await repeated).toMatchObject({ code: 0 });
    expect(await published()).toEqual({ new: 2, web: 2 });
    expect(await get(`/v1/requests/${haltedId}`)).toMatchObject({ state: 'withdrawn' });
  });

  it('keeps the creations after a halt, does not retry it, and applies a revert of what was published', async () => {
    await rollouts.connect({ instance: 'web-1' });
    const job = apply('--stages', '-o', 'json');
    const id = await runningId(job);
    await rollouts.control(id, 'halt').send({ note: 'Too slow.' }).expect(200);

    expect(await job).toMatchObject({
      code: 1,
      err: like(/Too slow.*Already published: create new\.\nNot published: update web; delete old\.\n$/s),
    });
    expect(JSON.parse((await job).out)).toMatchObject({ state: 'halted' });
    for (const mode of [['--dry-run'], []])
      expect(await apply('--stages', ...mode)).toMatchObject({
        code: 1,
        err: like(/halted.*Too slow.*\n.*cg rollout start/),
      });
    expect(await published()).toEqual({ new: 2, web: 1, old: 1 });

    await rollouts.start(id);
    await finish(id);
    const setWeb = (value: string) => shell.cg('set', 'web', value, '--emergency', 'Incident.');
    await setWeb('1');
    expect(await apply('--stages')).toMatchObject({ code: 2, err: like(/web was undone.*may still need old/) });
    await setWeb('2');
    await shell.git('revert', '--no-edit', 'HEAD');
    const revert = apply('--stages');
    await finish(await runningId(revert));
    expect(await revert).toMatchObject({ code: 0 });
    expect(await published()).toEqual({ web: 1, old: 1 });
  });
});

it('cg promote waits for the approval of each phase, and continues after an interruption', async () => {
  const path = `/v1/projects/${project.id}`;
  const { body: live } = await world.asAdmin('post', `${path}/environments`).send({ name: 'live' }).expect(201);
  rollouts = new Rollouts(world, live);
  expect(await shell.cg('promote', 'live', '--stages')).toMatchObject({ code: 0 });
  await world.asAdmin('put', `/v1/projects/${live.id}/protection`).send({ approvals: 1 }).expect(200);
  await world.aConfig(project, schema, 'new', 2);
  await world.asAdmin('put', `${path}/configs/web`).send({ content: 2, expectedVersion: 1 }).expect(200);
  await world.asAdmin('delete', `${path}/configs/old`).expect(204);
  await rollouts.connect({ instance: 'web-1' });
  const reviewer = await world.aMember(live, 'admin');
  const approve = async (): Promise<void> => {
    const { id, hash } = await eventually(
      async () => (await get(`/v1/requests?state=open&projectId=${live.id}`)).items[0],
    );
    await world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
  };
  const promote = () => {
    const child = shell.start(['promote', 'live', '--stages', '--accept', 'deletes-followed-config', '-o', 'json']);
    const exit = waitForExit(child);
    let err = '';
    child.stderr?.on('data', (text: string) => (err += text));
    return {
      child,
      exit,
      following: () => eventually('cg follows the rollout', (seen) => seen(err).includes('Stage 1')),
    };
  };

  const first = promote();
  await approve();
  await approve();
  await first.following();
  first.child.kill('SIGINT');
  expect(await first.exit).toMatchObject({ code: 130, err: like(/Not published: update web; delete old\./) });
  const second = promote();
  await second.following();
  await world.aConfig(project, schema, 'later', 3);
  await finish(await runningId(second.exit));
  expect(await published()).toEqual({ new: 2, web: 2, old: 1 });
  await approve();

  expect(await second.exit).toMatchObject({ code: 0 });
  expect(JSON.parse((await second.exit).out)).toMatchObject({ state: 'finished' });
  expect(await published()).toEqual({ new: 2, web: 2 });
});

it('cg rollback, activity and set name a rollout', async () => {
  const { updatedAt } = await get(`/v1/projects/${project.id}/configs/old`);
  await rollouts.connect({ instance: 'web-1' });
  await shell.cg('set', 'web', '2', '--stages', '--detach');
  await shell.cg('set', 'old', '2');
  const rollback = ['rollback', '--as-of', updatedAt, '--halt-rollouts', '--yes'];

  for (const [code, ...args] of [
    [2, 'set', 'web', '1'],
    [1, 'set', 'web', '1', '--emergency', 'Back to 1.'],
    [2, 'rollback', 'web'],
  ] as const)
    expect(await shell.cg(...args)).toMatchObject({ code, err: like(/cg rollout halt/) });
  expect(await shell.cg(...rollback.slice(0, -1))).toMatchObject({ code: 2, err: like(/\(Change web\) is running/) });
  expect(await shell.cg(...rollback.toSpliced(3, 1))).toMatchObject({
    code: 1,
    err: like(/Incomplete.*cg rollout halt/),
  });
  expect(await published()).toEqual({ web: 1, old: 1 });
  expect((await shell.cg('activity')).out).toMatch(/^Rollout \w{8} running .*old 1 → 2\nRollout \w{8} started/s);
  expect(await shell.cg(...rollback)).toMatchObject({ code: 0, err: like(/halted in stage 1/) });
  expect((await shell.cg('set', 'web', '2')).err).toMatch(/Warning: .* was halted: Halted for a rollback/);
});
