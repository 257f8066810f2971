import { Column, Entity, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../storage/database/columns';

@Entity({
  name: 'emergency_writes',
  comment: 'Writes with an emergency reason while the project had a scheduled change; append-only.',
})
export class EmergencyWriteEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ type: 'text', comment: 'JSON list of the paths that a patch named, even if their values stayed the same.' })
  readonly paths: string;
}
