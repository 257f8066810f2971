import type { Feature } from '../consensus/command.registry';
import {
  changeRequests,
  closedRequests,
  endingChanges,
  endOfProject,
  endOfRequest,
  furtherProject,
  projectOfRequest,
  requestEvents,
  requestOfProject,
  requestProjects,
  requestTimes,
  timeOfRequest,
  undoableChanges,
  undoableOfProject,
} from './approvals.table';

/**
 * The change request tables that config and changeset rules depend on. Commands and routes are registered separately.
 */
export const approvalsFeature: Feature = {
  tables: [
    ...[changeRequests, requestProjects, requestTimes, endingChanges, undoableChanges],
    ...[closedRequests, requestEvents],
  ],
  references: [
    ...[requestOfProject, furtherProject, projectOfRequest, timeOfRequest],
    ...[endOfRequest, endOfProject, undoableOfProject],
  ],
};
