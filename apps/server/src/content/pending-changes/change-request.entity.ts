import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';
import type { RoleName } from '../../access/roles/role.entity';

/**
 * A `published` change request stays in this table until its temporary change expires or its emergency is acknowledged.
 */
export type ChangeRequestState = 'open' | 'rejected' | 'failed' | 'published';

@Entity({
  name: 'change_requests',
  comment: 'Change requests that wait for approval, for their scheduled time, or to expire.',
})
@Index('change_requests_by_project', ['projectId'])
export class ChangeRequestEntity {
  @PrimaryColumn({ type: 'text', comment: 'Also the ID of the changeset that publishing creates.' })
  readonly id: string;

  @Column({
    name: 'project_id',
    type: 'text',
    comment: 'The first affected project; the others are in request_projects.',
  })
  @ForeignKey(() => ProjectEntity, deferredKey('change_requests_project_fk', 'CASCADE'))
  readonly projectId: string;

  @Column({ type: 'text', comment: 'The role that the change requires in that project.' })
  readonly role: RoleName;

  @Column({ type: 'text' })
  readonly title: string;

  @Column({ type: 'text', comment: 'SHA-256 of everything that an approval covers, hex.' })
  readonly hash: string;

  @Column({ type: 'text', comment: 'open, rejected, failed or published.' })
  readonly state: ChangeRequestState;

  @Column({ ...safeInteger, name: 'opened_index', comment: 'Log index at which the change request was opened.' })
  readonly openedIndex: number;

  @Column({ ...safeInteger, name: 'content_index', comment: 'Log index of its items in request_items.' })
  readonly contentIndex: number;

  @Column({ type: 'text', comment: 'Comma-separated IDs of the users who approved the current hash.' })
  readonly approvals: string;

  @Column({ type: 'text', comment: 'Comma-separated IDs of co-authors, who cannot approve either.' })
  readonly authors: string;

  @Column({
    name: 'token_id',
    type: 'text',
    nullable: true,
    comment: 'The API token that opened the change request, if any.',
  })
  readonly tokenId: string | null;

  @Column({
    type: 'text',
    nullable: true,
    comment: 'Label of the origin. A newer change request with the same source replaces this one.',
  })
  readonly source: string | null;

  @Column({ ...timestamp, name: 'publish_at', nullable: true })
  readonly publishAt: string | null;

  @Column({ ...timestamp, nullable: true, comment: 'When the temporary change expires.' })
  readonly until: string | null;

  @Column({
    name: 'time_zone',
    type: 'text',
    nullable: true,
    comment: 'The time zone in which the times were entered.',
  })
  readonly timeZone: string | null;

  @Column({ type: 'text', nullable: true, comment: 'The reason given for bypassing approval.' })
  readonly emergency: string | null;

  @Column({ type: 'text', nullable: true, comment: 'Why the change request was rejected or failed.' })
  readonly problem: string | null;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ name: 'created_by', type: 'text', nullable: true })
  readonly createdBy: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({ ...safeInteger, nullable: true, comment: 'Log index of the change that the change request undoes.' })
  readonly reverts?: number | null;

  @Column({ name: 'publish_on_approval', type: 'boolean', nullable: true })
  readonly publishOnApproval?: boolean | null;

  @Column({ type: 'boolean', nullable: true })
  readonly confirm?: boolean | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the stages, if the change request is rolled out.' })
  readonly stages?: string | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the checks of its rollout.' })
  readonly checks?: string | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the signals that the rollout ignores.' })
  readonly ignore?: string | null;

  @Column({ name: 'require_work', type: 'boolean', nullable: true, comment: 'Whether each stage needs measured work.' })
  readonly requireWork?: boolean | null;

  @Column({
    name: 'is_rollback',
    type: 'boolean',
    nullable: true,
    comment: 'Whether its items restore an earlier state.',
  })
  readonly isRollback?: boolean | null;

  /** Approvals given below cluster version 4 have no entry. */
  @Column({
    name: 'approval_scopes',
    type: 'text',
    nullable: true,
    comment: 'JSON object with the IDs of the projects that each user approved.',
  })
  readonly approvalScopes?: string | null;

  @Column({
    type: 'text',
    nullable: true,
    comment: 'JSON object that names the secret, if the change request rotates one.',
  })
  readonly rotation?: string | null;
}
