import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../storage/database/columns';
import { ProjectEntity } from './project.entity';

/** A use does not change the key's own row, whose `modIndex` locates the audit record of its creation. */
@Entity({ name: 'api_key_uses', comment: 'The day on which each API key was last used.' })
@Index('api_key_uses_by_project', ['projectId'])
export class ApiKeyUseEntity {
  @PrimaryColumn({ type: 'text' })
  readonly hash: string;

  @Column({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, {
    name: 'api_key_uses_project_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly projectId: string;

  @Column({ name: 'last_used_on', type: 'text', comment: 'A day in UTC.' })
  readonly lastUsedOn: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
