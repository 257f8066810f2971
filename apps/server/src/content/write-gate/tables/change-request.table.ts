import { defineHistory, defineTable } from '../../../storage/consensus/state/table-definition';
import { ChangeRequestEntity } from './change-request.entity';
import { ClosedRequestEntity } from './closed-request.entity';
import { EmergencyWriteEntity } from './emergency-write.entity';
import { RequestEventEntity } from './request-event.entity';
import { RequestProjectEntity } from './request-project.entity';
import { RequestTimerEntity } from './request-timer.entity';
import { TemporaryChangeEntity } from './temporary-change.entity';
import { TakeoverEntity, TemporaryValuesEntity } from './temporary-values.entity';
import { UndoableChangeEntity } from './undoable-change.entity';

export const changeRequests = defineTable<ChangeRequestEntity>()({
  name: 'change_requests',
  entity: ChangeRequestEntity,
  originalColumns: [
    ...(['id', 'projectId', 'role', 'title', 'hash', 'state', 'openedIndex', 'contentIndex'] as const),
    ...(['approvals', 'authors', 'tokenId', 'source', 'publishAt', 'until', 'timeZone'] as const),
    ...(['emergency', 'problem', 'createdAt', 'createdBy', 'modIndex'] as const),
  ],
  key: ['id'],
  indexes: { byProject: ['projectId'] },
});

export const changeRequestProjects = defineTable<RequestProjectEntity>()({
  name: 'request_projects',
  entity: RequestProjectEntity,
  originalColumns: ['projectId', 'requestId', 'role', 'modIndex'],
  key: ['projectId', 'requestId'],
  indexes: { byProject: ['projectId'], byRequest: ['requestId'] },
});

export const changeRequestTimers = defineTable<RequestTimerEntity>()({
  name: 'request_times',
  entity: RequestTimerEntity,
  originalColumns: ['at', 'requestId', 'modIndex'],
  key: ['at', 'requestId'],
  indexes: { byRequest: ['requestId'] },
});

/** Temporary changes that were published below cluster version 4. Each holds a whole config. Later ones use `temporaryValues`. */
export const temporaryChanges = defineTable<TemporaryChangeEntity>()({
  name: 'ending_changes',
  entity: TemporaryChangeEntity,
  originalColumns: ['projectId', 'key', 'requestId', 'modIndex'],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'], byRequest: ['requestId'] },
});

export const temporaryValues = defineTable<TemporaryValuesEntity>()({
  name: 'temporary_values',
  entity: TemporaryValuesEntity,
  originalColumns: [
    ...(['projectId', 'key', 'requestId', 'inverse', 'schemaId'] as const),
    ...(['baseVersion', 'promotedVersion', 'version', 'modIndex'] as const),
  ],
  key: ['projectId', 'key', 'requestId'],
  indexes: { byProject: ['projectId'], byConfig: ['projectId', 'key'], byRequest: ['requestId'] },
});

export const takeovers = defineHistory<TakeoverEntity>({
  name: 'takeovers',
  entity: TakeoverEntity,
  key: ['projectId', 'key', 'requestId', 'index'],
});

export const emergencyWrites = defineHistory<EmergencyWriteEntity>({
  name: 'emergency_writes',
  entity: EmergencyWriteEntity,
  key: ['projectId', 'key', 'index'],
});

export const undoableChanges = defineTable<UndoableChangeEntity>()({
  name: 'undoable_changes',
  entity: UndoableChangeEntity,
  originalColumns: ['until', 'projectId', 'key', 'version', 'replaced', 'modIndex'],
  key: ['until', 'projectId', 'key'],
  unique: { config: ['projectId', 'key'] },
  indexes: { byProject: ['projectId'] },
});

export const closedChangeRequests = defineHistory<ClosedRequestEntity>({
  name: 'closed_requests',
  entity: ClosedRequestEntity,
  key: ['openedIndex'],
});

export const changeRequestEvents = defineHistory<RequestEventEntity>({
  name: 'request_events',
  entity: RequestEventEntity,
  key: ['index', 'projectId', 'requestId'],
});
