import { CommandLine, like } from '../../../support/cli/command-line';
import { aConsumer } from '../../../support/delivery/linked-projects';
import { unique } from '../../../support/node/remote-world';
import type { TestProject, World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

let world: World;
let shell: CommandLine;
let pattern: string;
let consumer: TestProject;
let owner: TestProject;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  const prefix = unique('many');
  pattern = `${prefix}-*`;
  // The consumer sorts first, so it is refused until the owner has changed.
  [consumer, owner] = [await world.aProject(`${prefix}-consumer`), await world.aProject(`${prefix}-owner`)];
  await world.aConfig(owner, await world.aSchema(), 'kafka');
  shell = CommandLine.in(world);
});
afterEach(() => shell.remove());

const shareKafka = (...args: readonly string[]) => [
  'share',
  'add',
  'kafka',
  pattern,
  '-p',
  owner.name,
  '--yes',
  ...args,
];

it('previews the differences, and changes linked projects in the order that they need', async () => {
  await shell.cg(...shareKafka());
  const preview = await shell.cg('protect', pattern, '--approvals', '2');
  expect(preview).toMatchObject({ code: 2, err: like(/approvals: 0 → 2.*\n {2}in .*-consumer, .*-owner\nAdd --yes/) });
  const changes = [
    ['protect', pattern, '--approvals', '2'],
    ['safeguards', pattern, '--stages', '--size-guard'],
  ];
  for (const change of changes) {
    expect(await shell.cg(...change, '--yes')).toMatchObject({ code: 0, out: 'Changed 2 projects.\n' });
    expect(await shell.cg(...change)).toMatchObject({ code: 0, out: 'Changed 0 projects.\n' });
  }
  expect((await shell.cg('protect', pattern, '--list')).out).toMatch(
    /^PROJECT +APPROVALS.*\n.*-consumer +2 .*\n.*-owner +2 /,
  );
  const listed = JSON.parse((await shell.cg('safeguards', owner.name, '--list', '-o', 'json')).out);
  expect(listed).toMatchObject([{ project: owner.name, sizeGuard: true }]);
  expect(await shell.cg('protect', pattern, '--lift', '--yes')).toMatchObject({
    code: 0,
    out: 'Changed 2 projects.\n',
  });
  expect(await shell.cg('protect', `${pattern}/nothing`)).toMatchObject({
    code: 2,
    err: like(/No project .* matches/),
  });
});

describe('a stricter project', () => {
  const stages = [{ percent: 100, seconds: 3_600 }];
  const checks = [{ name: 'up', query: 'up', min: 1 }];
  const settingsOf = async ({ id }: Pick<TestProject, 'id'>, kind: string): Promise<object> =>
    (await world.asAdmin('get', `/v1/projects/${id}/${kind}`).expect(200)).body;
  const put = ({ id }: Pick<TestProject, 'id'>, kind: string, body: object) =>
    world.asAdmin('put', `/v1/projects/${id}/${kind}`).send(body);

  it.each([
    ['protection', { approvals: 3 }, ['protect', '--approvals', '2']],
    ['protection', { approvals: 1, undoHours: 0 }, ['protect', '--undo-hours', '4']],
    ['protection', { approvals: 1, emergency: 'nobody' }, ['protect', '--emergency', 'admin']],
    ['protection', { approvals: 1, approvers: ['group:sre'] }, ['protect', '--approvers', 'group:sre,group:dev']],
    ['protection', { approvals: 1, secrets: true }, ['protect', '--approvals', '2', '--no-secrets']],
    ['safeguards', { stages }, ['safeguards', '--stages', '100%/1m']],
    ['safeguards', { checks }, ['safeguards', '--check', 'up: up >= 0']],
    ['safeguards', { sizeGuard: true }, ['safeguards', '--require-work', '--no-size-guard']],
    ['safeguards', { requireWork: true }, ['safeguards', '--size-guard', '--no-require-work']],
  ])('keeps its %s %j under a pattern: cg %j', async (kind, strict, command) => {
    await put(owner, kind, strict).expect(200);
    const before = await settingsOf(owner, kind);
    const args = [...command, pattern, '--yes'];
    expect(await shell.cg(...args)).toMatchObject({
      code: 1,
      out: 'Changed 1 project.\n',
      err: like(/Skipped, because it would weaken.*\n {2}in .*-owner\n[^]*To weaken .*-owner, add --weaken/),
    });
    expect(await settingsOf(owner, kind)).toEqual(before);
    expect(await shell.cg(...args, '--weaken')).toMatchObject({ code: 0, out: 'Changed 1 project.\n' });
  });

  it('keeps its settings under --all-environments, unless the command only turns settings off', async () => {
    const creation = world.asAdmin('post', `/v1/projects/${owner.id}/environments`).send({ name: 'production' });
    const production: TestProject = (await creation.expect(201)).body;
    await put(production, 'protection', { approvals: 3 }).expect(200);
    await put(production, 'safeguards', { stages }).expect(200);
    const inAll = (...args: readonly string[]) => shell.cg(...args, owner.name, '--all-environments');
    const refusal = { code: 2, err: like(/Could not change production: .*stricter than requested/) };
    expect(await inAll('protect', '--approvals', '2')).toMatchObject(refusal);
    expect(await inAll('safeguards', '--stages', '100%/1m')).toMatchObject(refusal);
    expect(await settingsOf(owner, 'protection')).toMatchObject({ approvals: 2 });
    expect(await settingsOf(production, 'safeguards')).toMatchObject({ stages });
    expect(await inAll('protect', '--no-secrets')).toMatchObject({ code: 0 });
    expect(await inAll('safeguards', '--no-stages')).toMatchObject({ code: 0 });
    expect(await settingsOf(production, 'protection')).toEqual({ approvals: 3, undoHours: 24, emergency: 'admin' });
  });

  it('keeps the settings that a request omits, and all of them in a dry run', async () => {
    const protection = { approvals: 1, undoHours: 0, emergency: 'nobody', secrets: true, approvers: ['group:sre'] };
    const safeguards = { stages, checks, sizeGuard: true };
    await put(owner, 'protection', protection).expect(200);
    await put(owner, 'safeguards', safeguards).expect(200);
    await put(owner, 'protection', { approvals: 2 }).expect(200);
    await put(owner, 'safeguards', { requireWork: true }).expect(200);
    await put(owner, 'protection', { approvals: 1, dryRun: true }).expect(200, protection);
    await put(owner, 'safeguards', { stages: null, dryRun: true }).expect(200);
    expect(await settingsOf(owner, 'protection')).toEqual({ ...protection, approvals: 2 });
    expect(await settingsOf(owner, 'safeguards')).toMatchObject({ ...safeguards, requireWork: true });
  });
});

