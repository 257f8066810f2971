import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../support/cli/command-line';
import type { World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
afterAll(() => shell.remove());

it('a pipeline sets up a project with a manage token, and an editor gets a new config into production', async () => {
  const project = await world.aProject();
  const [author, reviewer, outsider] = [await world.aUser(), await world.aUser(), await world.aUser()];
  shell = CommandLine.in(world, project);
  const production = `${project.name}/production`;
  const cgAs =
    (token: string) =>
    (...args: readonly string[]) =>
      shell.with({ CG_TOKEN: token }, '', ...args);
  const created = await shell.cg('token', 'create', project.name, '--manage');
  expect(created).toMatchObject({ code: 0, err: like(/^Created a manage token/) });
  const [pipeline, editor] = [cgAs(created.out.trim()), cgAs(author.accessToken)];

  await pipeline('env', 'create', 'production');
  const giveRole = (email: string) => pipeline('role', 'give', email, 'editor', '--all-environments');
  for (const { email } of [author, reviewer]) expect(await giveRole(email)).toMatchObject({ code: 0 });
  const infer = () => editor('set', 'app', '{"port":1}', '--infer-schema');
  expect(await infer()).toMatchObject({ code: 2, err: like(/Ask an admin .* let editors create configs/) });

  const delegate = () =>
    pipeline('project', 'delegate', project.name, '--editors-create-configs', '--all-environments');
  const protect = () => pipeline('protect', production, '--approvers', reviewer.email);
  // The second round shows that the script can be repeated after production is protected.
  for (let round = 0; round < 2; round++) {
    expect(await giveRole(author.email)).toMatchObject({ code: 0 });
    expect(await delegate()).toMatchObject({ code: 0, err: like(/Editors can create configs in .*\/production\./) });
    expect(await protect()).toMatchObject({ code: 0, err: expect.not.stringContaining('Warning') });
  }
  expect(await giveRole(outsider.email)).toMatchObject({
    code: 2,
    err: like(/Could not change production: A manage token cannot change the roles of production/),
  });

  expect(await infer()).toMatchObject({ code: 2, err: like(/--schema any-json to allow any content/) });
  expect(await editor('set', 'app', '{"port":1}', '--schema', 'any-json')).toMatchObject({ code: 0 });
  mkdirSync(join(shell.folder, 'configs'));
  shell.write('configs/limits.json', '{"max":5}');
  expect(await editor('apply', 'configs', '--infer-schema')).toMatchObject({
    code: 2,
    err: like(/The built-in schema any-json allows any content/),
  });
  shell.write('configs/.schemas.yaml', 'limits: any-json\n');
  expect(await editor('apply', 'configs')).toMatchObject({ code: 0 });

  expect(await editor('promote', 'production', '--request')).toMatchObject({ code: 0 });
  const [{ id }] = JSON.parse((await editor('requests', '-p', production, '-o', 'json')).out) as [{ id: string }];
  expect(await cgAs(reviewer.accessToken)('approve', id, '--yes')).toMatchObject({ code: 0 });
  expect(await editor('publish', id)).toMatchObject({ code: 0 });
  expect((await editor('get', 'limits', '--raw', '-p', production)).out).toBe('{"max":5}\n');
  expect((await pipeline('audit', 'list')).out).toMatch(
    /admins cannot create projects like it, editors can create configs/,
  );
});
