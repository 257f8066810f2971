import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, World } from '../../../support/node/world';
import { editRequest } from '../../../support/changes/change-requests';

let world: World;
let project: TestProject;
let schemaId: string;
let shell: CommandLine;
let staging: string;
let production: string;

const post = (path: string, body: object = {}) => world.asAdmin('post', path).send(body);
const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
const configOf = (projectId: string, key = 'app') => get(`/v1/projects/${projectId}/configs/${key}`);
const overridesOf = (projectId: string, key = 'app') => get(`/v1/projects/${projectId}/configs/${key}/overrides`);
const promote = (projectId: string, body?: object) => post(`/v1/projects/${projectId}/promotions`, body);
const change = (...items: readonly object[]) => post('/v1/changesets', { title: 'Change', items });
const creation = (key: string, content: unknown, projectId = project.id) => ({
  projectId,
  key,
  operation: 'create',
  schemaId,
  content,
});
const patch = (projectId: string, path: string, value: unknown) => ({
  projectId,
  key: 'app',
  operation: 'patch',
  patch: [{ op: 'add', path, value }],
});
const grant = (projectId: string, userId: string, role: string) =>
  post(`/v1/projects/${projectId}/roles`, { userId, role }).expect(201);
const protect = (projectId: string) =>
  world.asAdmin('put', `/v1/projects/${projectId}/protection`).send({ approvals: 1 }).expect(200);

async function promoteEverywhere(content: unknown): Promise<void> {
  await change(creation('app', content)).expect(201);
  for (const id of [staging, production]) await promote(id).expect(200);
}

beforeAll(async () => {
  world = await sharedWorld();
  schemaId = (await world.aSchema({})).id;
});
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
  const create = async (name: string): Promise<string> =>
    (await post(`/v1/projects/${project.id}/environments`, { name }).expect(201)).body.id;
  [staging, production] = [await create('staging'), await create('production')];
});
afterEach(() => shell.remove());

