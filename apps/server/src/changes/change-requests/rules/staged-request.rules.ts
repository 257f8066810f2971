import { tryEach } from '../../changesets/item-errors';
import type { RequestedChange } from '../../changesets/publication.rules';
import { reject, Rejected } from '../../../common/problems/rejected';
import { configs } from '../../../content/configs/tables/configs.table';
import type { ApplyContext } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { type ChangesetCircumstances, decideWrite } from '../../../content/write-gate/write-policy.rules';
import { enforceCopyLimits } from '../../../content/configs/copies/copy-limits.rules';
import { requireNoCopies, requireNotCopy } from '../../../content/configs/copies/copy.rules';

/** A rollout can only change existing configs, all in one project. */
export function requireStageable(items: RequestedChange['items']): void {
  tryEach(items, ({ projectId, key, operation }) => {
    if (projectId !== items[0]?.projectId)
      reject('validation-failed', 'A rollout is for one project or environment. Open one change request for each.');
    if (operation === 'create' || operation === 'delete')
      reject(
        'validation-failed',
        `A rollout only updates existing configs. ${operation === 'create' ? 'Create' : 'Delete'} ${key} in a separate change.`,
      );
  });
}

/** Rejects the items of a change request that the write gate would refuse even with all approvals. */
export function requireSafeguards(
  state: StateView,
  { items, confirm, stages, isUndo, isUrgent }: Pick<RequestedChange, 'items' | 'confirm'> & ChangesetCircumstances,
  context: ApplyContext,
): void {
  tryEach(items, (item) => {
    const { projectId, key } = item;
    const before = state.of(configs).get(projectId, key);
    requireNotCopy(state, before);
    if (item.operation === 'delete') requireNoCopies(state, item);
    const isUpdate = before !== undefined && 'content' in item;
    if (!isUpdate) return;
    const options = { confirm: confirm === true, lastGoodUntil: item.lastGoodUntil };
    const write = { projectId, key, version: before.version + 1, before, after: item, ...options };
    const decision = decideWrite(state, write, { ...context, authorization: 'request', stages, isUndo, isUrgent });
    if (decision instanceof Rejected) throw decision;
  });
  enforceCopyLimits(state, items);
}
