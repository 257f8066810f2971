import { isWithinUndoWindow } from '../change-requests/core/enforce-protection.rules';
import { undoableChanges } from '../change-requests/core/change-request.table';
import { hasRequiredRoles } from '../change-requests/core/change-request.rules';
import type { AppliedItem } from '../changesets/changeset-payload';
import { isUnchangedSince, lastVersionOf } from '../changesets/changeset.rules';
import type { Caller } from '../common/caller';
import { configs } from '../configs/configs.table';
import type { StateView } from '../consensus/state/state';
import type { ProtectionEntity } from '../projects/protection.entity';
import { protectionOf } from '../projects/protection.rules';
import type { UndoDto } from './undo.dto';

/**
 * Describes how the caller can undo these items, or returns null if the caller lacks the required roles. `now` is the
 * current time of the replicated log.
 */
export function describeUndo(
  state: StateView,
  caller: Caller,
  items: readonly AppliedItem[],
  now: string,
): UndoDto | null {
  const requiredRoles = items.map(({ projectId, operation }) => {
    const isContentChange = operation === 'update' || operation === 'rollback';
    return { projectId, role: isContentChange ? ('editor' as const) : ('admin' as const) };
  });
  if (items.length === 0 || !hasRequiredRoles(state, caller, requiredRoles)) return null;
  const isExact = items.every((item) => isUnchangedSince(state, item, item.version));
  const needsApproval = items.some((item) => {
    const protection = protectionOf(state, item.projectId);
    return protection !== undefined && !(isExact && canUndoWithoutApproval(state, protection, item, now));
  });
  return { isExact, needsApproval };
}

/** In a protected project, a config's last change can be undone without approval during the undo window. */
function canUndoWithoutApproval(
  state: StateView,
  protection: ProtectionEntity,
  item: AppliedItem,
  at: string,
): boolean {
  const { projectId, key } = item;
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable?.version !== lastVersionOf(state, item)) return false;
  return isWithinUndoWindow(undoable, protection, state.of(configs).get(projectId, key), { at, atMs: Date.parse(at) });
}
