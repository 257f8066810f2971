import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { type RecordedRun, recordRequests } from '../../../support/cli/recorded-requests';
import { type TestProject, type World, unique } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

let world: World;
const shells: CommandLine[] = [];

beforeAll(async () => void (world = await sharedWorld()));
afterAll(() => shells.forEach((shell) => shell.remove()));

function openShell(project?: TestProject): CommandLine {
  const shell = CommandLine.in(world, project);
  shells.push(shell);
  return shell;
}

const sequence = (length: number): readonly number[] => Array.from({ length }, (_, n) => n);

/** Further pages do not count, because other tests add to the lists. */
const countReads = ({ requests }: RecordedRun): number =>
  requests.filter((request) => request.startsWith('GET ') && !request.includes('cursor=')).length;

async function addProduction({ id, name }: TestProject): Promise<TestProject> {
  const { body } = await world
    .asAdmin('post', `/v1/projects/${id}/environments`)
    .send({ name: 'production' })
    .expect(201);
  return { id: body.id, name: `${name}/production`, apiKey: body.apiKey };
}

describe('sharing a config', () => {
  async function share(
    count: number,
    argsOf: (owner: string, names: readonly string[], prefix: string) => readonly string[],
  ): Promise<number> {
    const owner = await addProduction(await world.aProject());
    await world.aConfig(owner, await world.aSchema(), 'kafka');
    const prefix = unique('consumer');
    const names = sequence(count).map((n) => `${prefix}-${n}`);
    for (const name of names) await addProduction(await world.aProject(name));
    const run = await recordRequests(openShell(), ...argsOf(owner.name, names, prefix), '--yes');
    expect(run).toMatchObject({ code: 0 });
    expect(run.out.match(/ linked$/gm)).toHaveLength(count);
    return countReads(run);
  }

  it.each<[string, Parameters<typeof share>[1]]>([
    ['by name', (owner, names) => ['share', 'add', 'kafka', ...names, '-p', owner]],
    ['by pattern', (owner, _names, prefix) => ['share', 'add', 'kafka', `${prefix}-*`, '-p', owner]],
    ['from their side', (owner, _names, prefix) => ['link', 'add', 'kafka', owner, '-p', `${prefix}-*/production`]],
  ])('takes as many reads for 6 consumers as for 2, %s', async (_name, argsOf) => {
    expect(await share(6, argsOf)).toBe(await share(2, argsOf));
  });

  it("reports a consumer's environment in which its admin has no role", async () => {
    const [owner, consumer] = [await addProduction(await world.aProject()), await world.aProject()];
    await addProduction(consumer);
    await world.aConfig(owner, await world.aSchema(), 'kafka');
    const { userId, accessToken } = await world.aMember(owner, 'admin');
    await world.asAdmin('post', `/v1/projects/${consumer.id}/roles`).send({ userId, role: 'admin' }).expect(201);
    const args = ['share', 'add', 'kafka', consumer.name, '-p', owner.name, '--yes'];
    expect(await openShell().with({ CG_TOKEN: accessToken }, '', ...args)).toMatchObject({
      code: 1,
      err: like(new RegExp(`admin role in ${consumer.name}/production[^]*not linked in 1 consumer`)),
    });
  });
});

it('cg team add takes as many reads for 9 users as for 6', async () => {
  const emails: string[] = [];
  for (const _user of sequence(9)) emails.push((await world.aUser()).email.toUpperCase());
  async function addToTeam(count: number): Promise<number> {
    const [shell, team] = [openShell(), unique('team')];
    await shell.cg('team', 'create', team);
    const run = await recordRequests(shell, 'team', 'add', team, ...emails.slice(0, count));
    expect(run.err.match(/ is in team /g)).toHaveLength(count);
    return countReads(run);
  }
  expect(await addToTeam(9)).toBe(await addToTeam(6));
});

/** Takes a directory through its life, with a schema for each config. Returns the number of reads of each command. */
async function countDirectoryReads(count: number): Promise<Record<string, number>> {
  const project = await world.aProject();
  const shell = openShell(project);
  const keys = sequence(count).map((n) => `k${n}`);
  const reads: Record<string, number> = {};
  async function run(name: string, expected: Partial<RecordedRun>, ...args: readonly string[]): Promise<void> {
    const result = await recordRequests(shell, ...args);
    expect({ name, ...result }).toMatchObject({ name, ...expected });
    reads[name] = countReads(result);
  }
  async function commit(content: object): Promise<void> {
    for (const key of keys) shell.write(`configs/${key}.json`, JSON.stringify(content));
    await shell.git('add', 'configs');
    await shell.git('commit', '--message', 'Change');
  }
  const changedAll = { code: 0, err: like(new RegExp(`Changed ${count} configs`)) };

  await shell.git('init');
  await shell.git('commit', '--allow-empty', '--message', 'Start');
  mkdirSync(join(shell.folder, 'configs'));
  const schemaLines: string[] = [];
  for (const key of keys) schemaLines.push(`${key}: ${(await world.aSchema({})).name}\n`);
  shell.write('configs/.schemas.yaml', schemaLines.join(''));
  await commit({ port: 1, host: 'a' });
  await run('new files', { code: 0 }, 'apply', 'configs', '--dry-run');
  await run('new files with --base', changedAll, 'apply', 'configs', '--base', 'HEAD~1');
  await run('pull', { code: 0 }, 'pull', 'configs');
  await commit({ port: 2, host: 'a' });
  await run('diff of edits', { code: 1 }, 'diff', 'configs');
  await run('edits with --base', changedAll, 'apply', 'configs', '--base', 'HEAD~1');

  // The files equal the applied commit. With the pull as their base, the new ports would conflict.
  const patch = [{ op: 'replace', path: '/port', value: 3 }];
  const items = keys.map((key) => ({ projectId: project.id, key, operation: 'patch', patch }));
  await world.asAdmin('post', '/v1/changesets').send({ title: 'Drift', items }).expect(201);
  await run('rerun', { code: 0, err: like(/Nothing to change/) }, 'apply', 'configs', '--base', 'HEAD~1');
  await run('diff after --base', { code: 1 }, 'diff', 'configs');
  await run('pull after --base', { code: 0, err: like(new RegExp(`Wrote ${count} files`)) }, 'pull', 'configs');

  const production = await addProduction(project);
  await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
  const override = { content: { port: 3, host: 'b' }, expectedVersion: 1 };
  await world.asAdmin('put', `/v1/projects/${production.id}/configs/k1`).send(override).expect(200);
  await commit({ port: 3, host: 'a' });
  for (const key of keys.slice(1)) rmSync(join(shell.folder, `configs/${key}.json`));
  await run('prune', { code: 0, err: like(/production overrides k1#\/host/) }, 'apply', 'configs', '--prune');
  return reads;
}

it('cg apply, diff and pull take as many reads for 30 configs as for 22', async () => {
  expect(await countDirectoryReads(30)).toEqual(await countDirectoryReads(22));
});
