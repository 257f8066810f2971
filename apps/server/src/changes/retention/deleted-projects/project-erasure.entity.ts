import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../../storage/database/columns';

@Entity({ name: 'project_erasures', comment: 'Each erased part of the history of a deleted project; append-only.' })
@Index('project_erasures_by_project', ['projectId', 'lastIndex'])
export class ProjectErasureEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ ...safeInteger, name: 'first_index', comment: 'The first log index of the part.' })
  readonly firstIndex: number;

  @Column({ ...safeInteger, name: 'last_index', comment: 'The last log index of the part.' })
  readonly lastIndex: number;
}
