import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, type CommandOutput, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type Session, type TestProject, unique, type World } from '../../../support/node/world';

let world: World;
let project: TestProject;
/** A CI pipeline with the API token of a project administrator. */
let pipeline: CommandLine;
/** A reviewer who also makes changes outside of git. */
let bob: Session;
let reviewer: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  bob = await world.aMember(project, 'admin');
  reviewer = new CommandLine({ CG_URL: world.url, CG_TOKEN: bob.accessToken, CG_PROJECT: project.name });
  const schema = await world.aSchema(undefined, unique('service'));
  for (const key of ['web', 'mail', 'old']) await world.aConfig(project, schema, key, { port: 1, host: 'a' });
  const owner = await world.aMember(project, 'admin');
  const tokenRequest = { name: 'merges', projectId: project.id, role: 'admin' };
  const { body } = await world.as(owner, 'post', `/v1/users/${owner.userId}/tokens`).send(tokenRequest).expect(201);
  pipeline = new CommandLine({ CG_URL: world.url, CG_TOKEN: body.token, CG_PROJECT: project.name });
  expect(await pipeline.cg('pull', 'configs')).toMatchObject({ code: 0 });
  await pipeline.git('init', '--quiet');
  expect(await reviewer.cg('protect', project.name)).toMatchObject({ code: 0 });
});
afterEach(() => {
  pipeline.remove();
  reviewer.remove();
});

const write = (key: string, port: number): void =>
  pipeline.write(`configs/${key}.json`, JSON.stringify({ port, host: 'a' }));

async function commit(email = 'ada@example.com'): Promise<string> {
  await pipeline.git('add', '--all');
  await pipeline.git('commit', '--quiet', '--allow-empty', '-m', 'configs', `--author=Author <${email}>`);
  return pipeline.git('rev-parse', 'HEAD');
}

/** Runs the CI job of a merge. Its base is the commit of the last successful job. */
async function runJob(head: string, base: string, ...args: readonly string[]): Promise<CommandOutput> {
  await pipeline.git('checkout', '--quiet', '-B', 'main', head);
  rmSync(join(pipeline.folder, 'configs', '.cg'), { recursive: true, force: true });
  return pipeline.cg('apply', 'configs', '--prune', '--base', base, '--request', ...args);
}

interface ListedChangeRequest {
  readonly id: string;
  readonly state: string;
  readonly authors: readonly { readonly name: string }[];
}

const listChangeRequests = async (): Promise<readonly ListedChangeRequest[]> =>
  JSON.parse((await reviewer.cg('requests', '-o', 'json')).out) as ListedChangeRequest[];

async function publish(): Promise<void> {
  const [{ id } = { id: '' }] = await listChangeRequests();
  for (const command of [
    ['approve', id, '--yes'],
    ['publish', id],
  ])
    expect(await reviewer.cg(...command)).toMatchObject({ code: 0 });
}

