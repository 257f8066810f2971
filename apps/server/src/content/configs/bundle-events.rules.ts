import type { WritableState } from '../../storage/consensus/state/transaction';
import { type ConfigEvent, configsChanged } from './config.events';

/**
 * Runs a command's config writes, and emits their events as one `configsChanged` per project. That includes the
 * projects whose copies they change.
 */
export function bundleConfigEvents(state: WritableState, write: (state: WritableState) => void): void {
  const eventsByProject = new Map<string, ConfigEvent[]>();
  const collect = (event: ConfigEvent): void => {
    const { projectId } = event.payload.config;
    const events = eventsByProject.get(projectId) ?? [];
    events.push(event);
    eventsByProject.set(projectId, events);
  };
  write({
    clusterVersion: state.clusterVersion,
    of: (table) => state.of(table),
    withDeleted: (table) => state.withDeleted(table),
    deleteChildBatch: (table, ...key) => state.deleteChildBatch(table, ...key),
    deleteDependents: (table, ...key) => state.deleteDependents(table, ...key),
    append: (history, row) => state.append(history, row),
    emit: (event) => (event.type.startsWith('config.') ? collect(event as ConfigEvent) : state.emit(event)),
    raiseClusterVersion: (version) => state.raiseClusterVersion(version),
  });
  for (const [projectId, changes] of eventsByProject) state.emit(configsChanged({ projectId, changes }));
}
