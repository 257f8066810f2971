import { CommandLine, like } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
/** A project administrator. */
let ada: CommandLine;
/** An editor, who can approve Ada's change requests. */
let bob: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  const schema = await world.aSchema(undefined, unique('service'));
  for (const key of ['web', 'mail']) await world.aConfig(project, schema, key, { port: 1 });
  const cliFor = async (role: 'admin' | 'editor'): Promise<CommandLine> => {
    const { accessToken } = await world.aMember(project, role);
    return new CommandLine({ CG_URL: world.url, CG_TOKEN: accessToken, CG_PROJECT: project.name, TZ: 'Asia/Tokyo' });
  };
  [ada, bob] = [await cliFor('admin'), await cliFor('editor')];
  expect(await ada.cg('protect', project.name)).toMatchObject({
    code: 0,
    out: like(
      /require 1 approval\. The latest change made under protection can be undone without approval for 24 h\. Emergency changes require/,
    ),
  });
});
afterEach(() => {
  ada.remove();
  bob.remove();
});

const portOf = async (key: string): Promise<string> => (await ada.cg('get', `${key}#/port`)).out.trim();

/** Opens a change request and returns its short ID. */
async function openRequest(...args: readonly string[]): Promise<string> {
  const { code, out } = await ada.cg(...args, '-o', 'json');
  expect({ code, out }).toMatchObject({ code: 0, out: like(/"state": "\w+"/) });
  return (JSON.parse(out) as { id: string }).id.slice(0, 8);
}

const approvalRequired = {
  code: 2,
  out: '',
  err: like(/^Nothing was changed: this change requires approval\. Add --request/m),
};

