import { chatEventTypes } from '@config-guardian/values';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '../../../../libs/client/src';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { unique, type World } from '../../../support/node/world';

let world: World;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(() => void (shell = CommandLine.in(world)));
afterEach(() => shell.remove());

/** Runs a command that must succeed, and returns its output. */
async function cg(...args: readonly string[]): Promise<string> {
  const { code, out, err } = await shell.cg(...args);
  if (code !== 0) throw new Error(`cg ${args.join(' ')}: ${err}`);
  return out.trim();
}

it('sets up a project for a team: schema, config, user, role and token', async () => {
  const [shop, schema, ada] = [unique('shop'), unique('service'), `${unique('ada')}@example.com`];
  const apiKey = await cg('project', 'create', shop, '--description', 'sells');
  expect(apiKey).toMatch(/^cfg_.{43}$/);
  expect(await cg('project', 'list')).toMatch(new RegExp(`^${shop} .* …${apiKey.slice(-4)} +sells +no$`, 'm'));
  expect(await cg('schema', 'create', schema, '{"properties": {"port": {"type": "integer"}}}')).toContain(schema);
  await cg('set', 'web', '{"port": 1}', '--schema', schema, '-p', shop);
  const read = await world.http('get', '/v1/read/web').set('X-API-Key', apiKey).expect(200);
  expect(read.body.content).toEqual({ port: 1 });

  shell.write('schema.yaml', 'properties:\n  port:\n    type: string\n');
  const breaking = await shell.cg('schema', 'change', schema, '-f', 'schema.yaml');
  const broken = /^1 config would no longer be valid\.\n  .+ web#\/port must be string, is integer\n$/;
  expect(breaking).toMatchObject({ code: 1, out: '', err: like(broken) });
  shell.write('schema.yaml', 'properties:\n  port:\n    type: integer\n    minimum: 1\n');
  expect(await cg('schema', 'change', schema, '-f', 'schema.yaml')).toMatch(/^Updated schema .* to version 2\.$/);
  expect(JSON.parse(await cg('schema', 'get', schema))).toMatchObject({ properties: { port: { minimum: 1 } } });
  const schemas = JSON.parse(await cg('schema', 'list', '-o', 'json')) as readonly { name: string }[];
  expect(schemas.map(({ name }) => name)).toContain(schema);

  const password = 'correct horse battery';
  expect(await shell.with({}, password, 'user', 'create', ada, '--password-stdin')).toMatchObject({ code: 0 });
  await cg('role', 'give', ada, 'viewer', '-p', shop);
  expect(await shell.cg('role', 'give', ada, 'editor', '-p', shop)).toMatchObject({ err: like(/\(was viewer\)/) });
  expect(await cg('role', 'list', '-p', shop)).toMatch(new RegExp(`^${ada} +editor$`, 'm'));
  const session = await world.logIn(ada, password);
  const adaEnv = { CG_TOKEN: session.accessToken };
  const tokenResult = await shell.with(adaEnv, '', 'token', 'create', 'from CI', '--days', '3');
  expect(tokenResult).toMatchObject({ code: 0, out: like(/^cgt_/), err: like(new RegExp(`for ${shop}`)) });
  const tokenEnv = { CG_TOKEN: tokenResult.out.trim() };
  expect(await shell.with(tokenEnv, '', 'set', 'web#/port', '2')).toMatchObject({ code: 0 });
  expect((await shell.with(adaEnv, '', 'token', 'list')).out).toMatch(/^from CI /m);
  expect(await shell.with(adaEnv, '', 'token', 'revoke', 'from CI')).toMatchObject({
    code: 2,
    err: like(/would revoke API token from CI\.\n.*used.*cannot be undone.*Add --yes/s),
  });
  expect(await shell.with(tokenEnv, '', 'list')).toMatchObject({ code: 0 });
  expect(await shell.with(adaEnv, '', 'token', 'revoke', 'from CI', '--yes')).toMatchObject({ code: 0 });
  expect(await shell.with(tokenEnv, '', 'list')).toMatchObject({ code: 4 });
  await cg('role', 'take', ada, '-p', shop);
  expect(await shell.with(adaEnv, '', 'list')).toMatchObject({
    code: 2,
    err: like(/You are not a member of any project/),
  });
  expect(await shell.with(adaEnv, '', 'token', 'create', 'nightly', '--everywhere')).toMatchObject({ code: 0 });
  expect(await shell.cg('user', 'delete', ada)).toMatchObject({
    code: 2,
    err: like(/would delete user .* revoke their API tokens: nightly\.\n.*Add --yes/s),
  });
  expect(await shell.cg('user', 'delete', ada, '--yes')).toMatchObject({
    code: 0,
    err: like(/To restore it before .*, run: cg user restore/),
  });
  expect(await cg('user', 'list', '--deleted')).toContain(ada);
  await cg('user', 'restore', ada);
  await world.logIn(ada, password);
  await cg('user', 'delete', ada, '--yes');
  expect(await shell.cg('user', 'delete', ada, '--yes')).toMatchObject({ code: 2, err: like(/User .* was not found/) });

  const next = await cg('project', 'new-key', shop, '--grace', '1h');
  for (const key of [apiKey, next]) await world.http('get', '/v1/read/web').set('X-API-Key', key).expect(200);
});

