import { CommandLine, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { unique, type World } from '../../support/node/world';

let world: World;
let shell: CommandLine;

beforeAll(async () => {
  world = await sharedWorld();
  shell = CommandLine.in(world);
});
afterAll(() => shell.remove());

it('cluster remove shows the cluster and asks before it sends the request', async () => {
  // Other tests share the node, and can make it report a problem for a moment.
  const status = await eventually('the cluster is healthy', async (seen) => {
    const result = seen(await shell.cg('cluster', 'status', '-o', 'json'));
    return result.code === 0 && result;
  });
  const { nodeId } = JSON.parse(status.out).cluster;
  const question = like(/leader +healthy[^]*Add --yes/);
  expect(await shell.cg('cluster', 'remove', nodeId)).toMatchObject({ code: 2, err: question });
  expect(await shell.cg('cluster', 'remove', nodeId, '--yes')).toMatchObject({ code: 2, err: like(/only voter/) });
});

it('cluster status checks URLs without a login, and exits with 1 if one is not ready', async () => {
  const result = await shell.with({ CG_TOKEN: '' }, '', 'cluster', 'status', world.url, `${world.url}/wrong`);
  expect(result).toMatchObject({ code: 1, out: like(/\d is ready\.\n.*wrong is not ready\.\n {2}\S/) });
  expect(result.out).toMatch(/^Cluster ID [\da-f-]{36}, cluster version \d+: http\S+\d$/m);
});

it('audit list shows a write of cg api, and reports when it omits records', async () => {
  const name = unique('audited');
  const created = await shell.with({}, JSON.stringify({ name }), 'api', '/v1/projects', '--input', '-');
  expect(JSON.parse(created.out)).toMatchObject({ name });
  const row = new RegExp(`^INDEX.*\n.*@\\S+ +${name} +applied +create project.*\n$`);
  expect(await shell.cg('audit', 'list', '-p', name)).toEqual({ code: 0, out: like(row), err: '' });
  expect(await shell.cg('audit', 'list', '-n', '1')).toMatchObject({ out: like(/^.*\n.*\n$/), err: like(/--limit/) });
});

it('api fails for an error response, and for a path outside the API', async () => {
  expect(await shell.cg('api', '/v1/missing')).toMatchObject({ code: 2, out: '' });
  expect(await shell.cg('api', '/ready')).toMatchObject({ code: 2, err: like(/must start with \/v1\//) });
});
