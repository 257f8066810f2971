import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../../storage/database/columns';

@Entity({ name: 'request_comments', comment: 'The comments on change requests; append-only.' })
@Index('request_comments_by_request', ['requestId', 'index'])
export class CommentEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ name: 'request_id', type: 'text' })
  readonly requestId: string;

  /** An edit can add projects to the change request. Their members must not see the earlier discussion. */
  @Column({
    name: 'project_ids',
    type: 'text',
    comment: 'Comma-separated IDs of the projects whose members can read it.',
  })
  readonly projectIds: string;

  @Column({ type: 'text', nullable: true, comment: 'Null if the comment was deleted.' })
  readonly text: string | null;

  @Column({ ...timestamp })
  readonly at: string;

  @Column({ name: 'actor_id', type: 'text' })
  readonly actorId: string;
}

@Entity({ name: 'comment_removals', comment: 'Each deletion or erasure of a comment; append-only.' })
export class CommentRemovalEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ ...safeInteger, name: 'comment_index' })
  readonly commentIndex: number;

  @Column({ type: 'text', comment: 'deleted or erased.' })
  readonly reason: 'deleted' | 'erased';
}
