import { defineHistory, defineTable } from '../../storage/consensus/state/table-definition';
import {
  CandidateEntity,
  RolloutEntity,
  RolloutEventEntity,
  RolloutEvidenceEntity,
  SafeguardsEntity,
} from './rollout.entity';

export const rollouts = defineTable<RolloutEntity>()({
  name: 'rollouts',
  entity: RolloutEntity,
  // The columns of the table's first release. Columns that are added later are optional, and not listed.
  // prettier-ignore
  originalColumns: [
    'requestId', 'projectId', 'attempt', 'title', 'state', 'keys', 'stages', 'checks', 'stage', 'apps', 'reason',
    'isUnstaged', 'startedAt', 'startedBy', 'stageStartedAt', 'stateChangedAt', 'changeset', 'modIndex',
  ],
  key: ['requestId'],
  indexes: { byProject: ['projectId'] },
});

export const rolloutEvents = defineHistory<RolloutEventEntity>({
  name: 'rollout_events',
  entity: RolloutEventEntity,
  key: ['requestId', 'index', 'type'],
});

export const rolloutEvidence = defineHistory<RolloutEvidenceEntity>({
  name: 'rollout_evidence',
  entity: RolloutEvidenceEntity,
  key: ['index'],
});

export const candidates = defineTable<CandidateEntity>()({
  name: 'rollout_candidates',
  entity: CandidateEntity,
  originalColumns: ['projectId', 'key', 'requestId', 'schemaId', 'content', 'secrets', 'item', 'modIndex'],
  key: ['projectId', 'key'],
  indexes: { byProject: ['projectId'], byRequest: ['requestId'] },
  budgeted: { contentColumn: 'content' },
});

export const safeguards = defineTable<SafeguardsEntity>()({
  name: 'safeguards',
  entity: SafeguardsEntity,
  originalColumns: ['projectId', 'stages', 'checks', 'sizeGuard', 'modIndex'],
  key: ['projectId'],
  indexes: { byProject: ['projectId'] },
});
