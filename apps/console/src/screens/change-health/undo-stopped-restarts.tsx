import { useQuery } from '@tanstack/react-query';
import { changeHealthQuery } from '../../api/change-health';
import { type PendingRestart, turnsOf } from '../../api/pending-restarts';
import { projectPermissionsQuery } from '../../api/queries';
import { UndoButton } from './undo-button';

interface UndoProps {
  readonly projectId: string;
  readonly restarts: readonly PendingRestart[];
}

/** Offers an editor the undo of the change with which a restart has failed. A worse app has its own banner. */
export function UndoStoppedRestarts({ projectId, restarts }: UndoProps) {
  const failed = turnsOf(restarts).filter(({ stop }) => stop && stop.kind !== 'gone' && stop.kind !== 'worse');
  const [index] = failed.flatMap(({ changes }) => changes);
  const enabled = index !== undefined;
  const { data: [change] = [] } = useQuery({ ...changeHealthQuery({ projectId, ...(enabled && { index }) }), enabled });
  const { data: access } = useQuery({ ...projectPermissionsQuery(projectId), enabled });
  const canUndo = enabled && change?.undo && access?.permissions.includes('config.update');
  return canUndo ? <UndoButton change={change} /> : null;
}