it('lets a project administrator create schemas for the project', async () => {
  const [project, name] = [await world.aProject(), unique('menu')];
  const adminEnv = { CG_TOKEN: (await world.aMember(project, 'admin')).accessToken };
  expect(await shell.with(adminEnv, '', 'schema', 'create', name, 'true')).toMatchObject({ code: 0 });
  expect(await cg('schema', 'list', '-p', project.name)).toMatch(new RegExp(`^${name} .* ${project.name}$`, 'm'));
  const viewer = { CG_TOKEN: (await world.aMember(project, 'viewer')).accessToken };
  const viewerResult = await shell.with(viewer, '', 'schema', 'create', unique('menu'), 'true');
  expect(viewerResult).toMatchObject({ code: 2, err: like(/need the admin role in this project/) });
});

it('rollback restores a deleted config', async () => {
  const project = await world.aProject();
  await world.aConfig(project, await world.aSchema(), 'web', { port: 7 });
  const flags = ['-p', project.name];
  const preview = await shell.cg('delete', 'web', ...flags);
  expect(preview).toMatchObject({
    code: 2,
    err: like(new RegExp(`would delete web \\(version 1\\) from ${project.name}`)),
  });
  const { err } = await shell.cg('delete', 'web', '--yes', ...flags);
  expect(err).toBe(`Deleted web from ${project.name}. To restore it, run: cg restore web -p ${project.name}\n`);
  for (const command of [
    ['get', 'web'],
    ['set', 'web', '{"port": 1}'],
    ['set', 'web#/port', '1'],
  ])
    expect(await shell.cg(...command, ...flags)).toMatchObject({
      code: 2,
      err: like(/It was deleted by .*\. To restore it, run: cg restore web -p /),
    });
  expect(await cg('restore', 'web', ...flags)).toBe('Restored web from version 1. It is now at version 3.');
  expect(await cg('get', 'web#/port', ...flags)).toBe('7');
});

it('role take lists the environment roles that it removes, and how to undo all of them', async () => {
  const project = await world.aProject();
  const { email } = await world.aMember(project, 'viewer');
  const production = `${project.name}/production`;
  await cg('env', 'create', 'production', '-p', project.name);
  await cg('role', 'give', email, 'editor', '-p', production);
  const { err } = await shell.cg('role', 'take', email, '-p', project.name);
  expect(err).toContain(`${email} is no longer viewer of ${project.name}, editor of ${production}.`);
  const [, undo = ''] = /To undo this, run: (.*)\n$/.exec(err) ?? [];
  expect(await shell.bash(undo, {})).toMatchObject({ code: 0 });
  expect(await cg('role', 'list', '-p', production)).toMatch(new RegExp(`^${email} +editor$`, 'm'));
  expect(await cg('role', 'list', '-p', project.name)).toMatch(new RegExp(`^${email} +viewer$`, 'm'));
});

