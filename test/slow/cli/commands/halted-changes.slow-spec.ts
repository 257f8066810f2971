import { type CommandOutput, CommandLine, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { runWorkflowJob } from '../../../support/cli/gitops-workflow';
import { Rollouts } from '../../../support/safety/rollouts';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
let rollouts: Rollouts;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  const schema = await world.aSchema({});
  for (const key of ['web', 'mail']) await world.aConfig(project, schema, key, { host: 'old' });
  shell = CommandLine.in(world, project);
  rollouts = new Rollouts(world, project);
});
afterEach(async () => {
  shell.remove();
  await rollouts.close();
});

const refusal = {
  code: 2,
  err: like(/\[halted-change-repeated\].* halted: Too slow\.\nFix or revert.*--accept halted-change-repeated/s),
};
const hostOf = async (key: string): Promise<string> => (await shell.cg('get', `${key}#/host`, '--raw')).out.trim();

const runningId = (): Promise<string> =>
  eventually(async () => {
    const { body } = await world.asAdmin('get', `/v1/rollouts?only=active&projectId=${rollouts.project.id}`);
    return body.items[0]?.requestId;
  });

async function halt(): Promise<string> {
  const id = await runningId();
  await rollouts.control(id, 'halt').send({ note: 'Too slow.' }).expect(200);
  return id;
}

describe('in the workflow of examples/gitops', () => {
  let firstCommit: string;
  const apply = (...flags: string[]) => shell.cg('apply', 'configs', '--base', firstCommit, ...flags);

  async function commit(key: string, host: string): Promise<void> {
    shell.write(`configs/${key}.json`, JSON.stringify({ host }));
    await shell.git('add', 'configs');
    await shell.git('commit', '--quiet', '-m', host);
  }

  async function merge(key: string, host: string): Promise<CommandOutput> {
    await commit(key, host);
    return runWorkflowJob(shell, 'apply', { FIRST_COMMIT: firstCommit, ROLL_OUT: 'yes' });
  }

  beforeEach(async () => {
    await rollouts.connect({ instance: 'web-1' });
    await shell.cg('pull', 'configs');
    await shell.git('init', '--quiet');
    await commit('web', 'old');
    firstCommit = await shell.git('rev-parse', 'HEAD');
  });

  it('refuses another file after a halt, publishes a fix, and has nothing to do for a revert', async () => {
    const [halted, id] = await Promise.all([merge('web', 'bad'), halt()]);
    expect(halted).toMatchObject({ code: 1 });

    const unrelated = await merge('mail', 'new');
    expect(unrelated).toMatchObject(refusal);
    expect(unrelated.err).toContain(`cg rollout start ${id.slice(0, 8)}`);
    expect((await world.asAdmin('get', `/v1/requests/${id}`)).body).toMatchObject({ state: 'approved' });
    expect([await hostOf('web'), await hostOf('mail')]).toEqual(['old', 'old']);

    const fix = merge('web', 'fixed');
    await rollouts.control(await runningId(), 'finish').expect(200);
    expect(await fix).toMatchObject({ code: 0 });
    expect([await hostOf('web'), await hostOf('mail')]).toEqual(['fixed', 'new']);

    await Promise.all([merge('web', 'worse'), halt()]);
    expect(await merge('web', 'fixed')).toMatchObject({ code: 0, err: like(/Nothing to change/) });
  });

  it('remembers a halt after its change request is withdrawn, but not a halt by withdrawal', async () => {
    await commit('web', 'bad');
    await apply('--stages', '--detach');
    await shell.cg('withdraw', await runningId());
    expect(await apply('--stages', '--detach')).toMatchObject({ code: 0 });

    await shell.cg('withdraw', await halt());
    await commit('mail', 'new');
    for (const flags of [['--stages', '--detach'], ['--stages', '--dry-run'], ['--request'], ['web'], []])
      expect(await apply(...flags)).toMatchObject(refusal);
    expect(await apply('--yes')).toMatchObject({ code: 0 });
  });

  it('retries a halted commit with a new --ignore, but only once', async () => {
    await commit('web', 'bad');
    await apply('--stages', '--detach');
    await halt();
    const retry = () => apply('--stages', '--detach', '--ignore', 'latency');
    expect(await retry()).toMatchObject({ code: 0, err: like(/Started rollout/) });
    await halt();
    await commit('mail', 'new');
    expect(await retry()).toMatchObject(refusal);
  });
});

it('refuses a repeat by set, replace and publish, until the halted change request is withdrawn', async () => {
  await rollouts.connect({ instance: 'web-1' });
  for (const host of ['bad', 'old']) await shell.cg('set', 'web#/host', host);
  await shell.cg('set', 'web#/host', 'bad', '--stages', '--detach');
  const id = await halt();
  await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
  const opened = await shell.cg('set', 'web#/host', 'bad', '--request', '--yes', '-o', 'json');
  expect(opened).toMatchObject({ code: 0, err: like(/This repeats/) });
  const copy = JSON.parse(opened.out);
  const reviewer = await world.aMember(project, 'admin');
  await world.as(reviewer, 'post', `/v1/requests/${copy.id}/approve`).send({ hash: copy.hash }).expect(200);

  for (const command of [
    ['set', 'web', '{"host": "bad", "port": 1}'],
    ['replace', 'old', 'bad', '--request'],
    ['publish', copy.id],
  ])
    expect(await shell.cg(...command)).toMatchObject(refusal);
  await shell.cg('withdraw', id);
  expect(await shell.cg('publish', copy.id)).toMatchObject({ code: 0 });
});

it('refuses a promotion that includes a halted text with other lines', async () => {
  const path = `/v1/projects/${project.id}/environments`;
  const { body: live } = await world.asAdmin('post', path).send({ name: 'live' }).expect(201);
  rollouts = new Rollouts(world, live);
  const promote = async (text: string, ...flags: string[]): Promise<CommandOutput> => {
    await shell.cg('set', 'web', JSON.stringify(text));
    return shell.cg('promote', 'live', ...flags);
  };
  await promote('a\nb\nc\n');
  await rollouts.connect({ instance: 'web-1' });
  await promote('bad\nb\nc\n', '--stages', '--detach');
  await halt();
  expect(await promote('bad\nb\nother\n')).toMatchObject(refusal);
  expect(await promote('fixed\nb\nother\n')).toMatchObject({ code: 0 });
});
