import { CommandLine } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';

it('explains why an inferred schema rejects a placeholder in cg set', async () => {
  const world = await sharedWorld();
  const project = await world.aProject();
  const shell = CommandLine.in(world, project);
  const setPlaceholder = async (key: string, ...flags: readonly string[]): Promise<string> =>
    (await shell.cg('set', `${key}#/port`, `\${PORT:10}`, ...flags)).err;
  try {
    await shell.cg('set', 'orders', '{"port":10}', '--infer-schema');
    for (const flags of [[], ['--request']])
      expect(await setPlaceholder('orders', ...flags)).toContain(`list both in the schema ${project.name}.orders`);
    await world.aConfig(project, await world.aSchema(), 'web', { port: 10 });
    expect(await setPlaceholder('web')).toMatch(/is string\W*$/);
  } finally {
    shell.remove();
  }
});
