import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { StampedEntity } from '../../../storage/database/stamped.entity';
import { ProjectEntity } from '../../../access/projects/project.entity';
import { SchemaEntity } from '../../schemas/schema.entity';
import { deferredKey } from '../../../storage/database/columns';
import { sourceProjectIdColumn, sourceVersionColumn } from './source-columns';

@Entity({ name: 'configs', comment: 'The current version of every config.' })
@Index('configs_by_schema', ['schemaId'])
export class ConfigEntity extends StampedEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('configs_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ name: 'schema_id', type: 'text' })
  @ForeignKey(() => SchemaEntity, deferredKey('configs_schema_fk', 'NO ACTION'))
  readonly schemaId: string;

  @Column({
    name: 'schema_version',
    type: 'integer',
    comment: 'The schema version that the content was validated against at its last write.',
  })
  readonly schemaVersion: number;

  @Column({ type: 'integer' })
  readonly version: number;

  @Column({ type: 'text', comment: 'Canonical JSON text.' })
  readonly content: string;

  @Column({
    type: 'text',
    nullable: true,
    comment: 'The secrets that the content refers to, with their versions; JSON.',
  })
  readonly secrets?: string | null;

  /** The first version that had the current content, if all later versions were created by secret rotations. */
  @Column({
    name: 'same_since',
    type: 'integer',
    nullable: true,
    comment: 'The first version with this content, if later versions only rotated secrets.',
  })
  readonly sameSince?: number | null;

  @Column(sourceProjectIdColumn)
  readonly sourceProjectId?: string | null;

  @Column(sourceVersionColumn)
  readonly sourceVersion?: number | null;
}
