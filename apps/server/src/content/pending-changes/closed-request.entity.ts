import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../storage/database/columns';

/** `ended` means that a temporary change has expired or was reverted. */
export type ClosedState = 'published' | 'ended' | 'withdrawn';

@Entity({ name: 'closed_requests', comment: 'Change requests in a final state; append-only.' })
@Index('closed_requests_by_id', ['id'])
export class ClosedRequestEntity {
  @PrimaryColumn({ ...safeInteger, name: 'opened_index', comment: 'Log index at which the change request was opened.' })
  readonly openedIndex: number;

  @Column({ type: 'text' })
  readonly id: string;

  @Column({ type: 'text' })
  readonly title: string;

  @Column({ type: 'text' })
  readonly hash: string;

  @Column({ type: 'text', comment: 'published, ended or withdrawn.' })
  readonly state: ClosedState;

  @Column({ ...safeInteger, name: 'content_index' })
  readonly contentIndex: number;

  @Column({ type: 'text', comment: 'Comma-separated IDs of the users who approved.' })
  readonly approvals: string;

  @Column({ type: 'text' })
  readonly authors: string;

  @Column({ ...timestamp, name: 'publish_at', nullable: true })
  readonly publishAt: string | null;

  @Column({ ...timestamp, nullable: true })
  readonly until: string | null;

  @Column({ name: 'time_zone', type: 'text', nullable: true })
  readonly timeZone: string | null;

  @Column({ type: 'text', nullable: true })
  readonly emergency: string | null;

  @Column({ type: 'text', nullable: true })
  readonly problem: string | null;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ name: 'created_by', type: 'text', nullable: true })
  readonly createdBy: string | null;

  @Column({ ...safeInteger, name: 'mod_index', comment: 'Log index at which the change request was closed.' })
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

  @Column({
    type: 'text',
    nullable: true,
    comment: 'JSON object that names the secret, if the change request rotates one.',
  })
  readonly rotation?: string | null;
}
