import { useQuery } from '@tanstack/react-query';
import { changeHealthQuery } from '../../api/change-health';
import { type PendingRestart, turnsOf } from '../../api/pending-restarts';
import { UndoButton } from './undo-button';
import { usePermission } from '../../api/use-permission';

interface UndoProps {
  readonly projectId: string;
  readonly restarts: readonly PendingRestart[];
}

/** Offers an editor the undo of the change that the restarts first stopped for. A worse app has its own banner. */
export function UndoStoppedRestarts({ projectId, restarts }: UndoProps) {
  const failed = turnsOf(restarts).find(
    ({ state, stop, changes }) =>
      state === 'stopped' && stop?.kind !== 'gone' && stop?.kind !== 'worse' && changes.length > 0,
  );
  const index = failed?.changes[0];
  const enabled = index !== undefined;
  const { data: [change] = [] } = useQuery({ ...changeHealthQuery({ projectId, ...(enabled && { index }) }), enabled });
  const canEdit = usePermission(enabled ? projectId : undefined, 'config.update');
  const canUndo = enabled && change?.undo && canEdit;
  if (!canUndo) return null;
  // The page shows the latest version, which "this change" would seem to mean.
  return (
    <UndoButton
      change={change}
      label={failed?.laterChanges?.length ? 'Undo the change that failed first' : undefined}
    />
  );
}