it('project delete previews what it removes, and project restore restores all of it', async () => {
  const project = await world.aProject();
  await world.aConfig(project, await world.aSchema(), 'web', { port: 7 });
  await cg('env', 'create', 'production', '-p', project.name);
  await cg('promote', 'production', '-p', project.name);
  const preview = await shell.cg('project', 'delete', project.name);
  expect(preview).toMatchObject({
    code: 2,
    out: '',
    err: like(/It has 1 config\.\n.*production: 1 config, no running instances/),
  });
  const deleted = await shell.cg('project', 'delete', project.name, '--yes');
  expect(deleted).toMatchObject({
    code: 0,
    err: like(/To restore it before .*, run: cg project restore.*\nIts history stays/),
  });
  expect(await shell.cg('list', '-p', project.name)).toMatchObject({
    code: 2,
    err: like(/Project ".*" was not found/),
  });
  expect(await cg('project', 'list', '--deleted')).toContain(project.name);
  expect(await shell.cg('project', 'restore', project.name)).toMatchObject({
    code: 0,
    err: like(/It is NOT protected, nor .* run: cg protect .* --all-environments/),
  });
  const production = `${project.name}/production`;
  expect(await cg('get', 'web#/port', '-p', production)).toBe('7');

  await cg('project', 'delete', production, '--yes');
  expect(await cg('project', 'list', '--deleted')).toContain(production);
  await cg('env', 'create', 'production', '-p', project.name);
  expect(await shell.cg('project', 'restore', production)).toMatchObject({
    code: 2,
    err: like(/another one, add --name NEW$/m),
  });
  await cg('project', 'restore', production, '--name', 'live');
  expect(await cg('get', 'web#/port', '-p', `${project.name}/live`)).toBe('7');

  await cg('protect', `${project.name}/live`);
  expect(await shell.cg('project', 'delete', project.name)).toMatchObject({ out: '', err: like(/live is protected/) });
});

it('schema delete lists the configs that use the schema, and schema restore restores it', async () => {
  const [project, schema] = [await world.aProject(), await world.aSchema()];
  await cg('env', 'create', 'production', '-p', project.name);
  await cg('set', 'web', '{"port": 1}', '--schema', schema.name, '-p', `${project.name}/production`);
  const used = await shell.cg('schema', 'delete', schema.name, '--yes');
  expect(used.err).toContain(`Configs use it: web in ${project.name}/production.`);
  await cg('delete', 'web', '--yes', '-p', `${project.name}/production`);
  const deleted = await shell.cg('schema', 'delete', schema.name, '--yes');
  expect(deleted).toMatchObject({ code: 0, err: like(/To restore it before .*, run: cg schema restore/) });
  expect(await cg('schema', 'list', '--deleted')).toContain(schema.name);
  expect(await cg('schema', 'list', '--deleted', '-p', (await world.aProject()).name)).toBe('');
  await cg('schema', 'restore', schema.name, '--name', `${schema.name} again`);
  expect(await cg('schema', 'list')).toContain(`${schema.name} again`);
  expect(await shell.cg('schema', 'restore', schema.name)).toMatchObject({
    err: like(/No deleted schema ".*" can be restored/),
  });
});

