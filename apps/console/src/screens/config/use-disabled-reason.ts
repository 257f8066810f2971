import { useWriteDisabledReason } from '../../api/node-health';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import { describeIncomplete } from '../../editing/document/incomplete-input';
import { compact } from '../../json/json-tree';
import type { DraftState } from './use-draft-state';

/** The edit bar renders this reason as a link to the newer-version notice, which may be scrolled out of view. */
export const newerVersionReason = 'Merge the newer version first';

/** The reason why the draft cannot be published right now, if any. */
export function useDisabledReason({ document }: EditSession, state: DraftState): string | undefined {
  const outage = useWriteDisabledReason();
  const incompleteReason = describeIncomplete(useSubject(document.incompleteFields));
  if (incompleteReason) return incompleteReason;
  if (state.changes?.length === 0)
    return document.text === state.base.text || compact(document.text) === compact(state.base.text)
      ? 'No changes'
      : 'No changes: field order is ignored';
  if (state.errors.length > 0) return 'Fix the errors first';
  if (state.isOutdated) return newerVersionReason;
  return outage;
}
