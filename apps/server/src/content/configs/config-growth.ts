// Predicts how much memory a write of a config needs, for dry runs and for writes that take several commands.
import type { ConfigName } from '../../common/config-name';
import { budgetedGrowth } from '../../storage/consensus/state/row-size';
import type { StateView } from '../../storage/consensus/state/state';
import { allCopiesOf } from './copies/copy.rules';
import { configs } from './tables/configs.table';

const anyId = '00000000-0000-0000-0000-000000000000';
const anyTime = new Date(0).toISOString();
/** The other strings of a config's row. Only their lengths matter. */
const metadata = { schemaId: anyId, createdAt: anyTime, createdBy: anyId, updatedAt: anyTime, updatedBy: anyId };

/** `content` is canonical JSON, or null for a deletion. The result includes the copies of a shared config. */
export function configGrowthBytes(state: StateView, { projectId, key }: ConfigName, content: string | null): number {
  const before = state.of(configs).get(projectId, key);
  const after = content === null ? undefined : { projectId, key, content, ...metadata };
  const rowCount = before ? 1 + allCopiesOf(state, before).length : 1;
  return rowCount * budgetedGrowth(configs, before, after);
}
