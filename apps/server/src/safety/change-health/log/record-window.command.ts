import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { projects } from '../../../access/projects/projects.table';
import type { HealthEventEntity, HealthWindowEntity } from './health.entity';
import { closedWindows, healthEvents, healthWindows } from './health.table';
import { windowRecorded } from './health.events';

export interface RecordWindow {
  readonly projectId: string;
  /** The `modIndex` of the row that the leader judged, or null if there was none. */
  readonly modIndex: number | null;
  readonly latest: Pick<HealthWindowEntity, 'state' | 'summary'>;
  /** The window that ends with this entry. In a roll-over, `latest` is its successor. */
  readonly closed: { readonly windowId: number; readonly summary: string } | null;
  readonly events: readonly Pick<HealthEventEntity, 'type' | 'summary'>[];
}

/** Opens, updates or closes a project's window. A stale step is ignored, so two leaders never announce one failure twice. */
export const recordWindow = defineCommand<RecordWindow, { readonly isRecorded: boolean }>({
  type: 'health.record-window',
  version: 1,
  since: 7,
  requires: theSystem,
  isAudited: false,
  apply(state, { projectId, modIndex, latest, closed, events }, { index, at }) {
    const currentIndex = state.of(healthWindows).get(projectId)?.modIndex ?? null;
    if (!state.of(projects).get(projectId) || currentIndex !== modIndex) return { isRecorded: false };

    state.of(healthWindows).put({ projectId, ...latest, modIndex: index });
    if (closed) state.append(closedWindows, { index, projectId, ...closed });
    for (const [position, event] of events.entries())
      state.append(healthEvents, { index, position, projectId, at, ...event });
    state.emit(windowRecorded({ projectId }));
    return { isRecorded: true };
  },
  audit: ({ projectId }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: 'Record the health of apps',
  }),
});
