import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { contentRemoved, deferredKey, type RemovalReason, safeInteger } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';
import { ChangeRequestEntity } from './change-request.entity';

/** The values and schema that a config had before a temporary change. */
export abstract class OriginalValues {
  /** The edits that restore the original values: an `Inverse` as JSON text. */
  @Column({
    type: 'text',
    nullable: true,
    comment: 'JSON tree of the original values; null if only the schema changed.',
  })
  readonly inverse: string | null;

  @Column({
    name: 'schema_id',
    type: 'text',
    nullable: true,
    comment: 'The original schema, if the change replaced it or deleted the config.',
  })
  readonly schemaId: string | null;

  @Column({
    name: 'base_version',
    type: 'integer',
    nullable: true,
    comment: 'In an environment, the base version of the original values.',
  })
  readonly baseVersion: number | null;

  @Column({
    name: 'promoted_version',
    type: 'integer',
    nullable: true,
    comment: 'The base version that the temporary change set, if it changed it.',
  })
  readonly promotedVersion: number | null;
}

/** Every write to the config updates the row, so `inverse` always applies to the config's current content. */
@Entity({ name: 'temporary_values', comment: 'The values of a config that a temporary change owns and will restore.' })
@Index('temporary_values_by_request', ['requestId'])
export class TemporaryValuesEntity extends OriginalValues {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('temporary_values_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @PrimaryColumn({ name: 'request_id', type: 'text' })
  @ForeignKey(() => ChangeRequestEntity, deferredKey('temporary_values_request_fk', 'CASCADE'))
  readonly requestId: string;

  @Column({ type: 'integer', comment: 'The config version that the change created.' })
  readonly version: number;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

/**
 * A takeover is a write that replaces a temporary value, and so cancels its expiry. The row lets an undo of that write
 * reinstate the expiry. `inverse` applies to the content before the write.
 */
@Entity({ name: 'takeovers', comment: 'The values that a write took over from a temporary change; append-only.' })
@Index('takeovers_by_index', ['index'])
@Index('takeovers_by_request', ['requestId'])
export class TakeoverEntity extends OriginalValues {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @PrimaryColumn({ name: 'request_id', type: 'text' })
  readonly requestId: string;

  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column(contentRemoved)
  readonly contentRemoved?: RemovalReason | null;
}