describe('a protected project', () => {
  it('rejects a direct change, and accepts one that is requested, approved by another user and published', async () => {
    for (const change of [
      ['set', 'web#/port', '2'],
      ['delete', 'web', '--yes'],
      ['rollback', 'web', '1'],
    ])
      expect(await ada.cg(...change)).toMatchObject(approvalRequired);
    const opened = await ada.cg('set', 'web#/port', '2', '--request', '--note', 'More room.');
    expect(opened).toMatchObject({
      code: 0,
      out: '~ web\n    /port 1 → 2\n',
      err: like(/^Opened change request \w{8}\. It needs 1 approval: cg approve \w{8}\n$/),
    });
    const id = opened.err.slice(-9, -1);
    expect((await ada.cg('requests')).out).toMatch(new RegExp(`^ID .*\n${id}  open   0 of 1 .* Change web#/port `));
    expect(await ada.cg('requests', '--waiting')).toMatchObject({
      code: 0,
      out: '',
      err: 'No open or scheduled change requests.\n',
    });
    expect((await bob.cg('requests', '--waiting', '-o', 'json')).out).toContain(`"id": "${id}`);
    expect((await bob.cg('requests', '--mine')).out).toBe('');
    const details = await bob.cg('requests', 'show', id);
    expect(details.out).toMatch(
      /\n {2}More room\.\n {2}open: One more approval is needed\.\n~ web\n {4}\/port 1 → 2\n$/s,
    );

    expect(await ada.cg('approve', id, '--yes')).toMatchObject({
      code: 2,
      err: like(/^You cannot approve your own change request/),
    });
    expect(await bob.cg('approve', id)).toMatchObject({
      code: 2,
      out: details.out,
      err: 'Add --yes to approve this change request.\n',
    });
    expect(await ada.cg('publish', id)).toMatchObject({
      code: 2,
      err: like(/^The change request has 0 of 1 required approvals\./),
    });
    expect(await bob.cg('approve', id, '--yes')).toMatchObject({
      code: 0,
      err: `Approved, not live yet. To publish it, run: cg publish ${id}\n`,
    });
    expect((await ada.cg('requests', 'show', id)).out).toContain('\n  approved\n  Approved, not live yet. ');
    expect(await ada.cg('publish', id)).toMatchObject({ code: 0, err: 'Published Change web#/port.\n' });
    expect(await portOf('web')).toBe('2');
    expect((await ada.cg('requests')).out).toBe('');
    expect((await ada.cg('requests', '--state', 'published')).out).toContain(id);
    // The latest change can be undone without approval.
    expect(await ada.cg('rollback', 'web')).toMatchObject({
      code: 0,
      out: like(/^Rolled back web to version 1\. It is now at version 3\./),
    });
  });

  it('supports rejecting, updating and withdrawing change requests by ID prefix', async () => {
    const [first, second] = [
      await openRequest('set', 'web#/port', '2', '--request'),
      await openRequest('delete', 'mail', '--request'),
    ];
    expect(await bob.cg('reject', first, '--note', 'Too low.')).toMatchObject({ code: 0 });
    expect((await ada.cg('requests', 'show', first)).out).toMatch(
      /\n {2}rejected: Too low\.\n {2}rejected by .*Z: Too low\.\n/,
    );
    expect(await ada.cg('withdraw', first)).toMatchObject({ code: 0, err: 'Withdrew Change web#/port.\n' });
    expect(await ada.cg('set', 'web#/port', '5', '--emergency', 'It is down.')).toMatchObject({ code: 0 });
    const third = await openRequest('set', 'web', '{"port": 7, "host": "b"}', '--request');
    const [other, schemaFlags] = [unique('other'), ['-f', 'web.json', '--schema']];
    await world.aSchema({}, other);
    ada.write('web.json', '{"port": 5}');
    const schemas = like(new RegExp(`^~ web\\n    schema .* 1 → ${other} 1\\n$`));
    expect(await ada.cg('set', 'web', ...schemaFlags, other, '--request')).toMatchObject({ code: 0, out: schemas });
    const pending = await bob.cg('requests', '--waiting');
    const [, emergency = ''] = /^(\w{8}) {2}emergency .* web /m.exec(pending.out) ?? [];
    expect((await ada.cg('requests', '--mine')).out).toContain(`${emergency}  emergency`);
    expect(await bob.cg('approve', emergency, '--yes')).toMatchObject({
      code: 0,
      err: like(/^Acknowledged the emergency change/),
    });
    await ada.cg('set', 'web#/port', '6', '--emergency', 'Still down.');
    expect((await ada.cg('requests', 'show', third)).out).toContain('/port has changed since');
    expect(await ada.cg('requests', 'update', third)).toMatchObject({
      code: 1,
      err: like(/web: \/port has changed since/),
    });
    expect(await ada.cg('withdraw', '')).toMatchObject({ code: 2, err: like(/^Change request "" was not found/) });
    expect(await ada.cg('withdraw', second)).toMatchObject({ code: 0 });
    const { out } = await ada.cg('complete', '--', 'publish', '');
    expect(out).toContain(`${third}\tChange web (open)\n`);
  });

  it('accepts files in a change request, which the next one from the same directory replaces', async () => {
    expect(await ada.cg('pull', 'configs')).toMatchObject({ code: 0 });
    ada.write('configs/web.json', '{"port": 2}');
    expect(await ada.cg('apply', 'configs')).toMatchObject(approvalRequired);
    const web = '~ web\n    /port 1 → 2\n';
    expect(await ada.cg('apply', 'configs', '--request')).toMatchObject({ code: 0, out: web });
    ada.write('configs/mail.json', '{"port": 3}');
    const both = `~ mail\n    /port 1 → 3\n${web}`;
    expect(await ada.cg('apply', 'configs', '--request')).toMatchObject({ code: 0, out: both });
    expect(JSON.parse((await ada.cg('requests', '-o', 'json')).out)).toMatchObject([{ title: 'Apply mail, web' }]);
  });

  it('accepts a promotion in a change request, and mentions approval in a dry run', async () => {
    expect(await ada.cg('env', 'create', 'production')).toMatchObject({ code: 0 });
    expect(await ada.cg('protect', `${project.name}/production`)).toMatchObject({ code: 0 });
    expect(await ada.cg('promote', 'production')).toMatchObject(approvalRequired);
    expect(await ada.cg('promote', 'production', 'web', '--dry-run')).toMatchObject({
      code: 0,
      out: 'create web 1\n    + {"port":1}\n',
      err: like(/is valid\. Approval is required: use --request to open a change request\.\n$/),
    });
    const opened = await ada.cg('promote', 'production', 'web', '--request');
    expect(opened).toMatchObject({ code: 0, out: '+ web\n    + {"port":1}\n', err: like(/^Opened change request /) });
    expect((await ada.cg('requests', '-p', `${project.name}/production`)).out).toContain('Promote web to production');
    const emergencyResult = await ada.cg('promote', 'production', 'web', '--emergency', 'It has no config.');
    expect(emergencyResult).toMatchObject({ code: 0, out: 'create web 1\n' });
    expect(await ada.cg('promote', 'production', 'web', '--request')).toMatchObject({
      code: 0,
      err: 'production is already up to date.\n',
    });
  });

  it('publishes on approval, and needs approval to make a temporary value permanent or to end it late', async () => {
    const id = await openRequest('set', 'web#/port', '2', '--until', '+2h', '--publish-on-approval');
    expect(await bob.cg('approve', id, '--yes')).toMatchObject({ code: 0, err: 'Approved and published.\n' });
    expect(await ada.cg('set', 'web#/port', '2')).toMatchObject(approvalRequired);
    await ada.cg('set', 'web#/host', 'b', '--emergency', 'It has no host.');
    const refused = await ada.cg('requests', 'expire', id);
    expect(refused).toMatchObject({ code: 2, err: like(/requires approval.* cg undo \d+ --request\n$/) });
    const [change = ''] = /\d+(?= --request)/.exec(refused.err) ?? [];
    await bob.cg('approve', await openRequest('undo', change, '--publish-on-approval'), '--yes');
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/web`).expect(200);
    expect(body).toMatchObject({ content: { port: 1, host: 'b' } });
    expect(body).not.toHaveProperty('until');
  });

  it('shows why an approved change request cannot be published', async () => {
    const id = await openRequest('set', 'web#/port', '2', '--request', '--at', '2030-12-24T18:00');
    await bob.cg('approve', id, '--yes');
    expect((await bob.cg('requests', 'show', id)).out).toMatch(/\n {2}approved: Scheduled for 2030-12-24T/);
    const { id: userId } = JSON.parse((await ada.cg('whoami', '-o', 'json')).out) as { id: string };
    await world.asAdmin('delete', `/v1/projects/${project.id}/roles/${userId}`).expect(204);
    expect((await bob.cg('requests', 'show', id)).out).toContain(
      '\n  approved: The author no longer has the roles to make this change',
    );
  });

  it('lets only system administrators weaken its protection', async () => {
    const root = CommandLine.in(world, project);
    const stronger = await ada.cg('protect', project.name, '--approvals', '2', '--emergency', 'nobody', '-o', 'json');
    expect(JSON.parse(stronger.out)).toEqual({ approvals: 2, undoHours: 24, emergency: 'nobody', secrets: true });
    expect(await ada.cg('set', 'web#/port', '2', '--emergency', 'why')).toMatchObject({
      code: 2,
      err: like(/^This project does not allow emergency changes\./),
    });
    expect(await ada.cg('protect', project.name, '--lift')).toMatchObject({ code: 2 });
    const again = `cg protect ${project.name} --approvals 2`;
    expect(await root.cg('protect', project.name, '--lift')).toMatchObject({ code: 0, err: like(new RegExp(again)) });
    expect(await ada.cg('set', 'web#/port', '2')).toMatchObject({ code: 0 });
    root.remove();
  });
});

describe('scheduled and temporary changes', () => {
  it('are parsed in the local time zone, which is shown and stored', async () => {
    const opened = await ada.cg('set', 'web#/port', '2', '--at', '2030-12-24T18:00', '--until', '+2h');
    expect(opened).toMatchObject({
      code: 0,
      err: like(
        /^Scheduled for Tue 2030-12-24 18:00 Asia\/Tokyo\.\nExpires on Tue 2030-12-24 20:00 Asia\/Tokyo\.\nOpened/,
      ),
    });
    const { out } = await ada.cg('requests', '-o', 'json');
    expect(JSON.parse(out)).toMatchObject([
      { publishAt: '2030-12-24T09:00:00.000Z', until: '2030-12-24T11:00:00.000Z', timeZone: 'Asia/Tokyo' },
    ]);
    const elsewhere = await ada.with({ TZ: 'UTC' }, '', 'requests');
    expect(elsewhere.out).toContain('Tue 2030-12-24 18:00 Asia/Tokyo (Tue 2030-12-24 09:00 here)');
    expect(await ada.cg('set', 'web#/port', '2', '--at', 'soon')).toMatchObject({
      code: 2,
      err: like(/is not a valid time/),
    });
    const both = await ada.cg('set', 'web#/port', '2', '--until', '+2h', '--emergency', 'why');
    expect(both).toMatchObject({ code: 2, err: like(/cannot be used with option '--until/) });
  });
});

describe('comments', () => {
  it('are added, shown as quotations and deleted', async () => {
    const id = await openRequest('set', 'web#/port', '2', '--request');
    const added = await bob.cg('requests', 'comment', id, 'Why?\n~ mail', '-o', 'json');
    const commentId = String((JSON.parse(added.out) as { id: number }).id);
    expect((await ada.cg('requests', 'show', id)).out).toMatch(/\nComment \d+ by .*\n {2}> Why\?\n {2}> ~ mail\n$/);
    const deletion = ['requests', 'delete-comment', id, commentId];
    expect((await bob.cg(...deletion)).err).toContain('--yes');
    expect((await bob.cg(...deletion, '--erase', '--yes')).err).toContain('system administrator');
    expect(await bob.cg(...deletion, '--yes')).toMatchObject({ code: 0 });
    expect((await ada.cg('requests', 'show', id)).out).not.toContain('Why?');
  });
});

it('keeps a change request open in an unprotected project, unless it is to be published on approval', async () => {
  await world.asAdmin('delete', `/v1/projects/${project.id}/protection`).expect(204);
  const port = async () => (await ada.cg('get', 'web#/port')).out;

  const { err } = await ada.cg('set', 'web#/port', '2', '--request');
  await ada.cg('set', 'mail#/port', '2', '--request', '--until', '+1h');
  expect([await port(), (await ada.cg('get', 'mail#/port')).out]).toEqual(['1\n', '1\n']);

  const [, id = ''] = /To publish it, run: cg publish (\w+)/.exec(err) ?? [];
  expect(await ada.cg('publish', id)).toMatchObject({ code: 0 });
  expect(await port()).toBe('2\n');
  await ada.cg('set', 'web#/port', '3', '--publish-on-approval');
  expect(await port()).toBe('3\n');
});
