import * as fc from 'fast-check';
import { cases } from '../../../../../test/support/runner/cases';
import { aContext } from '../../../../../test/support/content/config-machine';
import { matchesSearch } from '../../../../../test/support/content/plain-search';
import { parseSettings } from '../../common/settings/settings';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import { State } from '../../storage/consensus/state/state';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { schemas } from '../schemas/schemas.table';
import { ConfigList } from './config-list';
import { keyPattern } from './config.rules';
import type { ConfigEntity } from './tables/config.entity';
import { configs } from './tables/configs.table';

const projectId = fc.constantFrom('p', 'p1');
const key = fc
  .string({ unit: fc.constantFrom(...'abA1.-'), minLength: 1, maxLength: 4 })
  .filter((text) => keyPattern.test(text));
const text = (maxLength: number) => fc.string({ unit: fc.constantFrom(...'abA1.-éÉ\u017f\u212aK{'), maxLength });
const content = text(30).map((part) => JSON.stringify(part.repeat(3)));

const step = fc.oneof(
  fc.record({ do: fc.constant('put' as const), projectId, key, content }),
  fc.record({ do: fc.constant('remove' as const), projectId, key }),
  fc.record({ do: fc.constant('search' as const), projectId, q: text(5), prefix: fc.oneof(fc.constant(''), key) }),
);

function fullScan(rows: Iterable<ConfigEntity>, query: { projectId: string; q: string; prefix: string }): string[] {
  return [...rows]
    .filter((row) => row.projectId === query.projectId && row.key.startsWith(query.prefix))
    .filter((row) => matchesSearch(row, query.q))
    .map((row) => row.key)
    .sort((a, b) => (a < b ? -1 : 1));
}

describe('ConfigList', () => {
  it('returns the same keys across pages as a full scan, after any sequence of changes', async () => {
    const property = fc.property(fc.array(step, { minLength: 1, maxLength: 60 }), async (steps) => {
      const state = new State([configs, schemas] as never, []);
      const list = new ConfigList({ state } as unknown as ConsensusService, parseSettings({}));
      const rows = new Map<string, ConfigEntity>();
      let modIndex = 0;
      for (const action of steps) {
        if (action.do === 'put') {
          const names = { schemaId: 'any', createdBy: null, updatedBy: null };
          const row = { ...action, ...names, modIndex: ++modIndex } as unknown as ConfigEntity;
          state.load('configs', row);
          rows.set(encodeKey([action.projectId, action.key]), row);
        } else if (action.do === 'remove') {
          state.table('configs').remove(encodeKey([action.projectId, action.key]));
          rows.delete(encodeKey([action.projectId, action.key]));
        } else {
          const keys: string[] = [];
          for (let cursor: string | null | undefined; cursor !== null;) {
            const page = await list.list(action.projectId, { ...action, limit: 3, cursor }, aContext());
            expect(page.items.length).toBeLessThanOrEqual(3);
            keys.push(...page.items.map((item) => item.key));
            cursor = page.nextCursor;
          }
          expect(keys).toEqual(fullScan(rows.values(), action));
        }
      }
    });
    await fc.assert(property, { numRuns: cases(50) });
  });
});
