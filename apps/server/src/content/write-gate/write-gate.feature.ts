import type { Feature } from '../../storage/consensus/command.registry';
import { projects } from '../../access/projects/projects.table';
import { candidates, rolloutEvents, rollouts, safeguards } from './tables/rollouts.table';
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
} from './tables/change-request.table';

const deletedWithProject = { index: 'byProject', to: projects, onDelete: 'cascade' } as const;
const deletedWithRequest = { index: 'byRequest', to: changeRequests, onDelete: 'cascade' } as const;

/** The change request and rollout tables that every config write depends on. Other features add their commands. */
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
    rollouts,
    rolloutEvents,
    candidates,
    safeguards,
  ],
  references: [
    { from: changeRequests, ...deletedWithProject },
    { from: changeRequestProjects, ...deletedWithProject },
    { from: changeRequestProjects, ...deletedWithRequest },
    { from: changeRequestTimers, ...deletedWithRequest },
    { from: temporaryChanges, ...deletedWithRequest },
    { from: temporaryChanges, ...deletedWithProject },
    { from: temporaryValues, ...deletedWithRequest },
    { from: temporaryValues, ...deletedWithProject },
    { from: undoableChanges, ...deletedWithProject },
    { from: rollouts, ...deletedWithProject },
    { from: candidates, ...deletedWithProject },
    { from: safeguards, ...deletedWithProject },
  ],
};
