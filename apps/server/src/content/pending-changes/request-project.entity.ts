import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger } from '../../storage/database/columns';
import { ProjectEntity } from '../../access/projects/project.entity';
import type { RoleName } from '../../access/roles/role.entity';
import { ChangeRequestEntity } from './change-request.entity';

@Entity({ name: 'request_projects', comment: 'The projects that a change request affects, other than its first.' })
@Index('request_projects_by_request', ['requestId'])
export class RequestProjectEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('request_projects_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ name: 'request_id', type: 'text' })
  @ForeignKey(() => ChangeRequestEntity, deferredKey('request_projects_request_fk', 'CASCADE'))
  readonly requestId: string;

  @Column({ type: 'text', comment: 'The role that the change requires in the project.' })
  readonly role: RoleName;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
