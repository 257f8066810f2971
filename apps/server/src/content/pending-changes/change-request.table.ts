// `defineTable` is for in-memory state, and `defineHistory` for rows that are kept only in PostgreSQL.
// `originalColumns` are those of a table's first release. Columns that were added later are optional, and not listed.
import { defineHistory, defineTable } from '../../storage/consensus/state/table-definition';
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
  // prettier-ignore
  originalColumns: [
    'id', 'projectId', 'role', 'title', 'hash', 'state', 'openedIndex', 'contentIndex', 'approvals', 'authors',
    'tokenId', 'source', 'publishAt', 'until', 'timeZone', 'emergency', 'problem', 'createdAt', 'createdBy', 'modIndex',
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

/** Configs that are restored as a whole when a change expires. From cluster version 4, `temporaryValues` is used. */
export const temporaryChanges = defineTable<TemporaryChangeEntity>()({
  name: 'ending_changes',
  entity: TemporaryChangeEntity,
  originalColumns: ['projectId', 'key', 'requestId', 'modIndex'],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'], byRequest: ['requestId'] },
});

/** The edits (`inverse`) that restore a config's original values when a temporary change expires. */
export const temporaryValues = defineTable<TemporaryValuesEntity>()({
  name: 'temporary_values',
  entity: TemporaryValuesEntity,
  // prettier-ignore
  originalColumns: [
    'projectId', 'key', 'requestId', 'inverse', 'schemaId', 'baseVersion', 'promotedVersion', 'version', 'modIndex',
  ],
  key: ['projectId', 'key', 'requestId'],
  indexes: { byProject: ['projectId'], byConfig: ['projectId', 'key'], byRequest: ['requestId'] },
});

/** Writes that replaced a temporary value, and so cancelled its expiry. */
export const takeovers = defineHistory<TakeoverEntity>({
  name: 'takeovers',
  entity: TakeoverEntity,
  key: ['projectId', 'key', 'requestId', 'index'],
});

/** Emergency fixes, which scheduled changes must not overwrite. */
export const emergencyWrites = defineHistory<EmergencyWriteEntity>({
  name: 'emergency_writes',
  entity: EmergencyWriteEntity,
  key: ['projectId', 'key', 'index'],
});

/** The last change to each protected config, while it can be undone without approval. */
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
