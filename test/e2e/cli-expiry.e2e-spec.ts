import { changeRequests } from '../../apps/server/src/change-requests/core/change-request.table';
import { ConsensusService } from '../../apps/server/src/consensus/consensus.service';
import { LogClock } from '../../apps/server/src/consensus/log-clock';
import { CommandLine } from '../support/command-line';
import { eventually } from '../support/eventually';
import { ValueChanges } from '../support/value-changes';
import { aWorld } from '../support/world';
import type { TestSchema, World } from '../support/world';

let world: World;
let schema: TestSchema;
let shell: CommandLine;
let config: ValueChanges;

/** The node's clock stands still, so that a busy machine cannot make a step late. */
let nowMs = Date.now();

beforeAll(async () => {
  jest.spyOn(LogClock.prototype, 'now', 'get').mockImplementation(() => nowMs);
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  schema = await world.aSchema({}, 'anything');
});
afterAll(() => world.close());
beforeEach(async () => {
  config = new ValueChanges(world, await world.aProject(), 'app');
  shell = CommandLine.in(world, config.project);
});
afterEach(() => shell.remove());

/** Runs `cg set` with an expiry, then `meanwhile`, and then lets the node's timer expire the change. */
async function setTemporarily(args: readonly string[], meanwhile: () => Promise<void>): Promise<void> {
  const until = nowMs + 3_600_000;
  expect(await shell.cg('set', ...args, '--until', new Date(until).toISOString())).toMatchObject({ code: 0 });
  const { untilBy: id = '' } = await config.read();
  await meanwhile();
  nowMs = until;
  // A change without values counts as ended before its time, so wait until the node has removed it.
  await eventually(() => !world.app.get(ConsensusService).state.of(changeRequests).get(id));
  expect(await config.request(id)).toMatchObject({ state: 'ended' });
}

it('removes the list entry that cg set added, and keeps that of a colleague', async () => {
  await config.create({ hosts: ['a'] }, schema.id);
  await setTemporarily(['app#/hosts/-', 'mine'], async () => {
    expect((await config.put({ hosts: ['a', 'mine', 'theirs'] })).status).toBe(200);
  });
  expect(await config.content()).toEqual({ hosts: ['a', 'theirs'] });
});

it('keeps a config that cg set created if a colleague deleted it and created it again', async () => {
  await setTemporarily(['app', '{"on": true}', '--schema', 'anything'], async () => {
    await world.asAdmin('delete', config.path).expect(204);
    await config.create({ on: true }, schema.id);
  });
  expect(await config.read()).toMatchObject({ content: { on: true }, version: 3 });
});
