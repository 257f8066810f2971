import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../database/columns';
import { ProjectEntity } from '../../projects/project.entity';
import type { RoleName } from '../../roles/role.entity';

/**
 * A `published` change request stays in this table until its temporary change expires or its emergency is acknowledged.
 */
export type ChangeRequestState = 'open' | 'rejected' | 'failed' | 'published';

@Entity({ name: 'change_requests', comment: 'Changesets that wait for approvals, for a time, or for their end.' })
@Index('change_requests_by_project', ['projectId'])
export class ChangeRequestEntity {
  @PrimaryColumn({ type: 'text', comment: 'Also the id of the changeset that it becomes.' })
  readonly id: string;

  @Column({ name: 'project_id', type: 'text', comment: 'The first of its projects; others are in request_projects.' })
  @ForeignKey(() => ProjectEntity, {
    name: 'change_requests_project_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly projectId: string;

  @Column({ type: 'text', comment: 'What the change needs in that project.' })
  readonly role: RoleName;

  @Column({ type: 'text' })
  readonly title: string;

  @Column({ type: 'text', comment: 'SHA-256 of all that an approval is for, hex.' })
  readonly hash: string;

  @Column({ type: 'text', comment: 'open, rejected, failed or published.' })
  readonly state: ChangeRequestState;

  @Column({ ...safeInteger, name: 'opened_index', comment: 'Log index at which it was opened.' })
  readonly openedIndex: number;

  @Column({ ...safeInteger, name: 'content_index', comment: 'Log index of its items in request_items.' })
  readonly contentIndex: number;

  @Column({ type: 'text', comment: 'Ids of the users who have approved the hash, with commas.' })
  readonly approvals: string;

  @Column({ type: 'text', comment: 'Ids of further authors, with commas: they cannot approve either.' })
  readonly authors: string;

  @Column({ name: 'token_id', type: 'text', nullable: true, comment: 'The token with which a program left it.' })
  readonly tokenId: string | null;

  @Column({ type: 'text', nullable: true, comment: 'What it comes from: a new one from there takes its place.' })
  readonly source: string | null;

  @Column({ ...timestamp, name: 'publish_at', nullable: true })
  readonly publishAt: string | null;

  @Column({ ...timestamp, nullable: true, comment: 'When what it changed is taken back.' })
  readonly until: string | null;

  @Column({ name: 'time_zone', type: 'text', nullable: true, comment: 'In which the times were meant.' })
  readonly timeZone: string | null;

  @Column({ type: 'text', nullable: true, comment: 'Why it was made without approval.' })
  readonly emergency: string | null;

  @Column({ type: 'text', nullable: true, comment: 'What stopped it.' })
  readonly problem: string | null;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ name: 'created_by', type: 'text', nullable: true })
  readonly createdBy: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
