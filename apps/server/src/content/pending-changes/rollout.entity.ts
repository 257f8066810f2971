import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';

/** A `finishing` rollout is about to be published without further stages. It can still be halted. */
export type RolloutState = 'running' | 'paused' | 'finishing' | 'finished' | 'halted';

export type RolloutEventType = 'started' | 'advanced' | 'paused' | 'resumed' | 'halted' | 'finished';

export abstract class RolloutColumns {
  @PrimaryColumn({ name: 'request_id', type: 'text' })
  readonly requestId: string;

  @Column({ ...safeInteger, comment: 'Log index of the start. A halted change request can be started again.' })
  readonly attempt: number;

  @Column({ type: 'text' })
  readonly title: string;

  @Column({ type: 'text', comment: 'running, paused, finishing, finished or halted.' })
  readonly state: RolloutState;

  @Column({ type: 'text', comment: 'JSON list of the config keys.' })
  readonly keys: string;

  @Column({ type: 'text', comment: 'JSON list of the stages.' })
  readonly stages: string;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the checks, including those of the safeguards.' })
  readonly checks: string | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the signals that the rollout ignores.' })
  readonly ignore?: string | null;

  @Column({ name: 'require_work', type: 'boolean', nullable: true, comment: 'Whether each stage needs measured work.' })
  readonly requireWork?: boolean | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the projects that link its configs.' })
  readonly consumers?: string | null;

  @Column({ type: 'integer', comment: 'The current stage, starting at 1.' })
  readonly stage: number;

  @Column({ type: 'text', comment: 'JSON list of the apps, with their cuts, picked instances and losses.' })
  readonly apps: string;

  @Column({ type: 'text', nullable: true, comment: 'Why the rollout was halted or finished early.' })
  readonly reason: string | null;

  @Column({ name: 'is_unstaged', type: 'boolean', comment: 'Published at once, because no instance could take part.' })
  readonly isUnstaged: boolean;

  @Column({ ...timestamp, name: 'started_at' })
  readonly startedAt: string;

  @Column({ name: 'started_by', type: 'text', nullable: true })
  readonly startedBy: string | null;

  @Column({ ...timestamp, name: 'stage_started_at' })
  readonly stageStartedAt: string;

  @Column({ ...timestamp, name: 'state_changed_at' })
  readonly stateChangedAt: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

export type Rollout = RolloutColumns & { readonly projectId: string };

const cascade = { onDelete: 'CASCADE', deferrable: 'INITIALLY DEFERRED' } as const;

@Entity({ name: 'rollouts', comment: 'The latest rollout of each change request that is still open.' })
@Index('rollouts_by_project', ['projectId'])
export class RolloutEntity extends RolloutColumns {
  @Column({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, { name: 'rollouts_project_fk', ...cascade })
  readonly projectId: string;

  @Column({ type: 'text', comment: 'JSON object with the fields of the changeset that finishing publishes.' })
  readonly changeset: string;
}

@Entity({ name: 'rollout_events', comment: 'A copy of a rollout after each of its steps; append-only.' })
@Index('rollout_events_by_project', ['projectId', 'index'])
export class RolloutEventEntity extends RolloutColumns {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @PrimaryColumn({ type: 'text' })
  readonly type: RolloutEventType;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ ...timestamp })
  readonly at: string;

  @Column({ name: 'actor_id', type: 'text', nullable: true, comment: 'User id; null for the node itself.' })
  readonly actorId: string | null;
}

@Entity({ name: 'rollout_evidence', comment: 'The counts and the recovery of each ended rollout; append-only.' })
@Index('rollout_evidence_by_request', ['requestId', 'attempt'])
export class RolloutEvidenceEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ name: 'request_id', type: 'text' })
  readonly requestId: string;

  @Column({ ...safeInteger })
  readonly attempt: number;

  @Column({ type: 'text', nullable: true, comment: 'JSON; null once the change request is pruned or erased.' })
  readonly summary: string | null;
}

@Entity({ name: 'rollout_candidates', comment: 'The contents that running rollouts try on some instances.' })
export class CandidateEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, { name: 'rollout_candidates_project_fk', ...cascade })
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ name: 'request_id', type: 'text' })
  readonly requestId: string;

  @Column({ name: 'schema_id', type: 'text' })
  readonly schemaId: string;

  @Column({ type: 'text', comment: 'Canonical JSON text.' })
  readonly content: string;

  @Column({
    type: 'text',
    nullable: true,
    comment: 'The secrets that the content refers to, with their versions; JSON.',
  })
  readonly secrets: string | null;

  @Column({ type: 'text', comment: 'JSON object with the other fields of the changeset item.' })
  readonly item: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

@Entity({ name: 'safeguards', comment: 'Required stages, checks and the size guard of a project.' })
export class SafeguardsEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, { name: 'safeguards_project_fk', ...cascade })
  readonly projectId: string;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the stages that updates require.' })
  readonly stages: string | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the checks that every rollout runs.' })
  readonly checks: string | null;

  @Column({ name: 'size_guard', type: 'boolean' })
  readonly sizeGuard: boolean;

  @Column({ name: 'require_work', type: 'boolean', nullable: true, comment: 'Whether each stage needs measured work.' })
  readonly requireWork?: boolean | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
