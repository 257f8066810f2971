import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';
import { ChangeRequestEntity } from './change-request.entity';

/** Links a config to a temporary change from before cluster version 4, which restores the config as a whole. */
@Entity({
  name: 'ending_changes',
  comment: 'Configs with an active temporary change, and the change request that made it.',
})
@Index('ending_changes_by_request', ['requestId'])
export class TemporaryChangeEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('ending_changes_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ name: 'request_id', type: 'text' })
  @ForeignKey(() => ChangeRequestEntity, deferredKey('ending_changes_request_fk', 'CASCADE'))
  readonly requestId: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
