import { findDisagreements, flagConfigs } from '../../../conformance/flag-vectors';
import { CommandLine } from '../../../support/cli/command-line';
import type { TestProject, World } from '../../../support/node/world';
import { sharedWorld } from '../../../support/runner/shared-node';

let world: World;
let project: TestProject;
let shell: CommandLine;
beforeEach(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

it('cg flag check agrees with the shared vectors, and fails for a missing flag', async () => {
  const schema = await world.aSchema({});
  for (const [key, content] of Object.entries(flagConfigs)) await world.aConfig(project, schema, key, content);
  const answers: Readonly<Record<string, boolean>> = { 'on\n': true, 'off\n': false };
  const check = (...args: readonly string[]) => shell.cg('flag', 'check', ...args);
  expect(
    await findDisagreements(
      async ({ path, id }) => answers[(await check(path, ...(id === undefined ? [] : [id]))).out],
    ),
  ).toEqual([]);
  expect(await check('flags#/typo', 'acme')).toMatchObject({ code: 2, out: '' });
});

it('an inferred schema accepts only well-formed flags', async () => {
  await shell.cg('set', 'flags', '{"beta": {"$flag": {"enabled": true}}}', '--infer-schema');
  const set = async (field: string, json: string) => (await shell.cg('set', `flags#/beta/$flag/${field}`, json)).code;
  for (const percent of ['0.07', '33.33', '100']) expect(await set('percent', percent)).toBe(0);
  expect([await set('percent', '10.005'), await set('denny', '[]'), await set('allow', '[7]')]).toEqual([1, 1, 1]);
});

it('refuses to turn a boolean into a flag', async () => {
  await world.aConfig(project, await world.aSchema({}), 'flags', { beta: false });
  expect(await shell.cg('set', 'flags', '{"beta": {"$flag": {"enabled": false}}}')).toMatchObject({
    code: 2,
    err: expect.stringContaining('turns the boolean flags#/beta into a flag'),
  });
});
