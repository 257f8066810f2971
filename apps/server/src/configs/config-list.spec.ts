import {
  aContext,
  addConfig,
  addSchema,
  aConfigMachine,
  consensusOf,
  root,
} from '../../../../test/support/config-machine';
import { Deadline } from '../common/deadline';
import { parseEnvironment } from '../common/settings/env';
import { deleteConfig } from './commands/delete-config.command';
import { ConfigList } from './config-list';

/** Enough configs for a search to take more than two time slices on the mocked clock. */
const count = 11_000;
const keyOf = (each: number): string => `k${String(each).padStart(5, '0')}${each % 3000 === 2999 ? '-X' : ''}`;

/** Creates the keys k00000, k00001, and so on, all with content 1. Every 3,000th key ends in -X. */
function aMachineWithMany() {
  const machine = aConfigMachine();
  addSchema(machine, 's');
  for (let each = 0; each < count; each++) addConfig(machine, 'p1', keyOf(each), 's');
  addConfig(machine, 'p2', 'other-X', 's');
  return machine;
}

describe('searching many configs', () => {
  const machine = aMachineWithMany();
  const list = new ConfigList(consensusOf(machine), parseEnvironment({}));
  const found = async (query: object) => {
    const { items, nextCursor } = await list.list('p1', { limit: 50, q: '-x', ...query }, aContext());
    return { keys: items.map(({ key }) => key), nextCursor };
  };

  /** On a real clock the search would finish within one time slice, so advance this one by 3 ms per reading. */
  beforeEach(() => {
    let now = performance.now();
    jest.spyOn(performance, 'now').mockImplementation(() => (now += 3));
  });
  afterEach(() => jest.restoreAllMocks());

  it('pages through all matches', async () => {
    const first = await found({ limit: 2 });
    expect(first.keys).toEqual(['k02999-X', 'k05999-X']);
    expect(await found({ limit: 2, cursor: first.nextCursor })).toEqual({ keys: ['k08999-X'], nextCursor: null });
    expect(await found({ limit: 3 })).toMatchObject({ nextCursor: null });
    expect(await found({ prefix: 'k05' })).toEqual({ keys: ['k05999-X'], nextCursor: null });
  });

  it('yields to the event loop and stops at the request deadline', async () => {
    let turns = 0;
    let other = setImmediate(function turn() {
      turns += 1;
      other = setImmediate(turn);
    });
    await found({ q: 'zz' });
    clearImmediate(other);
    expect(turns).toBeGreaterThan(2);
    const late = list.list('p1', { limit: 50, q: 'zz' }, aContext('root', { deadline: Deadline.after(0) }));
    await expect(late).rejects.toMatchObject({ code: 'timeout' });
  });

  it('resumes after a deleted config and sees changes to keys it has not reached yet', async () => {
    const searched = found({});
    for (let each = 0; each < 2_000; each++) {
      machine.run(deleteConfig, { projectId: 'p1', key: keyOf(each), expectedVersion: null, ifMatch: null }, root);
    }
    machine.run(deleteConfig, { projectId: 'p1', key: 'k08999-X', expectedVersion: null, ifMatch: null }, root);
    addConfig(machine, 'p1', 'k09000-X', 's');
    expect(await searched).toEqual({ keys: ['k02999-X', 'k05999-X', 'k09000-X'], nextCursor: null });
  });
});
