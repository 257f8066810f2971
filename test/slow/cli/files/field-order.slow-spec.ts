import { CommandLine } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { replace, ValueChanges } from '../../../support/changes/value-changes';
import type { World } from '../../../support/node/world';

let world: World;
let gateway: ValueChanges;
let shell: CommandLine;

const initial = { routes: { users: 1, legacy: 2 }, filters: [{ name: 'a', last: true }], port: 80 };
const inserted = { ...initial, routes: { users: 1, news: 3, legacy: 2 } };

function apply(content: object, ...flags: readonly string[]) {
  shell.write('configs/gateway.json', JSON.stringify(content));
  return shell.cg('apply', 'configs', ...flags);
}

const expectOnServer = async (content: object): Promise<void> =>
  expect(JSON.stringify(await gateway.content())).toBe(JSON.stringify(content));

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  gateway = new ValueChanges(world, await world.aProject(), 'gateway');
  await gateway.create(initial, (await world.aSchema({})).id);
  shell = CommandLine.in(world, gateway.project);
  await shell.cg('pull', 'configs');
});
afterEach(() => shell.remove());

describe('cg apply keeps the position of a new field', () => {
  it("when it merges the server's changes", async () => {
    await shell.cg('set', 'gateway#/routes/legacy', '4');
    await apply({ first: true, ...inserted });
    await expectOnServer({ first: true, ...initial, routes: { users: 1, news: 3, legacy: 4 } });
  });

  it('in a change request, also in a list entry and at the top level', async () => {
    const nested = { ...inserted, filters: [{ name: 'a', order: 1, last: true }, { name: 'b' }] };
    for (const content of [nested, { first: true, ...nested, routes: { admin: 0, ...nested.routes } }]) {
      await apply(content, '--publish-on-approval');
      await expectOnServer(content);
    }
  });

  it('in a scheduled change, which only a change of the same object outdates', async () => {
    const { out, err } = await apply(inserted, '--at', '+1h', '-o', 'json');
    const { id } = JSON.parse(out) as { id: string };
    expect(err).toMatch(/replaces gateway#\/routes as a whole/);
    await gateway.patch([replace('/port', 81)]).expect(201);
    expect(await gateway.request(id)).toMatchObject({ isBehind: false });
    await gateway.patch([replace('/routes/users', 5)]).expect(201);
    expect(await gateway.request(id)).toMatchObject({ isBehind: true });
  });

  it('in a scheduled change that follows the expiry of a value elsewhere in the config', async () => {
    const temporaryId = await gateway.open([replace('/port', 81)], {
      until: new Date(Date.now() + 1_800_000).toISOString(),
    });
    const { id } = JSON.parse((await apply(inserted, '--at', '+1h', '-o', 'json')).out) as { id: string };
    await gateway.expire(temporaryId).expect(200);
    expect(await gateway.request(id)).toMatchObject({ isBehind: false, items: [{ content: inserted }] });
  });

  it("without making another change's temporary value permanent", async () => {
    const until = new Date(Date.now() + 3_600_000).toISOString();
    const id = await gateway.open([replace('/routes/users', 5)], { until });
    await apply(inserted, '--publish-on-approval');
    await gateway.expire(id).expect(200);
    await expectOnServer(inserted);
  });
});
