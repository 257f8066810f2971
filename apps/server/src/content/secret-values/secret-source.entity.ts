import { Column, Entity, ForeignKey, PrimaryColumn } from 'typeorm';
import { ProjectEntity } from '../../access/projects/project.entity';
import { deferredKey, safeInteger } from '../../storage/database/columns';

/** The row outlives the link and the source project, because running services can still hold the source's secrets. */
@Entity({ name: 'secret_sources', comment: 'The projects from which each project has ever linked a config.' })
export class SecretSourceEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('secret_sources_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ name: 'source_project_id', type: 'text' })
  readonly sourceProjectId: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