async function readPorts(): Promise<Readonly<Record<string, number>>> {
  const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs?include=content`).expect(200);
  const items = body.items as readonly { key: string; content: { port: number } }[];
  return Object.fromEntries(items.map(({ key, content }) => [key, content.port]));
}

const webDiff = '~ web\n    /port 1 → 2\n';
const mailDiff = '~ mail\n    /port 1 → 3\n';

describe('a merge that opens a change request', () => {
  it('is replaced by the next merge, which includes both changes, until one is published', async () => {
    const first = await commit();
    write('web', 2);
    const second = await commit();
    expect(await runJob(second, first)).toMatchObject({ code: 0, out: webDiff, err: like(/^Opened change request /) });
    expect(await readPorts()).toMatchObject({ web: 1 });
    // Rerunning the job keeps the change request, and therefore its approvals.
    const [opened] = await listChangeRequests();
    expect(await runJob(second, first)).toMatchObject({
      code: 0,
      out: webDiff,
      err: like(/ already contains these changes\.\n$/),
    });
    expect(await listChangeRequests()).toMatchObject([{ id: opened?.id }]);

    write('mail', 3);
    rmSync(join(pipeline.folder, 'configs', 'old.json'));
    const third = await commit();
    const all = `${mailDiff}- old\n    - {"port":1,"host":"a"}\n${webDiff}`;
    expect(await runJob(third, second)).toMatchObject({ code: 0, out: all });
    expect(await listChangeRequests()).toMatchObject([{ state: 'open' }]);
    const older = await runJob(second, first);
    expect(older).toMatchObject({
      code: 1,
      out: '',
      err: like(/^Nothing was changed\. Change request .* is newer than/),
    });
    // A rejected or withdrawn change request is included in the next one too.
    const [{ id } = { id: '' }] = await listChangeRequests();
    expect(await reviewer.cg('withdraw', id)).toMatchObject({ code: 0 });
    await pipeline.git('checkout', '--quiet', '-B', 'main', third);
    const fourth = await commit();
    expect(await runJob(fourth, third)).toMatchObject({ code: 0, out: all });
    await publish();
    expect(await readPorts()).toEqual({ web: 2, mail: 3 });

    // Once published, only later commits count, even if part of the change was undone.
    await reviewer.cg('set', 'web#/port', '1', '--emergency', 'It does not start.');
    write('mail', 4);
    const fifth = await commit();
    expect(await runJob(fifth, fourth)).toMatchObject({
      code: 0,
      out: '~ mail\n    /port 3 → 4\n',
      err: like(/^Skipped web: it was only changed on the server/),
    });
  });

  it('keeps changes made on the server in the meantime, and reports conflicts', async () => {
    const first = await commit();
    write('web', 2);
    const second = await commit();
    expect(await runJob(second, first)).toMatchObject({ code: 0, out: webDiff });
    await reviewer.cg('set', 'web#/host', 'b', '--emergency', 'The host is gone.');
    write('mail', 3);
    const third = await commit();
    expect(await runJob(third, second)).toMatchObject({ code: 0, out: mailDiff + webDiff });
    await publish();
    expect((await reviewer.cg('get', 'web', '--raw')).out).toBe('{"port":2,"host":"b"}\n');

    write('web', 5);
    const fourth = await commit();
    expect(await runJob(fourth, third)).toMatchObject({ code: 0, out: '~ web\n    /port 2 → 5\n' });
    await reviewer.cg('set', 'web#/port', '6', '--emergency', 'Too slow.');
    write('mail', 4);
    const err = like(/web#\/port is 5 in the file, but 6 on the server/);
    expect(await runJob(await commit(), fourth)).toMatchObject({ code: 1, out: '', err });
  });

  it('is withdrawn when a later merge reverts everything', async () => {
    const first = await commit();
    write('web', 2);
    const second = await commit();
    expect(await runJob(second, first)).toMatchObject({ code: 0, out: webDiff });
    write('web', 1);
    const reverted = { code: 0, out: '', err: like(/^Nothing to change in .*\nWithdrew change request \w{8}, which/) };
    expect(await runJob(await commit(), second)).toMatchObject(reverted);
    expect(await listChangeRequests()).toEqual([]);
  });

  it('cannot be approved by one of its commit authors', async () => {
    const first = await commit();
    write('web', 2);
    // An invalid address, for which the server would reject the whole change request.
    await commit('root@laptop');
    write('mail', 3);
    const third = await commit(bob.email);
    expect(await runJob(third, first)).toMatchObject({ code: 0, out: mailDiff + webDiff });
    const [opened] = await listChangeRequests();
    expect(opened?.authors.map(({ name }) => name)).toContain(bob.email);
    expect(await reviewer.cg('approve', opened?.id ?? '', '--yes')).toMatchObject({
      code: 2,
      err: like(/^You cannot approve your own change request/),
    });
  });

  it('is previewed by a dry run, which reports the line of an invalid value', async () => {
    const first = await commit();
    write('web', 2);
    const second = await commit();
    const dryRun = {
      code: 0,
      out: webDiff,
      err: like(/^Dry run: the changes are valid for .*\. The change request will need approval/),
    };
    expect(await runJob(second, first, '--dry-run')).toMatchObject(dryRun);
    expect(await listChangeRequests()).toEqual([]);
    write('web', 0);
    const third = await commit();
    const schemaError = { code: 1, out: '', err: like(/^configs\/web\.json:1: \/port must be/) };
    expect(await runJob(third, first, '--dry-run')).toMatchObject(schemaError);
    expect(await runJob(third, first)).toMatchObject(schemaError);
    expect(readFileSync(join(pipeline.folder, 'configs', 'web.json'), 'utf8')).toContain('0');
  });
});