describe('promoting from staging', () => {
  const fromStaging = ['promote', 'production', '--from', 'staging'];
  const include = [{ key: 'app', pointer: '/on' }];

  it('copies only the named field, and then names it while the two differ', async () => {
    await promoteEverywhere({ on: false, other: false });
    await change(patch(staging, '', { on: true, other: true }), creation('app.b', 1, staging)).expect(201);
    const copied = { code: 0, out: 'update app 2\n    /on false → true\n' };
    expect(await shell.cg(...fromStaging, 'app#/on', '--dry-run')).toMatchObject(copied);
    expect(await shell.cg(...fromStaging, 'app#/on')).toMatchObject(copied);
    expect((await configOf(production)).content).toEqual({ on: true, other: false });
    expect(JSON.parse((await shell.cg(...fromStaging, 'app#/on', '-o', 'json')).out).changesets).toEqual([]);
    await change(patch(staging, '/on', false)).expect(201);
    expect((await shell.cg(...fromStaging)).err).toMatch(
      /production different from staging:\n +app#\/on true, not false/,
    );

    await protect(production);
    const { out } = await shell.cg(...fromStaging, 'app#/other', '--at', '+1h', '--until', '+1h', '-o', 'json');
    expect(JSON.parse(out)).toMatchObject({
      state: 'open',
      publishAt: like(/Z$/),
      until: like(/Z$/),
      items: [{ projectId: production, changes: [{ pointer: '/other' }] }],
    });
  });

  it.each(['--at', '--until'])('refuses %s if it would not cover a path that is the same now', async (option) => {
    await promoteEverywhere({ on: true, other: false });
    await change(patch(staging, '/other', true)).expect(201);
    expect(await shell.cg(...fromStaging, 'app#/other', 'app#/on', option, '+1h')).toEqual({
      code: 2,
      out: '',
      err: like(/app#\/on is already the same[^]*use cg set/),
    });
  });

  it('accepts a removal that was already promoted', async () => {
    await promoteEverywhere({ on: false, gone: 1 });
    await change(patch(staging, '', { on: true }), patch(production, '', { on: false })).expect(201);
    expect(await shell.cg(...fromStaging, 'app#/gone', 'app#/on')).toEqual({
      code: 0,
      out: like(/false → true/),
      err: like(/app#\/gone is already the same/),
    });
  });

  it('warns if an included text does not reach the target, and previews the overrides that a merge leaves', async () => {
    await promoteEverywhere('a\nb\nc\n');
    await change(patch(staging, '', 'A\nb\nc\n'), patch(production, '', 'a\nb\nlive\n')).expect(201);
    const including = [...fromStaging, '--include', 'app#', '--no-merge-text'];
    expect(await shell.cg(...including)).toMatchObject({ code: 2, out: '' });
    expect(await shell.cg(...including, '--yes')).toMatchObject({
      code: 0,
      err: like(/^Warning: .* keeps its override of app.*Nothing was promoted to production\.\n$/s),
    });
    const { err } = await shell.cg(...fromStaging, '--dry-run');
    expect(err.match(/(?<=^ +)[+-]\w+$/gm)).toEqual(['-c', '+live']);
  });

  it('names a copied field that the base project has since reverted', async () => {
    await promoteEverywhere({ on: false });
    await change(patch(project.id, '/on', true)).expect(201);
    await shell.cg('promote', 'production', 'app#/on', '--accept', 'override-created');
    await change(patch(project.id, '/on', false)).expect(201);
    expect((await shell.cg('promote', 'production')).err).toMatch(/keep \S*production different[^]*true, not false/);
  });

  it('refuses all paths if one cannot be promoted, and warns of older values', async () => {
    await promoteEverywhere({ on: false, sale: false, list: [1] });
    await change(patch(project.id, '/on', true), patch(staging, '/list', [2]), creation('new', {}, staging)).expect(
      201,
    );
    await promote(production).expect(200);
    expect(await shell.cg(...fromStaging)).toMatchObject({ code: 2, err: like(/app gets older values/) });
    await shell.cg('set', 'app#/sale', 'true', '--until', '+1h', '-p', staging);
    for (const [argument, message] of [
      ['app', /cannot be mixed/],
      ['app#/typo', /exists in neither/],
      ['app#/list/0', /is part of one value/],
      ['app#/sale', /is temporary/],
      ['new#/a', /new was created in staging/],
      ['--strict', /app#\/on gets an older value/],
    ] as const)
      expect(await shell.cg(...fromStaging, 'app#/on', argument)).toMatchObject({ code: 2, err: like(message) });
    expect((await configOf(production)).version).toBe(2);
  });

  it('leaves a conflicting text behind base, and tells the author and the reviewer why', async () => {
    await promoteEverywhere('a\nb\nc\n');
    await change(patch(project.id, '', 'A\nB\nc\n'), patch(production, '', 'a\nlive\nc\n'), creation('new', 1)).expect(
      201,
    );
    await promote(staging).expect(200);
    const { out, ...result } = await shell.cg(
      ...fromStaging,
      '--publish-on-approval',
      '--note',
      'Go.',
      '--yes',
      '-o',
      'json',
    );
    expect(result).toEqual({ code: 0, err: like(/app is not promoted.*same lines.*--keep-conflicts/) });
    expect(await get(`/v1/requests/${JSON.parse(out).id}`)).toMatchObject({
      note: like(/^Go\.\n\n.*app is not promoted.*same lines/),
      items: [{ key: 'new' }],
    });
    expect(await shell.cg(...fromStaging, '--no-merge-text', '--request')).toMatchObject({
      code: 0,
      err: like(/Omit --no-merge-text/),
    });
    expect(await configOf(production)).toMatchObject({ version: 2, baseVersion: 1 });
    const { code, err } = await shell.cg(...fromStaging, '--keep-conflicts');
    expect([code, err.match(/(?<=^ +)[+-]\w+$/gm)]).toEqual([0, ['-B', '+live']]);
    expect(await configOf(production)).toMatchObject({ content: 'A\nlive\nc\n', baseVersion: 2 });
  });

  it('names the overrides that stay behind, and --include takes one along in one changeset', async () => {
    await promoteEverywhere({ on: false, host: 'base' });
    await change(patch(staging, '', { on: true, host: 'stage' }), patch(production, '/host', 'live')).expect(201);
    const plain = await shell.cg(...fromStaging);
    expect(plain).toMatchObject({ code: 0, err: like(/stay in staging:\n +app#\/on true, not false\n.*app#\/host/) });
    expect(plain.err).not.toMatch(/up to date/);
    const { code, out, err } = await shell.cg(...fromStaging, '--include', 'app#/on', '-o', 'json');
    expect({ code, err }).toEqual({
      code: 0,
      err: like(/stay in staging:\n +app#\/host "stage", not "base"\nTo take/),
    });
    const { changesets } = JSON.parse(out);
    expect(changesets).toMatchObject([
      { items: [project.id, staging, production].map((projectId) => ({ projectId })) },
    ]);
    expect((await configOf(project.id)).content).toEqual({ on: true, host: 'base' });
    expect((await configOf(production)).content).toEqual({ on: true, host: 'live' });
    for (const id of [staging, production]) expect(await overridesOf(id)).toMatchObject([{ pointer: '/host' }]);

    const { items, reverts } = (await post(`/v1/activity/${changesets[0].index}/undo`).expect(200)).body;
    await post('/v1/changesets', { title: 'Undo', items, reverts }).expect(201);
    expect(await overridesOf(staging)).toMatchObject([{ pointer: '/on' }, { pointer: '/host' }]);
    expect(await overridesOf(production)).toMatchObject([{ pointer: '/host' }]);
  });

  it('takes an override along in one change request if a project is protected', async () => {
    await promoteEverywhere({ on: false });
    await change(patch(staging, '/on', true)).expect(201);
    await protect(production);
    expect((await promote(production, { from: 'staging', include })).body.code).toBe('approval-required');
    const opened = await shell.cg(...fromStaging, '--include', 'app#/on', '--request', '-o', 'json');
    const { id, hash, items } = JSON.parse(opened.out);
    expect(items).toMatchObject([{ errors: [] }, { errors: [] }, { errors: [] }]);
    const reviewer = await world.aUser();
    for (const projectId of [project.id, staging, production]) await grant(projectId, reviewer.userId, 'editor');
    for (const action of ['approve', 'publish'])
      await world.as(reviewer, 'post', `/v1/requests/${id}/${action}`).send({ hash }).expect(200);
    expect((await configOf(production)).content).toEqual({ on: true });
    expect([await overridesOf(staging), await overridesOf(production)]).toEqual([[], []]);
  });

  describe('a change request with an included override', () => {
    const content = { on: true, password: { $secret: 'db' } };
    let request: { id: string; hash: string };
    const setSecret = (projectId: string, value: string) =>
      world.asAdmin('put', `/v1/projects/${projectId}/secrets/db`).send({ value });

    async function approveAndPublish({ id, hash }: typeof request) {
      const reviewer = await world.aUser();
      for (const projectId of [project.id, staging, production]) await grant(projectId, reviewer.userId, 'editor');
      await world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
      return post(`/v1/requests/${id}/publish`, { hash });
    }

    beforeEach(async () => {
      for (const id of [project.id, staging, production]) await setSecret(id, 'old');
      await promoteEverywhere({ ...content, on: false });
      await change(patch(staging, '/on', true)).expect(201);
      await protect(production);
      request = JSON.parse((await shell.cg(...fromStaging, '--include', 'app#/on', '--request', '-o', 'json')).out);
      await setSecret(project.id, 'new').expect(200);
    });

    it('is published after a secret rotation in the base project, and leaves no overrides', async () => {
      expect((await approveAndPublish(request)).body).toMatchObject({ state: 'published' });
      expect(await configOf(project.id)).toMatchObject({ content, version: 3 });
      expect((await configOf(production)).content).toEqual(content);
      expect([await overridesOf(staging), await overridesOf(production)]).toEqual([[], []]);
    });

    it('leaves no overrides if it is edited after the rotation', async () => {
      const items = [];
      for (const projectId of [project.id, staging, production]) {
        const { version } = await configOf(projectId);
        items.push({ projectId, key: 'app', operation: 'update', content, expectedVersion: version });
      }
      const edit = editRequest(world, world.admin, request.id, { title: 'Edited', items });
      expect((await approveAndPublish((await edit).body)).body).toMatchObject({ state: 'published' });
      expect([await overridesOf(staging), await overridesOf(production)]).toEqual([[], []]);
    });

    it('is rejected if the base config was also written', async () => {
      await change(patch(project.id, '/port', 1)).expect(201);
      expect((await approveAndPublish(request)).body).toMatchObject({ code: 'version-conflict' });
      expect((await configOf(production)).version).toBe(1);
    });
  });

  it('takes along a config that exists only in staging', async () => {
    await change(creation('app', { on: true }, staging)).expect(201);
    await promote(production, { from: 'staging', include: [{ key: 'app', pointer: '' }] }).expect(200);
    expect((await configOf(production)).content).toEqual({ on: true });
    expect([await overridesOf(staging), await overridesOf(production)]).toEqual([[], []]);
  });

  it('rejects including a value that is no override, a source that is behind base, and a missing role', async () => {
    await promoteEverywhere({ on: false, port: 1 });
    const body = { from: 'staging', include };
    const errorOf = async (input: object, status: number) =>
      (await promote(production, input).expect(status)).body.errors[0];
    expect(await errorOf(body, 400)).toMatchObject({ pointer: '/include/0', message: like(/not an override/) });
    await change(patch(staging, '/on', true)).expect(201);
    expect(await errorOf({ include }, 400)).toMatchObject({ pointer: '/include' });
    expect(await errorOf({ ...body, include: [{ ...include[0], expectedVersion: 1 }] }, 409)).toMatchObject({
      message: like(/since the preview/),
    });
    const viewer = await world.aMember(project, 'viewer');
    for (const id of [staging, production]) await grant(id, viewer.userId, 'editor');
    await world.as(viewer, 'post', `/v1/projects/${production}/promotions`).send(body).expect(403);
    await change(patch(project.id, '/port', 2)).expect(201);
    expect(await errorOf(body, 409)).toMatchObject({ message: like(/behind base/) });
    expect((await configOf(production)).version).toBe(1);
  });

  it('does not claim that production is up to date if staging has nothing', async () => {
    await change(creation('app', { on: false })).expect(201);
    expect(await shell.cg(...fromStaging)).toMatchObject({
      out: '',
      err: like(/^Nothing to promote: staging has no configs/),
    });
  });
});

it('promote skips and names a config that holds a temporary value', async () => {
  await promoteEverywhere({ level: 'info' });
  const until = new Date(Date.now() + 3_600_000).toISOString();
  await post('/v1/requests', { title: 'Debug', until, items: [patch(project.id, '/level', 'debug')] }).expect(201);
  for (const flags of [[], ['--request']])
    expect(await shell.cg('promote', 'production', '--yes', ...flags)).toEqual({
      code: 0,
      out: '',
      err: like(/\nSkipped app: it holds a temporary value in .*\nNothing was promoted to production\.\n$/),
    });
  expect((await configOf(production)).content).toEqual({ level: 'info' });
});

describe('replace', () => {
  it('changes more configs than fit in a changeset with one command, each once', async () => {
    const items = Array.from({ length: 201 }, (_, n) => creation(`k${n}`, 'db.example.com'));
    for (const batch of [items.slice(0, 200), items.slice(200)]) await change(...batch).expect(201);
    const replaced = await shell.cg('replace', 'db.example.com', 'new-db.example.com', '--yes');
    expect(replaced).toMatchObject({ code: 0, err: 'Changed 201 configs.\n' });
    expect(await shell.cg('replace', 'db.example.com', 'new-db.example.com', '--yes')).toMatchObject({
      code: 0,
      err: like(/^No value contains .*, except as part of "new-db/),
    });
    for (const key of ['k0', 'k98', 'k99'])
      expect(await configOf(project.id, key)).toMatchObject({ content: 'new-db.example.com', version: 2 });
  });

  it('skips and lists matches inside a longer number, and --no-whole replaces them', async () => {
    await change(creation('app', ['10.0.0.1', '10.0.0.12'])).expect(201);
    const command = ['replace', '10.0.0.1', '10.0.0.9'];
    expect(await shell.cg(...command, '--yes')).toMatchObject({
      code: 0,
      err: like(/longer word or number.*add --no-whole:\n +app: "10.0.0.12"\nChanged 1 config/),
    });
    expect((await configOf(project.id)).content).toEqual(['10.0.0.9', '10.0.0.12']);
    expect((await shell.cg(...command, '--no-whole', '--yes')).err).toMatch(
      /longer word or number.*\n.*\nChanged 1 config\.\n$/,
    );
  });

  const propose = async (find: string, replace: string): Promise<{ projectId: string }[]> =>
    (await post('/v1/replacements', { find, replace, projectIds: [production, project.id, staging] }).expect(200)).body
      .items;

  it('creates no overrides in environments that were up to date, and promotes nothing else', async () => {
    await promoteEverywhere({ host: 'old', port: 1 });
    await change(patch(project.id, '/port', 2)).expect(201);
    await promote(staging).expect(200);
    await change(...(await propose('old', 'new'))).expect(201);
    expect(await overridesOf(staging)).toEqual([]);
    expect((await configOf(production)).content).toEqual({ host: 'new', port: 1 });
    const withoutBase = (await propose('new', 'newer')).filter(({ projectId }) => projectId === staging);
    await change(...withoutBase).expect(201);
    expect(await overridesOf(staging)).toMatchObject([{ pointer: '/host', value: 'newer' }]);
  });

  it('rejects a base version that the changeset does not create', async () => {
    await promoteEverywhere({ host: 'old' });
    const update = { key: 'app', operation: 'update', content: { host: 'old' }, expectedVersion: 1 };
    const inStaging = { ...update, projectId: staging, baseVersion: 2 };
    await change(inStaging).expect(400);
    await change(inStaging, { ...update, projectId: project.id }).expect(409);
  });
});

const needsScope = { code: 2, err: like(/Nothing was changed.*--all-environments.*--base-only/s) };

it('protect and safeguards skip no environment unasked', async () => {
  expect(await shell.cg('protect', project.name)).toMatchObject(needsScope);
  expect(await shell.cg('safeguards', project.name, '--size-guard')).toMatchObject(needsScope);
  expect(await get(`/v1/projects/${project.id}/protection`)).toMatchObject({ approvals: 0 });
  expect((await shell.cg('safeguards', project.name)).out).toContain('Size guard: off');
});

it('protect --base-only names the environments that stay open, and --all-environments protects them', async () => {
  await protect(staging);
  expect(await shell.cg('protect', project.name, '--base-only')).toMatchObject({
    code: 0,
    err: like(/\/production is NOT protected/),
  });
  expect((await shell.cg('env', 'list')).out).toMatch(
    /PROTECTED\n(?=.*production [^\n]* no\n)(?=.*staging [^\n]* yes\n)/s,
  );
  expect(await shell.cg('protect', project.name, '--all-environments')).toMatchObject({ code: 0 });
  expect(await get(`/v1/projects/${production}/protection`)).toMatchObject({ approvals: 1 });
});

it('role give names the roles that stay, and --all-environments changes those that the caller may', async () => {
  const [ada, owner] = [await world.aMember(project, 'admin'), await world.aMember(project, 'admin')];
  await grant(production, ada.userId, 'admin');
  await grant(production, owner.userId, 'admin');
  const { email } = await get(`/v1/users/${ada.userId}`);
  const demote = (...flags: readonly string[]) =>
    shell.with({ CG_TOKEN: owner.accessToken }, '', 'role', 'give', email, 'viewer', ...flags);
  expect(await demote()).toMatchObject(needsScope);
  expect(await demote('--base-only')).toMatchObject({
    code: 0,
    err: like(/still admin of \S+\/production\.\n.*\/staging is unchanged/),
  });
  expect(await demote('--all-environments')).toMatchObject({
    code: 2,
    err: like(/now viewer of \S+\/production.*Could not change staging/s),
  });
  expect((await world.as(ada, 'get', `/v1/projects/${production}`)).body.myRole).toBe('viewer');
});

it('a user with a role only in an environment, and their API token, find it as PROJECT/ENVIRONMENT', async () => {
  await promoteEverywhere({ port: 1 });
  const user = await world.aUser();
  await grant(production, user.userId, 'viewer');
  const cg = (...args: readonly string[]) => shell.with({ CG_TOKEN: user.accessToken }, '', ...args);
  const label = `${project.name}/production`;
  expect(await cg('get', 'app#/port', '-p', label)).toMatchObject({ code: 0, out: '1\n' });
  expect((await cg('project', 'list')).out).toMatch(new RegExp(`PROTECTED\\n${label} +viewer .* no\\n$`));
  expect(await cg('env', 'list')).toMatchObject({ code: 0, out: like(/^NAME .*\nproduction .*\n$/) });
  const { body: token } = await world
    .as(user, 'post', `/v1/users/${user.userId}/tokens`)
    .send({ name: 'deploy' })
    .expect(201);
  expect(await shell.with({ CG_TOKEN: token.token }, '', 'get', 'app#/port', '-p', label)).toMatchObject({
    out: '1\n',
  });
  const { body } = await world.as(user, 'get', `/v1/projects?include=environments-without-base&q=${project.name}`);
  expect(body.items).toMatchObject([{ id: production, parentName: project.name }]);
});
