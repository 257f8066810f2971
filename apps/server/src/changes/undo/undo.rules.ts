import { hasRequiredRoles } from '../../content/write-gate/change-request.rules';
import { decideWrite } from '../../content/write-gate/write-policy.rules';
import type { AppliedItem } from '../changesets/changeset-payload';
import { isUnchangedSince, lastVersionOf, roleForOperation } from '../changesets/changeset.rules';
import type { Caller } from '../../common/caller';
import { Rejected } from '../../common/problems/rejected';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import type { UndoDto } from './undo.dto';
import { findCopy } from '../../content/configs/copies/copy.rules';

const reverseOperations = { create: 'delete', update: 'update', rollback: 'update', delete: 'create' } as const;

/** Describes how the caller can undo these items at the log's time `now`. Returns null if they cannot. */
export function describeUndo(
  state: StateView,
  caller: Caller,
  items: readonly AppliedItem[],
  now: string,
): UndoDto | null {
  const requiredRoles = items.map(({ projectId, operation }) => ({
    projectId,
    role: roleForOperation(state, { projectId, operation: reverseOperations[operation] }),
  }));
  if (items.length === 0 || !hasRequiredRoles(state, caller, requiredRoles)) return null;
  if (items.some((item) => findCopy(state, item))) return null;
  const isExact = items.every((item) => isUnchangedSince(state, item, item.version));
  const needsApproval = items.some(({ projectId, key }) => {
    const [version, before] = [lastVersionOf(state, { projectId, key }) + 1, state.of(configs).get(projectId, key)];
    const write = { projectId, key, version, before, isExactUndo: true };
    const decision = decideWrite(state, write, { ...caller, atMs: Date.parse(now), isUndo: true });
    // The decision `undo` waives approval, but only for the last change, so no config may have changed since.
    return decision instanceof Rejected || (decision === 'undo' && !isExact);
  });
  return { isExact, needsApproval };
}
