import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';

@Entity({
  name: 'undoable_changes',
  comment: 'The last change to each protected config, while it can be undone without approval.',
})
@Unique('undoable_changes_config_unique', ['projectId', 'key'], { deferrable: 'INITIALLY DEFERRED' })
@Index('undoable_changes_by_project', ['projectId'])
export class UndoableChangeEntity {
  /** When the undo window closes. */
  @PrimaryColumn({ ...timestamp })
  readonly until: string;

  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('undoable_changes_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ type: 'integer', comment: 'The config version that the change created.' })
  readonly version: number;

  @Column({
    type: 'text',
    comment: 'SHA-256 of the previous schema and content, hex; empty if the config did not exist.',
  })
  readonly replaced: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;

  @Column({
    ...timestamp,
    name: 'changed_at',
    nullable: true,
    comment: 'When the change was made; null until a secret rotation updates the config.',
  })
  readonly changedAt?: string;
}
