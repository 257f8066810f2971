import { CommandLine, like } from '../../support/cli/command-line';
import { type Session, unique, type World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  shell = CommandLine.in(world);
});
afterAll(() => shell.remove());

const cgAs = ({ accessToken }: Session, ...args: readonly string[]) =>
  shell.with({ CG_TOKEN: accessToken }, '', ...args);

it('sets up teams and a template twice, and lets a developer start a protected service from it', async () => {
  const [template, service, developers, sre] = [unique('template'), unique('service'), unique('dev'), unique('sre')];
  const [developer, reviewer] = [await world.aUser(), await world.aUser()];
  const setup = [
    ['team', 'create', developers, '--if-missing'],
    ['team', 'create', sre, '--if-missing'],
    ['team', 'add', developers, developer.email],
    ['team', 'add', sre, reviewer.email],
    ['project', 'create', template, '--if-missing'],
    ['env', 'create', 'production', '-p', template, '--if-missing'],
    ['role', 'give', `team:${sre}`, 'admin', '-p', template, '--all-environments'],
    ['role', 'give', `team:${developers}`, 'admin', '-p', template],
    ['role', 'give', `team:${developers}`, 'editor', '-p', `${template}/production`],
  ];
  for (const args of [...setup, ...setup]) expect([args, await shell.cg(...args)]).toMatchObject([args, { code: 0 }]);
  expect(await shell.cg('team', 'create', sre)).toMatchObject({ code: 2, err: like(/Another team has this name/) });
  const inOtherCase = await shell.cg('team', 'create', sre.toUpperCase(), '--if-missing');
  expect(inOtherCase).toMatchObject({ code: 2, err: like(/has this name in another case/) });
  const protection = await shell.cg('protect', `${template}/production`, '--approvers', `team:${sre}`);
  expect(protection.out).toContain(`Approvers: team:${sre}.`);

  const create = ['project', 'create', service, '--like', template];
  expect(await cgAs(developer, ...create)).toMatchObject({ code: 2, err: like(/cg project delegate/) });
  const [{ id: templateId }] = (await world.asAdmin('get', `/v1/projects?q=${template}`)).body.items;
  await world.asAdmin('put', `/v1/projects/${templateId}/delegation`).send({ adminsCopyProject: true }).expect(200);
  expect(await cgAs(developer, ...create)).toEqual({
    code: 0,
    out: like(new RegExp(`^${service}  cfg_.{43}\\n$`)),
    err:
      `Created ${service} like ${template}.\nEnvironments: production (protected).\n` +
      `You get no API key for ${service}/production. An admin there creates one with cg project new-key.\n`,
  });
  expect(await cgAs(developer, ...create, '--if-missing')).toMatchObject({ code: 0, out: '' });
  const stranger = ['project', 'create', (await world.aProject()).name, '--like', template, '--if-missing'];
  expect(await cgAs(developer, ...stranger)).toMatchObject({ code: 2, err: like(/in which you have no role/) });

  const inheriting = await cgAs(developer, 'env', 'create', 'prod-us', '-p', service);
  expect(inheriting).toMatchObject({ code: 0, err: like(/protected from the start/) });
  const europe = await cgAs(reviewer, 'env', 'create', 'prod-eu', '--like', 'production', '-p', service);
  expect(europe).toMatchObject({ code: 0, out: like(/^cfg_.{43}\n$/) });
  expect((await cgAs(developer, 'env', 'list', '-p', service)).out).toMatch(/^prod-eu +editor +\S+ +yes$/m);
  expect((await cgAs(developer, 'team', 'list', sre)).out).toContain(`admin of ${service}/prod-eu\n`);
  expect((await shell.cg('audit', 'list', '-p', service)).out).toContain(`create project ${service} like ${template}`);

  expect(await shell.cg('team', 'delete', developers, '--yes')).toMatchObject({ code: 2, err: like(/has a role in/) });
  expect(await shell.cg('role', 'take', `team:${developers}`, '-p', template)).toMatchObject({ code: 0 });
  expect((await shell.cg('role', 'list', '--teams', '-p', `${template}/production`)).out).not.toContain(developers);
  expect(await shell.cg('team', 'remove', developers, developer.email)).toMatchObject({ code: 0 });
  expect(await cgAs(developer, 'project', 'list')).toMatchObject({ code: 0, out: '' });
});

it('never claims that a user has lost a role that they keep through a team', async () => {
  const [project, team, { email }] = [(await world.aProject()).name, unique('dev'), await world.aUser()];
  await shell.cg('team', 'create', team);
  await shell.cg('team', 'add', team, email);
  await shell.cg('role', 'give', `team:${team}`, 'admin', '-p', project);

  const taken = await shell.cg('role', 'take', email, '-p', project);
  const given = await shell.cg('role', 'give', email, 'viewer', '-p', project);
  expect({ taken, given }).toMatchObject({
    taken: { code: 2, err: like(new RegExp(`has no direct role .* through these teams: ${team}\\.`)) },
    given: { code: 0, err: like(new RegExp(`is still admin of ${project} through the team ${team}\\.`)) },
  });
});

it('names the environment roles of a user without a direct role, but not the teams of other users', async () => {
  const [project, team, { email }] = [(await world.aProject()).name, unique('sre'), await world.aUser()];
  await shell.cg('env', 'create', 'production', '-p', project);
  await shell.cg('team', 'create', team);
  await shell.cg('role', 'give', `team:${team}`, 'admin', '-p', project);
  await shell.cg('role', 'give', email, 'admin', '-p', `${project}/production`);

  const { code, err } = await shell.cg('role', 'take', email, '-p', project);
  expect(code).toBe(2);
  expect(err).toContain(`is admin of ${project}/production. To remove that role, use -p ${project}/production.`);
  expect(err).not.toContain(team);

  const token = (await shell.cg('token', 'create', unique('pipeline'), '--manage', '-p', project)).out.trim();
  await shell.cg('role', 'give', email, 'viewer', '-p', project);
  expect(await shell.with({ CG_TOKEN: token }, '', 'role', 'take', email, '-p', project)).toMatchObject({
    code: 0,
    err: like(new RegExp(`cannot see whether .* teams: ${team}\\.`)),
  });
});