it('names the productions that a pattern misses because of their names', async () => {
  for (const name of ['production', 'prod-eu', 'staging']) await shell.cg('env', 'create', name, '-p', owner.name);
  const protect = async (environment: string) => (await shell.cg('protect', `${pattern}/${environment}`, '--yes')).err;
  expect(await protect('production')).toMatch(new RegExp(`Not matched.* ${owner.name}/prod-eu`));
  expect(await protect('staging')).not.toContain('Not matched');
});

it.each([
  ['protect', '--yes'],
  ['protect', '--list'],
  ['safeguards', '--list'],
])('%s %s names the productions that a pattern without a slash misses', async (command, option) => {
  for (const name of ['production', 'staging']) await shell.cg('env', 'create', name, '-p', owner.name);
  expect((await shell.cg(command, pattern, option)).err).toContain(
    `Not matched, although they count as production: ${owner.name}/production.\n` +
      "To match these environments in every project, use '*/production'.\n",
  );
  expect((await shell.cg(command, `${pattern}/*`, option)).err).not.toContain('Not matched');
});

it('names the projects that are left', async () => {
  const admin = await world.aMember(owner, 'admin');
  await shell.cg('role', 'give', admin.email, 'viewer', '-p', consumer.name);
  expect(await shell.with({ CG_TOKEN: admin.accessToken }, '', 'protect', pattern, '--yes')).toMatchObject({
    code: 1,
    out: 'Changed 1 project.\n',
    err: like(
      /only the projects in which you have a role[^]*admin role.*\n {2}in .*-consumer\nIncomplete: 1 project did not change/,
    ),
  });
});

it("links another admin's share, and renews a share only after the owner's protection has changed", async () => {
  const second = await world.aUser({ isAdmin: true });
  const asSecond = (...args: readonly string[]) => shell.with({ CG_TOKEN: second.accessToken }, '', ...args);
  await shell.cg('protect', pattern, '--yes');
  expect(await shell.cg(...shareKafka())).toMatchObject({ code: 1, err: like(/cannot also link it/) });
  await shell.cg('protect', owner.name, '--approvals', '2');
  expect(await asSecond(...shareKafka())).toMatchObject({ code: 1, err: like(/cannot also link it/) });
  expect(await shell.cg(...shareKafka())).toMatchObject({ code: 0, out: like(/ linked\n$/) });
});

it('lists a deleted consumer under its name, and stops sharing with it', async () => {
  const deleted = await aConsumer(world, owner, 'kafka');
  await world.asAdmin('delete', `/v1/projects/${deleted.id}`).expect(204);
  expect((await shell.cg('share', 'list', '-p', owner.name)).out).toContain(`${deleted.name} (deleted)`);
  expect(await shell.cg('share', 'remove', 'kafka', deleted.name, '-p', owner.name)).toMatchObject({ code: 0 });
  expect(await shell.cg('delete', 'kafka', '-p', owner.name, '--yes')).toMatchObject({ code: 0 });
});

it('does not ask for --yes if no config can be changed', async () => {
  const { code, err } = await shell.cg('replace', '8080', '0', '-p', owner.name);
  expect([code, err]).toEqual([1, expect.not.stringContaining('--yes')]);
});
