import type { Feature } from '../../storage/consensus/command.registry';
import { rolloutTables } from './tables/rollouts.table';
import {
  changeRequests,
  closedChangeRequests,
  temporaryChanges,
  temporaryChangeProjectRef,
  temporaryChangeRequestRef,
  additionalProjectRef,
  additionalProjectChangeRequestRef,
  changeRequestEvents,
  changeRequestProjectRef,
  changeRequestProjects,
  changeRequestTimers,
  timerChangeRequestRef,
  undoableChanges,
  undoableChangeProjectRef,
  takeovers,
  emergencyWrites,
  temporaryValues,
  temporaryValuesProjectRef,
  temporaryValuesRequestRef,
} from './tables/change-request.table';

/**
 * The change request and rollout tables that config and changeset rules depend on. Commands and routes are registered separately.
 */
export const writeGateFeature: Feature = {
  tables: [
    changeRequests,
    changeRequestProjects,
    changeRequestTimers,
    temporaryChanges,
    temporaryValues,
    takeovers,
    emergencyWrites,
    undoableChanges,
    closedChangeRequests,
    changeRequestEvents,
    ...rolloutTables.tables,
  ],
  references: [
    changeRequestProjectRef,
    additionalProjectRef,
    additionalProjectChangeRequestRef,
    timerChangeRequestRef,
    temporaryChangeRequestRef,
    temporaryChangeProjectRef,
    temporaryValuesRequestRef,
    temporaryValuesProjectRef,
    undoableChangeProjectRef,
    ...rolloutTables.references,
  ],
};
