import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ChangesetWriter } from '../../../apps/server/src/changes/changesets/changeset-writer';
import { connect } from '../../../libs/client/src';
import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { aWorld, type World } from '../../support/node/world';

let world: World;
beforeAll(async () => {
  world = await aWorld();
});
afterAll(() => world.close());

it.each([
  ['--in-parts', 5, 1_000_000],
  ['--stages', 1, 10],
])(
  'cg apply --prune %s deletes an unread config after its first step has started a health window',
  async (flag, count, length) => {
    const project = await world.aProject();
    const schema = await world.aSchema(true);
    for (const key of ['web', 'old']) await world.aConfig(project, schema, key, { port: 80 });
    const deletion = {
      title: 'Preview',
      dryRun: true,
      items: [{ projectId: project.id, key: 'old', operation: 'delete' }],
    };
    await using resources = new AsyncDisposableStack();
    const shell = resources.adopt(CommandLine.in(world, project), (each) => each.remove());
    await shell.cg('pull', 'configs');
    rmSync(join(shell.folder, 'configs/old.json'));
    for (let n = 0; n < count; n++) shell.write(`configs/new-${n}.json`, JSON.stringify('x'.repeat(length)));

    // The instance starts after the validation, which its late answer could fail on a busy machine. The first step
    // returns only once the server can no longer ask it.
    const writer = world.app.get(ChangesetWriter);
    const write = writer.write.bind(writer);
    const spy = jest.spyOn(writer, 'write').mockImplementationOnce(async (...args) => {
      const service = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop' });
      resources.defer(() => service.close());
      const result = await write(...args);
      await eventually('the risk', async () => {
        const { text } = await world.asAdmin('post', '/v1/changesets').send(deletion);
        return text.includes('which may read it');
      });
      return result;
    });
    resources.defer(() => spy.mockRestore());

    expect(await shell.cg('apply', 'configs', '--prune', '--infer-schema', flag)).toMatchObject({ code: 0 });
    await world.asAdmin('get', `/v1/projects/${project.id}/configs/old`).expect(404);
  },
);
