import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { contentRemoved, type RemovalReason, safeInteger, timestamp } from '../../../storage/database/columns';
import { sourceProjectIdColumn, sourceVersionColumn } from './source-columns';

export type RevisionOperation = 'create' | 'update' | 'rollback' | 'delete';

@Entity({
  name: 'config_revisions',
  comment: 'Every version that a config ever had; append-only, kept after deletion.',
})
@Index('config_revisions_by_index', ['projectId', 'modIndex'])
@Index('config_revisions_deleted', ['projectId', 'key', 'modIndex'], { where: "operation = 'delete'" })
@Index('config_revisions_later', ['projectId', 'key', 'modIndex'], { where: 'version > 1000' })
@Index('config_revisions_copies', ['projectId', 'modIndex'], { where: 'source_project_id IS NOT NULL' })
@Index('config_revisions_copies_by_index', ['modIndex'], { where: 'source_project_id IS NOT NULL' })
@Index('config_revisions_by_source', ['sourceProjectId', 'key', 'sourceVersion'], {
  where: 'source_project_id IS NOT NULL',
})
export class ConfigRevisionEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @PrimaryColumn({ type: 'integer' })
  readonly version: number;

  @Column({ type: 'text', comment: 'create, update, rollback or delete.' })
  readonly operation: RevisionOperation;

  @Column({ type: 'text', nullable: true, comment: 'Canonical JSON text; null for a deletion.' })
  readonly content: string | null;

  @Column({ name: 'schema_id', type: 'text' })
  readonly schemaId: string;

  @Column({ name: 'schema_version', type: 'integer' })
  readonly schemaVersion: number;

  @Column({
    name: 'target_version',
    type: 'integer',
    nullable: true,
    comment: 'The version that a rollback restored.',
  })
  readonly targetVersion: number | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ name: 'created_by', type: 'text', nullable: true })
  readonly createdBy: string | null;

  @Column({ type: 'text', nullable: true, comment: 'The reason that the author gave for the change.' })
  readonly note?: string | null;

  @Column({
    name: 'base_version',
    type: 'integer',
    nullable: true,
    comment: 'In an environment, the version of the base config that was promoted.',
  })
  readonly baseVersion?: number | null;

  @Column({
    name: 'has_templates',
    type: 'boolean',
    nullable: true,
    comment: 'True if each $template in the content is a template; null if it is plain data.',
  })
  readonly hasTemplates?: boolean | null;

  @Column(contentRemoved)
  readonly contentRemoved?: RemovalReason | null;

  @Column(sourceProjectIdColumn)
  readonly sourceProjectId?: string | null;

  @Column(sourceVersionColumn)
  readonly sourceVersion?: number | null;
}
