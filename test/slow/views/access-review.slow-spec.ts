import { createApiToken } from '../../e2e/permission-matrix/actors';
import { CommandLine, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { freezeLogClock, skipMinutes, skipSeconds } from '../../support/common/frozen-clock';
import { aConsumer } from '../../support/delivery/linked-projects';
import { expectProblem } from '../../support/http/problem';
import { unique } from '../../support/node/remote-world';
import { aWorld, type Session, type TestProject, type World } from '../../support/node/world';

let world: World;
let shell: CommandLine;
let auditToken: string;

freezeLogClock();
beforeAll(async () => {
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h', WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
  shell = CommandLine.in(world);
  auditToken = (await shell.cg('token', 'create', 'auditor', '--audit')).out.trim();
});
afterAll(async () => {
  shell.remove();
  await world.close();
});

const cgWith = (token: string, ...args: readonly string[]) => shell.with({ CG_TOKEN: token }, '', ...args);

async function aProduction({ id }: TestProject, creator: Session = world.admin): Promise<TestProject> {
  const request = world.as(creator, 'post', `/v1/projects/${id}/environments`).send({ name: 'production' });
  return (await request.expect(201)).body;
}

describe('an audit token', () => {
  it('works only while its owner is a system administrator, even in their own projects', async () => {
    const [owner, project] = [await world.aUser({ isAdmin: true }), await world.aProject()];
    await shell.cg('role', 'give', owner.email, 'admin', '-p', project.name);
    const accessToken = await createApiToken(world, owner, { scope: 'audit' });
    const paths = ['/v1/access-review', '/v1/audit/verify', `/v1/audit?projectId=${project.id}`];
    for (const path of paths) await world.as({ accessToken }, 'get', path).expect(200);
    await world.asAdmin('patch', `/v1/users/${owner.userId}`).send({ isAdmin: false }).expect(200);
    for (const path of paths) expectProblem(await world.as({ accessToken }, 'get', path), 403, 'forbidden');
  });

  it('finds the records of a deleted project and user by name, before and after they are purged', async () => {
    const project = await world.aProject();
    const author = await world.aMember(project, 'admin');
    const production = await aProduction(project, author);
    await world.as(author, 'put', `/v1/projects/${production.id}/secrets/login`).send({ value: 'x' }).expect(200);
    expect((await world.asAdmin('get', '/v1/activity').expect(200)).body.omitsDeletedProjects).toBeUndefined();
    await world.asAdmin('delete', `/v1/users/${author.userId}`).expect(204);
    await world.asAdmin('delete', `/v1/projects/${project.id}?include=environments`).expect(204);
    const record = `${author.email} (deleted)  ${project.name}/production (deleted)  applied`;
    const expectRecord = async (): Promise<void> => {
      for (const filter of [['-p', project.name], ['-p', `${project.name}/production`], ['--production']])
        for (const token of [auditToken, world.admin.accessToken])
          expect((await cgWith(token, 'audit', 'list', '--command', 'secret', ...filter)).out).toContain(record);
      expect((await shell.cg('activity', '--everywhere')).err).toContain('Deleted projects');
    };
    await expectRecord();
    skipMinutes(25 * 60);
    await eventually('the project is purged', async () => {
      const { body } = await world.asAdmin('get', '/v1/audit?command=project.remove').expect(200);
      return body.items.length === 2;
    });
    await expectRecord();
    expect(await cgWith(auditToken, 'audit', 'list', '-p', 'misspelled')).toMatchObject({
      code: 2,
      err: like(/not found/),
    });
  });
});

describe('the audit export of production', () => {
  const exportOf = async ({ name }: TestProject, ...args: readonly string[]) =>
    cgWith(auditToken, 'audit', 'list', '--production', '-p', name, '-o', 'csv', ...args);

  it('has the changes of access and the promoted configs, also after a rename, but nothing of staging', async () => {
    const [project, user, team] = [await world.aProject(), await world.aUser(), unique('équipe')];
    const commands = [
      'env create live',
      'env create staging',
      `team create ${team}`,
      `team add ${team} ${user.email}`,
      `role give team:${team} admin --all-environments`,
      'set limits 1 --infer-schema',
      'set menu 1 --infer-schema',
      'promote staging --yes',
      'promote live --yes',
      `role take team:${team}`,
    ];
    for (const command of commands)
      expect(await shell.with({ CG_PROJECT: project.name }, '', ...command.split(' '))).toMatchObject({ code: 0 });
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/environments`).expect(200);
    const live: TestProject = body.items.find(({ name }: TestProject) => name === 'live');
    await world.asAdmin('patch', `/v1/projects/${live.id}`).send({ name: 'retired' }).expect(200);
    await world.asAdmin('delete', `/v1/projects/${live.id}`).expect(204);

    const { code, out } = await exportOf(project);
    expect(code).toBe(0);
    const actions = [
      'create environment live',
      `add user ${user.email} to team ${team}`,
      `grant the role admin to team ${team} in all environments`,
      '(configs: limits, menu)',
      `revoke the role of team ${team}`,
      'delete environment retired',
    ];
    for (const action of actions) expect(out).toContain(action);
    expect(out).not.toMatch(/staging|create config|sign in/);
    expect((await exportOf(project, '--key', 'menu')).out).not.toContain(team);
    expect((await exportOf(project, '--user', user.email)).out).not.toContain(team);
    expect((await exportOf(project, '--command', 'team-role')).out.match(/"applied"/g)).toHaveLength(2);
  });

  it('marks the configs that a promotion deleted', async () => {
    const project = await world.aProject();
    await aProduction(project);
    const commands = [
      'set used 1 --infer-schema',
      'promote production --yes',
      'set menu 1 --infer-schema',
      'delete used --yes',
      'promote production --yes',
    ];
    for (const command of commands)
      expect(await shell.with({ CG_PROJECT: project.name }, '', ...command.split(' '))).toMatchObject({ code: 0 });
    const { out } = await exportOf(project, '--command', 'changeset');
    expect(out.match(/\(configs: .*\)/g)).toEqual(['(configs: menu, used (deleted))', '(configs: used)']);
  });

  it('names a deleted user in every action, and an erased one by the start of their ID', async () => {
    const [project, team] = [await world.aProject(), unique('sre')];
    const [admin, leaver] = [await world.aMember(project, 'admin'), await world.aMember(project, 'viewer')];
    await aProduction(project);
    await shell.cg('team', 'create', team);
    await shell.cg('team', 'add', team, leaver.email);
    await createApiToken(world, leaver, { name: 'laptop' });
    const tokensPath = `/v1/users/${leaver.userId}/tokens`;
    const [token] = (await world.asAdmin('get', tokensPath).expect(200)).body.items;
    await world.asAdmin('delete', `${tokensPath}/${token.id}`).expect(204);
    const expectActions = async (user: string, ...more: readonly string[]): Promise<void> => {
      const { out } = await exportOf(project);
      const actions = [
        `create user ${user}`,
        `grant the role viewer to user ${user}`,
        `add user ${user} to team ${team}`,
      ];
      for (const action of [...actions, ...more]) expect(out).toContain(`"${action}"`);
    };
    await expectActions(leaver.email, `revoke API token ""laptop"" of user ${leaver.email}`);

    await shell.cg('user', 'delete', leaver.email, '--yes');
    await expectActions(`${leaver.email} (deleted)`, `delete user ${leaver.email} (deleted)`);
    const grants = `/v1/audit?projectId=${project.id}&command=role`;
    const { body } = await world.asAdmin('get', grants).expect(200);
    expect(body.items[0].subject).toMatchObject({ name: null, formerName: leaver.email });
    const { text } = await world.as(admin, 'get', grants).expect(200);
    expect(text).not.toContain(leaver.email);
    expect(text).toContain(`to user ${leaver.email.split('@')[0]} (deleted)`);

    await shell.cg('user', 'erase', leaver.email, '--yes');
    const erased = `${leaver.userId.slice(0, 8)} (deleted)`;
    await expectActions(erased, `erase user ${erased}`, `revoke API token ""laptop"" of user ${erased}`);
    expect((await exportOf(project)).out).not.toContain(leaver.email);
  });

  it('has all records in CSV, and fails if a limit cuts it short', async () => {
    const project = await world.aProject();
    const { id } = await aProduction(project);
    const rotate = () => world.asAdmin('put', `/v1/projects/${id}/secrets/db`).send({ value: unique('value') });
    for (let n = 0; n < 51; n++) await rotate().expect(200);
    expect((await exportOf(project, '--command', 'secret')).out.match(/"applied"/g)).toHaveLength(51);
    expect(await exportOf(project, '--limit', '50')).toMatchObject({ code: 1, err: like(/Incomplete/) });
  });

  it('is refused to a project admin, who could get only a part of it', async () => {
    const project = await world.aProject();
    const admin = await world.aMember(project, 'admin');
    await aProduction(project, admin);
    const list = (query: string) => world.as(admin, 'get', `/v1/audit?production=true&${query}`);
    expectProblem(await list(`project=${project.name}`), 403, 'forbidden');
    expectProblem(await list(`projectId=${project.id}`), 400, 'validation-failed');
  });
});

describe('the access review', () => {
  it('has each project once across its pages', async () => {
    await Promise.all([world.aProject(), world.aProject(), world.aProject()]);
    const listIds = async (limit: number): Promise<readonly string[]> => {
      const ids: string[] = [];
      for (let cursor: string | undefined | null; cursor !== null;) {
        const { body } = await world.asAdmin('get', '/v1/access-review').query({ limit, cursor }).expect(200);
        ids.push(...body.items.map(({ projectId }: { projectId: string }) => projectId));
        cursor = body.nextCursor;
      }
      return ids;
    };
    const { body } = await world.asAdmin('get', '/v1/projects?include=environments&limit=200').expect(200);
    expect(await listIds(2)).toEqual(body.items.map(({ id }: { id: string }) => id));
  });

  it("lists a consumer's key for the configs that it may read, and keeps formulas out of a spreadsheet", async () => {
    const [owner, schema] = [await world.aProject(), await world.aSchema()];
    for (const key of ['kafka', 'redis']) await world.aConfig(owner, schema, key);
    const consumer = await aConsumer(world, owner, 'kafka', 'redis');
    await world.anApiKey(consumer, 'queue', ['ka*']);
    await world.anApiKey(consumer, 'unrelated', ['menu']);
    await createApiToken(world, await world.aMember(owner, 'editor'), { name: '=SUM(A1)' });
    const { out } = await cgWith(auditToken, 'access', '-p', owner.name, '-o', 'csv');
    expect(out).toMatch(
      /^\uFEFF"PROJECT","KIND","NAME","ROLE","VIA","USER","EXPIRES","CONFIGS","THROUGH","KEY LAST USED"\r\n/,
    );
    expect(out).toContain(`"token","'=SUM(A1)","editor","token"`);
    expect(out).toMatch(new RegExp(`"queue ….*","viewer","link-to-consumer",.*,"kafka","${consumer.name}"`));
    expect(out).not.toContain('unrelated');
    expect(await shell.cg('project', 'list', '-o', 'csv')).toMatchObject({ code: 2, err: like(/only works for/) });
  });
});

describe('a leaver', () => {
  it('leaves the keys that they created, also in a grace period, their webhooks and a list of approvers', async () => {
    const project = await world.aProject();
    const leaver = await world.aMember(project, 'admin');
    skipSeconds(1);
    const production = await aProduction(project, leaver);
    skipSeconds(1);
    const label = `${project.name}/production`;
    await cgWith(leaver.accessToken, 'api-key', 'create', 'laptop', '-p', label);
    const webhook = { url: 'http://127.0.0.1:9/private-path', events: ['rollout.halted'] };
    await world.as(leaver, 'post', `/v1/projects/${project.id}/webhooks`).send(webhook).expect(201);
    await world.anApiKey(production, 'of-another');
    await shell.cg('project', 'new-key', label, '--grace', '1h');
    await shell.cg('protect', label, '--approvers', leaver.email);
    const leftovers = like(
      new RegExp(
        `keep reading.*\\n.*${label} +default ….* replaced, and valid until .*\\n.*${label} +laptop ….* cg api-key revoke laptop .*\\n` +
          `.*keep sending.*\\n.* 127.0.0.1:9 +cg webhook delete .*\\n.*too few approvers.*\\n.*${label} +needs 1 approval, with nobody left`,
      ),
    );
    expect(await shell.cg('user', 'delete', leaver.email)).toMatchObject({ code: 2, err: leftovers });
    expect(await shell.cg('role', 'take', leaver.email, '-p', project.name)).toMatchObject({ code: 0, err: leftovers });
    expect(await shell.cg('user', 'delete', leaver.email, '--yes')).toMatchObject({ code: 0, err: leftovers });
    expect(await shell.cg('user', 'leftovers', leaver.email)).toMatchObject({ code: 0, out: leftovers });
    expect((await shell.cg('access', '-p', label)).out).toMatch(new RegExp(`laptop .* ${leaver.email} \\(deleted\\)`));
  });

  it('leaves keys and webhooks in a deleted project, which can be restored', async () => {
    const project = await world.aProject();
    const leaver = await world.aMember(project, 'admin');
    await aProduction(project, leaver);
    await cgWith(leaver.accessToken, 'api-key', 'create', 'laptop', '-p', project.name);
    const addWebhook = (port: number) =>
      world
        .as(leaver, 'post', `/v1/projects/${project.id}/webhooks`)
        .send({ url: `http://127.0.0.1:${port}/`, events: ['rollout.halted'] })
        .expect(201);
    await addWebhook(9);
    await shell.cg('webhook', 'delete', (await addWebhook(7)).body.id, '-p', project.name, '--yes');
    await shell.cg('project', 'delete', project.name, '--yes');
    const leftovers = ['user', 'leftovers', leaver.email];
    expect(JSON.parse((await shell.cg(...leftovers, '-o', 'json')).out)).toMatchObject({
      apiKeys: [
        { project: project.name, name: 'laptop', isProjectDeleted: true },
        { project: `${project.name}/production`, name: 'default', isProjectDeleted: true },
      ],
      webhooks: [{ host: '127.0.0.1:9', isProjectDeleted: true }],
    });
    expect((await shell.cg(...leftovers)).out).toMatch(/laptop .* works again if this deleted project is restored/);
  });

  it("is reported when they leave a team, which the members of the team's projects can look up", async () => {
    const [project, leaver, team] = [await world.aProject(), await world.aUser(), unique('team')];
    await shell.cg('team', 'create', team);
    await shell.cg('team', 'add', team, leaver.email);
    await shell.cg('role', 'give', `team:${team}`, 'admin', '-p', project.name);
    await cgWith(leaver.accessToken, 'api-key', 'create', 'laptop', '-p', project.name);
    const [viewer, stranger] = [await world.aMember(project, 'viewer'), await world.aUser()];
    expect((await cgWith(viewer.accessToken, 'team', 'list', team)).out).toContain(leaver.email);
    expect(await cgWith(stranger.accessToken, 'team', 'list', team)).toMatchObject({ code: 2 });
    expect((await shell.cg('team', 'remove', team, leaver.email)).err).toContain('cg api-key revoke laptop');
  });
});
