import {
  aContext,
  addConfig,
  addSchema,
  aConfigMachine,
  consensusOf,
  root,
} from '../../../../../test/support/content/config-machine';
import { Deadline } from '../../common/deadline';
import { parseSettings } from '../../common/settings/settings';
import { deleteConfig } from './commands/delete-config.command';
import { ConfigList } from './config-list';

/** Enough configs for a search to take more than two time slices on the mocked clock. */
const count = 11_000;
const keyOf = (index: number): string => `k${String(index).padStart(5, '0')}${index % 3000 === 2999 ? '-X' : ''}`;

/** Creates the keys k00000, k00001, and so on, all with content 1. Every 3,000th key ends in -X. */
function aMachineWithManyConfigs() {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  for (let index = 0; index < count; index++) addConfig(machine, 'p1', keyOf(index), 's');
  addConfig(machine, 'p2', 'other-X', 's');
  return machine;
}

describe('searching many configs', () => {
  const machine = aMachineWithManyConfigs();
  const list = new ConfigList(consensusOf(machine), parseSettings({}));
  const search = async (query: object) => {
    const { items, nextCursor } = await list.list('p1', { limit: 50, q: '-x', ...query }, aContext());
    return { keys: items.map(({ key }) => key), nextCursor };
  };

  /** On a real clock the search would finish within one time slice, so advance the mocked clock by 3 ms per reading. */
  beforeEach(() => {
    let now = performance.now();
    jest.spyOn(performance, 'now').mockImplementation(() => (now += 3));
  });
  afterEach(() => jest.restoreAllMocks());

  it('pages through all matches', async () => {
    const first = await search({ limit: 2 });
    expect(first.keys).toEqual(['k02999-X', 'k05999-X']);
    expect(await search({ limit: 2, cursor: first.nextCursor })).toEqual({ keys: ['k08999-X'], nextCursor: null });
    expect(await search({ limit: 3 })).toMatchObject({ nextCursor: null });
    expect(await search({ prefix: 'k05' })).toEqual({ keys: ['k05999-X'], nextCursor: null });
  });

  it('yields to the event loop and stops at the request deadline', async () => {
    let turns = 0;
    let ticker = setImmediate(function turn() {
      turns += 1;
      ticker = setImmediate(turn);
    });
    await search({ q: 'zz' });
    clearImmediate(ticker);
    expect(turns).toBeGreaterThan(2);
    const late = list.list('p1', { limit: 50, q: 'zz' }, aContext('root', { deadline: Deadline.after(0) }));
    await expect(late).rejects.toMatchObject({ code: 'timeout' });
  });

  it('resumes after a deleted config and sees changes to keys it has not reached yet', async () => {
    const pending = search({});
    for (let index = 0; index < 2_000; index++) {
      machine.run(deleteConfig, { projectId: 'p1', key: keyOf(index), expectedVersion: null, ifMatch: null }, root);
    }
    machine.run(deleteConfig, { projectId: 'p1', key: 'k08999-X', expectedVersion: null, ifMatch: null }, root);
    addConfig(machine, 'p1', 'k09000-X', 's');
    expect(await pending).toEqual({ keys: ['k02999-X', 'k05999-X', 'k09000-X'], nextCursor: null });
  });
});
