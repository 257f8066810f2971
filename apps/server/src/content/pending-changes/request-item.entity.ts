import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { contentRemoved, type RemovalReason, safeInteger } from '../../storage/database/columns';

@Entity({ name: 'request_items', comment: 'The config changes that change requests propose; append-only.' })
@Index('request_items_unpruned', { synchronize: false })
export class RequestItemEntity {
  @PrimaryColumn({ ...safeInteger, comment: 'Log index at which the change request was opened or edited.' })
  readonly index: number;

  @PrimaryColumn({ type: 'integer', comment: 'Zero-based position of the item in the change request.' })
  readonly place: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ type: 'text', comment: 'create, update, rollback or delete.' })
  readonly operation: 'create' | 'update' | 'rollback' | 'delete';

  @Column({ type: 'text', nullable: true, comment: 'Canonical JSON text; null for a deletion.' })
  readonly content: string | null;

  @Column({ name: 'schema_id', type: 'text', nullable: true })
  readonly schemaId: string | null;

  @Column({
    name: 'expected_version',
    type: 'integer',
    comment: 'The latest config version when the item was written; 0 if there was none.',
  })
  readonly expectedVersion: number;

  @Column({ name: 'target_version', type: 'integer', nullable: true, comment: 'The version to roll back to.' })
  readonly targetVersion: number | null;

  @Column({
    name: 'base_version',
    type: 'integer',
    nullable: true,
    comment: 'The promoted version of the base config; 0 for none, null to keep the current one.',
  })
  readonly baseVersion: number | null;

  @Column({
    type: 'text',
    nullable: true,
    comment: 'JSON Patch, if the item edits values. content is then only a preview.',
  })
  readonly patch?: string | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of what each operation of the patch expects to find.' })
  readonly guards?: string | null;

  @Column({
    name: 'has_templates',
    type: 'boolean',
    nullable: true,
    comment: 'True if each $template in the content is a template; null if it is plain data.',
  })
  readonly hasTemplates?: boolean | null;

  @Column(contentRemoved)
  readonly contentRemoved?: RemovalReason | null;
}
