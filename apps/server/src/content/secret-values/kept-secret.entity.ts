import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';

@Entity({ name: 'kept_secrets', comment: 'The encrypted previous values of secrets, for undoing a rotation.' })
export class KeptSecretEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, {
    name: 'kept_secrets_project_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly name: string;

  @Column({ type: 'integer' })
  readonly version: number;

  @Column({ type: 'text' })
  readonly sealed: string;

  @Column({ ...timestamp, name: 'expires_at' })
  readonly expiresAt: string;

  /** Unset if the secret was not protected, or the cluster version was below 7. */
  @Column({
    name: 'undo_hours',
    type: 'integer',
    nullable: true,
    comment: 'The undo window at the time of the rotation.',
  })
  readonly undoHours?: number | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
