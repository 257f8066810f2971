import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { StampedEntity } from '../../storage/database/stamped.entity';
import { ProjectEntity } from '../../access/projects/project.entity';

@Entity({
  name: 'secrets',
  comment: 'Encrypted values that only services can read. A deleted secret keeps its version.',
})
export class SecretEntity extends StampedEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, {
    name: 'secrets_project_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly name: string;

  @Column({ type: 'integer' })
  readonly version: number;

  /** The encrypted value, or null if the secret was deleted. */
  @Column({ type: 'text', nullable: true, comment: 'The value, encrypted; null if it was deleted.' })
  readonly sealed: string | null;
}
