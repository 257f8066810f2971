import type { Feature } from '../../storage/consensus/command.registry';
import { deletedWithProject } from '../../access/projects/projects.table';
import { deletedWith } from '../../storage/consensus/state/table-definition';
import { candidates, rolloutEvents, rolloutEvidence, rollouts, safeguards } from './rollouts.table';
import {
  changeRequests,
  closedChangeRequests,
  temporaryChanges,
  changeRequestEvents,
  changeRequestProjects,
  changeRequestTimers,
  undoableChanges,
  takeovers,
  emergencyWrites,
  temporaryValues,
} from './change-request.table';

const deletedWithRequest = deletedWith(changeRequests, 'byRequest');

/** The change request and rollout tables that every config write depends on. Other features add their commands. */
export const pendingChangesFeature: Feature = {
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
    rollouts,
    rolloutEvents,
    rolloutEvidence,
    candidates,
    safeguards,
  ],
  references: [
    deletedWithProject(changeRequests),
    deletedWithProject(changeRequestProjects),
    deletedWithRequest(changeRequestProjects),
    deletedWithRequest(changeRequestTimers),
    deletedWithRequest(temporaryChanges),
    deletedWithProject(temporaryChanges),
    deletedWithRequest(temporaryValues),
    deletedWithProject(temporaryValues),
    deletedWithProject(undoableChanges),
    deletedWithProject(rollouts),
    deletedWithProject(candidates),
    deletedWithProject(safeguards),
  ],
};
