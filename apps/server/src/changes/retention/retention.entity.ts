import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, type RemovalReason, safeInteger } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';

@Entity({
  name: 'retention_policies',
  comment: 'How many versions and days of content a project keeps. Without a row, it keeps all.',
})
export class RetentionPolicyEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('retention_policies_project_fk', 'CASCADE'))
  readonly projectId: string;

  @Column({ type: 'integer' })
  readonly versions: number;

  @Column({ type: 'integer' })
  readonly days: number;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

@Entity({ name: 'content_removals', comment: 'Each pruning or erasure of a range of versions; append-only.' })
@Index('content_removals_erased', ['projectId', 'key', 'index'], { where: "reason = 'erased'" })
export class ContentRemovalEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @PrimaryColumn({ name: 'first_version', type: 'integer' })
  readonly firstVersion: number;

  @Column({ name: 'last_version', type: 'integer' })
  readonly lastVersion: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ type: 'text', comment: 'pruned or erased.' })
  readonly reason: RemovalReason;

  @Column({
    name: 'item_indexes',
    type: 'text',
    comment: 'JSON list of the log indexes of the request_items that lose their values too.',
  })
  readonly itemIndexes: string;

  @Column({
    name: 'environment_ids',
    type: 'text',
    comment: 'JSON list of the environments whose request_items at these indexes lose their values as well.',
  })
  readonly environmentIds: string;
}

/** `content_removals` cannot hold these rows, because its key has no project. */
@Entity({ name: 'copy_erasures', comment: 'The versions of copies that were erased with their source; append-only.' })
export class CopyErasureEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ name: 'first_version', type: 'integer' })
  readonly firstVersion: number;

  @Column({ name: 'last_version', type: 'integer' })
  readonly lastVersion: number;

  @Column({ type: 'text', collation: 'C' })
  readonly key: string;
}
