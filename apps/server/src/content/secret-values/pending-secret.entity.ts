import { Entity, PrimaryColumn, ForeignKey, Column } from 'typeorm';
import { deferredKey, safeInteger } from '../../storage/database/columns';
import { ChangeRequestEntity } from '../pending-changes/change-request.entity';

@Entity({ name: 'pending_secrets', comment: 'The encrypted values that change requests propose for secrets.' })
export class PendingSecretEntity {
  @PrimaryColumn({ name: 'request_id', type: 'text' })
  @ForeignKey(() => ChangeRequestEntity, deferredKey('pending_secrets_request_fk', 'CASCADE'))
  readonly requestId: string;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ type: 'text' })
  readonly name: string;

  @Column({ type: 'text' })
  readonly sealed: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
