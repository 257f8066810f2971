import { useQuery } from '@tanstack/react-query';
import { changeHealthQuery } from '../../api/change-health';
import { type PendingRestart, turnsOf } from '../../api/pending-restarts';
import { projectPermissionsQuery } from '../../api/queries';
import { UndoButton } from './undo-button';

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
  const { data: access } = useQuery({ ...projectPermissionsQuery(projectId), enabled });
  const canUndo = enabled && change?.undo && access?.permissions.includes('config.update');
  if (!canUndo) return null;
  // The page shows the latest version, which "this change" would seem to mean.
  return (
    <UndoButton
      change={change}
      label={failed?.laterChanges?.length ? 'Undo the change that failed first' : undefined}
    />
  );
}