it('project rename changes the name by which the project is found', async () => {
  const { name: old } = await world.aProject();
  const name = unique('renamed');
  expect(await shell.cg('project', 'rename', old, name)).toEqual({
    code: 0,
    out: '',
    err: `Renamed ${old} to ${name}.\n`,
  });
  expect(await shell.cg('list', '-p', name)).toMatchObject({ code: 0 });
  expect(await shell.cg('list', '-p', old)).toMatchObject({ code: 2, err: like(/Project ".*" was not found/) });
  const otherProject = await world.aProject();
  expect(await shell.cg('project', 'rename', name, otherProject.name)).toMatchObject({ code: 2, out: '' });
});

it('project create and rename treat PROJECT/NAME as an environment', async () => {
  const { id, name } = await world.aProject();
  await world.asAdmin('post', `/v1/projects/${id}/environments`).send({ name: 'prod' }).expect(201);
  await cg('project', 'rename', `${name}/prod`, `${name}/production`);
  const { body } = await world.asAdmin('get', `/v1/projects/${id}/environments`).expect(200);
  expect(body.items).toMatchObject([{ name: 'production' }]);
  const created = await shell.cg('project', 'create', `${name}/production`);
  expect(created).toMatchObject({ code: 2, out: '', err: like(/must not contain "\/"/) });
});

it('schema create and change print the warnings about keywords that have no effect', async () => {
  const name = unique('typo');
  const warned = { code: 0, err: 'Warning: /maximun is ignored: unknown keyword. Did you mean maximum?\n' };
  expect(await shell.cg('schema', 'create', name, '{"maximun": 5}')).toMatchObject(warned);
  expect(await shell.cg('schema', 'change', name, '{"maximun": 6}')).toMatchObject(warned);
});

it('user password revokes the old password and its sessions', async () => {
  const { email, password, refreshToken } = await world.aUser();
  const next = 'another horse battery';
  const changed = await shell.with({}, `${next}\n`, 'user', 'password', email, '--password-stdin');
  expect(changed).toMatchObject({ code: 0, out: '', err: like(/^Reset the password of .*, who must log in again\./) });
  await world.http('post', '/v1/auth/refresh').send({ refreshToken }).expect(401);
  await world.http('post', '/v1/auth/login').send({ email, password }).expect(401);
  await world.logIn(email, next);
  const short = await shell.with({}, 'short', 'user', 'password', email, '--password-stdin');
  expect(short).toMatchObject({ code: 2, out: '', err: like(/password/) });
  await world.logIn(email, next);
  const unknownUser = await shell.with({}, next, 'user', 'password', 'nobody@example.com', '--password-stdin');
  expect(unknownUser).toMatchObject({ code: 2, err: like(/User nobody@example\.com was not found/) });
});

it('user password names the API tokens that it leaves, and revokes them with --revoke-tokens', async () => {
  const user = await world.aUser();
  const { body } = await world.as(user, 'post', `/v1/users/${user.userId}/tokens`).send({ name: 'deploy' }).expect(201);
  const useToken = () => world.as({ accessToken: body.token }, 'get', '/v1/auth/me');
  const reset = (...flags: readonly string[]) =>
    shell.with({}, 'another horse battery\n', 'user', 'password', user.email, '--password-stdin', ...flags);
  expect(await reset()).toMatchObject({ code: 0, err: like(/were not revoked: deploy\. .* --revoke-tokens/) });
  await useToken().expect(200);
  expect(await reset('--revoke-tokens')).toMatchObject({ code: 0, err: like(/Revoked their API tokens/) });
  await useToken().expect(401);
});

it('webhook create --chat includes environments, and --format slack gets the same events from the server', async () => {
  const { id, name } = await world.aProject();
  await world.asAdmin('post', `/v1/projects/${id}/environments`).send({ name: 'live' }).expect(201);
  const create = async (...flags: string[]) =>
    JSON.parse(await cg('webhook', 'create', `${world.url}/chat`, '-o', 'json', ...flags));
  expect(await create('--chat', '-p', name)).toMatchObject({
    format: 'slack',
    includeEnvironments: true,
    events: expect.arrayContaining(['request.opened', 'request.failed', 'config.emergency', 'rollout.halted']),
  });
  expect(
    await create('--chat', '-p', `${name}/live`, '--events', 'rollout.halted,secret.rotated', 'webhook.disabled'),
  ).toMatchObject({
    includeEnvironments: false,
    events: ['rollout.halted', 'secret.rotated', 'webhook.disabled'],
  });
  expect(await create('--format', 'slack', '-p', name)).toMatchObject({
    includeEnvironments: false,
    events: chatEventTypes,
  });
});

