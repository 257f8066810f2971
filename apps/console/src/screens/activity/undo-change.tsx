import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { type Activity, describeActivity } from '../../api/activity';
import { api, dataOf } from '../../api/client';
import { UndoRotationButton } from '../../editing/secret-inputs/undo-rotation-button';
import { fullNameOf } from '../../ui/environment';
import { UserText } from '../../ui/user-text';
import { usePermission } from '../../api/use-permission';

interface UndoChangeProps {
  readonly change: Activity;
  readonly onUndo: (change: Activity) => void;
}

/**
 * A row's Undo button, or the mark that it was undone. A feed that omits the owner of a shared config lists only the
 * copies, which cannot be undone, so this loads the same change without the feed's filters.
 */
export function UndoChange({ change: listed, onUndo }: UndoChangeProps) {
  const source = listed.items.find((item) => item.source && item.operation === 'update')?.source;
  const { data: unfiltered } = useQuery({
    queryKey: ['activity', 'change', listed.index],
    enabled: source !== undefined,
    queryFn: ({ signal }) => dataOf(api.GET('/v1/activity', { params: { query: { index: listed.index } }, signal })),
  });
  const change = unfiltered?.items[0] ?? listed;
  const { undo, undoableSecret, isUndone, isPartlyUndone, places } = change;
  const canUndoRotation = usePermission(undoableSecret?.projectId, 'config.update');
  const isOwnerHidden = source && unfiltered && !places.some(({ projectId }) => projectId === source.projectId);
  return (
    <>
      {(isUndone || isPartlyUndone) && <span className="tag">{isUndone ? 'undone' : 'partly undone'}</span>}
      {undo && (
        <Button
          size="compact-xs"
          variant="default"
          aria-label={`Undo ${describeActivity(change)}`}
          onClick={() => onUndo(change)}
        >
          Undo
        </Button>
      )}
      {undoableSecret && canUndoRotation && <UndoRotationButton secret={undoableSecret} size="compact-xs" />}
      {isOwnerHidden && !isUndone && (
        <span className="hint">
          <UserText>To undo it, ask an editor of {fullNameOf(source)}.</UserText>
        </span>
      )}
    </>
  );
}
