import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { StampedEntity } from '../database/stamped.entity';
import { ProjectEntity } from './project.entity';

/** The minimum role that may make emergency changes in a protected project. */
export type EmergencyRole = 'admin' | 'editor' | 'nobody';

@Entity({ name: 'protections', comment: 'Projects whose configs change only when several people agree.' })
export class ProtectionEntity extends StampedEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, {
    name: 'protections_project_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly projectId: string;

  @Column({ type: 'integer', comment: 'How many people besides the author have to approve a change.' })
  readonly approvals: number;

  @Column({ name: 'undo_hours', type: 'integer', comment: 'For how long a change can be undone without approval.' })
  readonly undoHours: number;

  @Column({ type: 'text', comment: 'The role that may change a config alone in an emergency; nobody for none.' })
  readonly emergency: EmergencyRole;
}