it('webhook masks a chat URL except in JSON, and still finds the webhook by its URL', async () => {
  const flags = ['-p', (await world.aProject()).name];
  const url = `${world.url}/services/T000/B000/credential-of-the-chat`;
  const results = [await shell.cg('webhook', 'create', url, '--format', 'slack', ...flags)];
  expect(JSON.parse(await cg('webhook', 'list', '-o', 'json', ...flags))).toMatchObject([{ url }]);
  const commands = [['list'], ['new-secret', url], ['delete', url], ['delete', url, '--yes'], ['list', '--deleted']];
  for (const command of [...commands, ['restore', url]]) results.push(await shell.cg('webhook', ...command, ...flags));
  for (const { out, err } of results) {
    expect(out + err).toContain(`${world.url}/…chat`);
    expect(out + err).not.toContain('credential');
  }
});

it('webhook delete shows how to restore the webhook, and webhook restore does so', async () => {
  const flags = ['-p', (await world.aProject()).name];
  const url = `${world.url}/hook`;
  await cg('webhook', 'create', url, ...flags);
  const deleted = await shell.cg('webhook', 'delete', url, '--yes', ...flags);
  expect(deleted).toMatchObject({ code: 0, err: like(/To restore it before .*, run: cg webhook restore/) });
  expect(await cg('webhook', 'list', '--deleted', ...flags)).toContain(url);
  await cg('webhook', 'restore', url, ...flags);
  expect(await cg('webhook', 'list', ...flags)).toMatch(/hook .* on /);
  await cg('webhook', 'new-secret', url, ...flags);
  expect((await shell.cg('webhook', 'list', ...flags)).err).toMatch(/also signed with the old secret until/);
});

it('webhook restore says that a paused webhook is still off', async () => {
  const { id: projectId, name } = await world.aProject();
  const [path, url] = [`/v1/projects/${projectId}/webhooks`, `${world.url}/hook`];
  const { body } = await world.asAdmin('post', path).send({ url }).expect(201);
  await world.asAdmin('patch', `${path}/${body.id}`).send({ enabled: false }).expect(200);
  await world.asAdmin('delete', `${path}/${body.id}`).expect(204);
  expect(await shell.cg('webhook', 'restore', url, '-p', name)).toMatchObject({ code: 0, err: like(/hook is off/) });
});

it('lists a replaced default key with its own use and its expiry, and protects it from an immediate rotation', async () => {
  const { name, apiKey } = await world.aProject();
  await cg('project', 'new-key', name, '--grace', '1h');
  await world
    .http('post', '/v1/watch/applied')
    .set('X-API-Key', apiKey)
    .send({ app: 'a', instance: 'b', index: 1 })
    .expect(204);
  const replaced = { hint: apiKey.slice(-4), instanceCount: 1, recentlyUsed: true, expiresAt: expect.any(String) };
  expect(JSON.parse(await cg('api-key', 'list', '-p', name, '-o', 'json'))).toMatchObject([
    { name: 'default', instanceCount: 0, lastUsedOn: null, recentlyUsed: false, replacedKeys: [replaced] },
  ]);
  expect(await cg('api-key', 'list', '-p', name)).toMatch(/^default \(replaced\) .* 1 +\d{4}-\S+ +\d{4}-\S+$/m);
  expect(await shell.cg('project', 'new-key', name)).toMatchObject({ code: 2, err: like(/locks out 1 instance/) });
});

