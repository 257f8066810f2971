import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger } from '../../storage/database/columns';
import { ProjectEntity } from './project.entity';

@Entity({ name: 'delegations', comment: 'Projects whose members have more rights than their roles give by default.' })
export class DelegationEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('delegations_project_fk', 'CASCADE'))
  readonly projectId: string;

  @Column({ name: 'admins_copy_project', type: 'boolean' })
  readonly adminsCopyProject: boolean;

  @Column({ name: 'editors_create_configs', type: 'boolean' })
  readonly editorsCreateConfigs: boolean;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
