import type * as ConfigsTable from '../../apps/server/src/content/configs/tables/configs.table';
import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import type { VersionedRow } from '../../apps/server/src/storage/consensus/state/table-definition';
import { createRegistry } from '../support/node/every-feature';
import { addExtraColumns } from '../support/storage/extra-columns';
import type * as GoldenLog from './golden-log';
import { goldenLines, replayGolden } from './golden-log';

addExtraColumns();

const lines = goldenLines();
const hashOf = (...rows: readonly VersionedRow[]): string => {
  const { state } = new StateMachine(createRegistry());
  for (const row of rows) state.load('configs', row);
  return state.hash.value;
};

describe('a build with an additional column on configs, projects and users', () => {
  it('replays the golden log with the same outcomes and hashes', () => {
    const { machine, differences } = replayGolden(lines);
    expect(differences).toEqual([]);
    expect(machine.state.of(configs).size).toBeGreaterThan(0);
  });

  it('includes the column in the state hash only if it is not null', () => {
    const [config] = replayGolden(lines).machine.state.of(configs).all() as unknown as [VersionedRow];
    const hashes = [config, { ...config, team: null }, { ...config, team: 'a' }, { ...config, team: 'b' }].map((row) =>
      hashOf(row),
    );
    expect(hashes[1]).toBe(hashes[0]);
    expect(new Set(hashes).size).toBe(3);
  });

  it('fails the replay if the column is added to originalColumns', () => {
    jest.isolateModules(() => {
      const table = jest.requireActual<typeof ConfigsTable>(
        '../../apps/server/src/content/configs/tables/configs.table',
      ).configs;
      Object.assign(table, { originalColumns: [...(table.originalColumns ?? []), 'team'] } satisfies Partial<
        typeof table
      >);
      const isolated = jest.requireActual<typeof GoldenLog>('./golden-log');
      expect(isolated.replayGolden(lines).differences).not.toEqual([]);
    });
  });
});