it('asks for --yes only to revoke the API key that instances use', async () => {
  const { name } = await world.aProject();
  const apiKey = await cg('api-key', 'create', 'web', '--configs', 'web, web-*', '--configs', 'mail', '-p', name);
  await world
    .http('post', '/v1/watch/applied')
    .set('X-API-Key', apiKey)
    .send({ app: 'a', instance: 'b', index: 1 })
    .expect(204);
  expect(await cg('api-key', 'list', '-p', name)).toMatch(/^web +mail,web,web-\* .* 1 +\d{4}-.*$/m);
  expect(await shell.cg('project', 'new-key', name)).toMatchObject({ code: 0, err: like(/stay valid: web\./) });
  expect(await shell.cg('api-key', 'revoke', 'web', '-p', name)).toMatchObject({
    code: 2,
    err: like(/locks out 1 instance/),
  });
  await cg('api-key', 'revoke', 'web', '--yes', '-p', name);
  await world.http('get', `/v1/read/${apiKey}`).expect(401);
});

it('treats revoking an API key that an anonymous client has used as risky', async () => {
  const { name, apiKey: defaultKey } = await world.aProject();
  const namedKey = await cg('api-key', 'create', 'curl', '-p', name);
  for (const [apiKey, command] of [
    [namedKey, ['api-key', 'revoke', 'curl', '-p', name]],
    [defaultKey, ['project', 'new-key', name]],
  ] as const) {
    await world.http('get', `/v1/read/${apiKey}`).expect(200);
    expect(await shell.cg(...command)).toMatchObject({
      code: 2,
      err: like(/a client that used [^]*--accept key-in-use/),
    });
    await world.http('get', `/v1/read/${apiKey}`).expect(200);
    expect(await shell.cg(...command, '--accept', 'key-in-use')).toMatchObject({ code: 0 });
    await world.http('get', `/v1/read/${apiKey}`).expect(401);
  }
  await cg('project', 'new-key', name);
});

it('delete, apply --prune, promote and new-key report how many instances are affected', async () => {
  const project = await world.aProject();
  const schema = await world.aSchema();
  for (const key of ['web', 'mail']) await world.aConfig(project, schema, key, { port: 7 });
  const flags = ['-p', project.name];
  const production = await cg('env', 'create', 'production', ...flags);
  const services = await Promise.all(
    [project.apiKey, production].map((apiKey) => connect({ urls: world.url, apiKey, app: 'shop', waitMs: 60_000 })),
  );
  try {
    const promoted = await shell.cg('promote', 'production', ...flags);
    expect(promoted).toMatchObject({
      code: 0,
      err: like(/^production is in use by 1 running instance\. To undo the promotion/),
    });
    expect(await shell.cg('delete', 'web', ...flags)).toMatchObject({
      code: 2,
      err: like(/Delivered to 1 running instance/),
    });
    expect(await shell.cg('project', 'new-key', project.name)).toMatchObject({
      code: 2,
      out: '',
      err: like(/locks out 1 instance .*\n.*--grace 24h/),
    });
    await cg('pull', 'configs', ...flags);
    rmSync(join(shell.folder, 'configs/mail.json'));
    for (const service of services) service.get('mail');
    services[0]?.get('web');
    const refusal = { code: 2, err: like(/1 running instance of shop[^]*add --accept deletes-followed-config/) };
    for (const deletion of [
      ['apply', 'configs', '--prune', ...flags],
      ['promote', 'production', ...flags],
      ['delete', 'web', '--yes', ...flags],
      ['project', 'delete', project.name, '--yes'],
    ]) {
      expect(await shell.cg(...deletion)).toMatchObject(refusal);
      expect(await shell.cg(...deletion, '--accept', 'deletes-followed-config')).toMatchObject({ code: 0 });
    }
  } finally {
    await Promise.all(services.map((service) => service.close()));
  }
});
