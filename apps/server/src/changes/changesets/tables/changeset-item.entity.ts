import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import type { RevisionOperation } from '../../../content/configs/tables/config-revision.entity';
import { safeInteger } from '../../../storage/database/columns';

@Entity({ name: 'changeset_items', comment: 'The config changes in each changeset; append-only.' })
@Index('changeset_items_by_project', ['projectId', 'index'])
export class ChangesetItemEntity {
  @PrimaryColumn({ ...safeInteger, comment: 'Log index of the changeset.' })
  readonly index: number;

  @PrimaryColumn({ type: 'integer', comment: 'Zero-based position of the item in the changeset.' })
  readonly place: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ type: 'text', comment: 'create, update, rollback or delete.' })
  readonly operation: RevisionOperation;

  @Column({ type: 'integer' })
  readonly version: number;

  @Column({
    name: 'previous_version',
    type: 'integer',
    nullable: true,
    comment: 'The replaced version; null if the config did not exist.',
  })
  readonly previousVersion: number | null;
}
