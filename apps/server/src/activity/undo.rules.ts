import { isInTime } from '../approvals/agreed-changes.rules';
import { undoableChanges } from '../approvals/approvals.table';
import { mayMake } from '../approvals/change-request.rules';
import type { AppliedItem } from '../changesets/changeset-payload';
import { isAsInVersion, lastVersionOf } from '../changesets/changeset.rules';
import type { Caller } from '../common/caller';
import { configs } from '../configs/configs.table';
import type { StateView } from '../consensus/state/state';
import type { ProtectionEntity } from '../projects/protection.entity';
import { protectionOf } from '../projects/protection.rules';
import type { UndoDto } from './activity.dto';

/**
 * Describes how the caller can undo these items, or returns null if the caller lacks the required roles. `now` is the
 * log's clock.
 */
export function undoOf(state: StateView, caller: Caller, items: readonly AppliedItem[], now: string): UndoDto | null {
  const places = items.map(({ projectId, operation }) => {
    const isOfValues = operation === 'update' || operation === 'rollback';
    return { projectId, role: isOfValues ? ('editor' as const) : ('admin' as const) };
  });
  if (items.length === 0 || !mayMake(state, caller, places)) return null;
  const isExact = items.every((item) => isAsInVersion(state, item, item.version));
  const needsApproval = items.some((item) => {
    const protection = protectionOf(state, item.projectId);
    return protection !== undefined && !(isExact && isUndoneAlone(state, protection, item, now));
  });
  return { isExact, needsApproval };
}

/** In a protected project, a config's last change can be undone without approval during the undo window. */
function isUndoneAlone(state: StateView, protection: ProtectionEntity, item: AppliedItem, at: string): boolean {
  const { projectId, key } = item;
  const last = state.of(undoableChanges).find('config', projectId, key);
  if (last?.version !== lastVersionOf(state, item)) return false;
  return isInTime(last, protection, state.of(configs).get(projectId, key), { at, atMs: Date.parse(at) });
}
