import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { StampedEntity } from '../../storage/database/stamped.entity';
import { deferredKey } from '../../storage/database/columns';
import { ProjectEntity } from './project.entity';

/** The minimum role that may make emergency changes in a protected project. */
export type EmergencyRole = 'admin' | 'editor' | 'nobody';

@Entity({ name: 'protections', comment: 'Protected projects, whose config changes require approval.' })
export class ProtectionEntity extends StampedEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('protections_project_fk', 'CASCADE'))
  readonly projectId: string;

  @Column({ type: 'integer', comment: 'The number of approvals that a change requires, not counting its author.' })
  readonly approvals: number;

  @Column({ name: 'undo_hours', type: 'integer', comment: 'How many hours a change can be undone without approval.' })
  readonly undoHours: number;

  @Column({ type: 'text', comment: 'The role that may bypass approval in an emergency, or "nobody".' })
  readonly emergency: EmergencyRole;

  @Column({ type: 'boolean', nullable: true, comment: 'True if rotating a secret also requires approval.' })
  readonly secrets?: boolean | null;

  @Column({ type: 'text', nullable: true, comment: 'JSON list of the only users and groups that may approve.' })
  readonly approvers?: string | null;
}
