import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../../storage/database/columns';
import { ProjectEntity } from '../../../access/projects/project.entity';

@Entity({ name: 'restart_rounds', comment: 'The progress of the latest restarts of each app that takes turns.' })
export class RestartRoundEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('restart_rounds_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text' })
  readonly app: string;

  /** The JSON text of a `Round`. */
  @Column({ type: 'text' })
  readonly summary: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

@Entity({ name: 'restart_turns', comment: 'The instances that may be down for a restart, or have not come back.' })
export class RestartTurnEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('restart_turns_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text' })
  readonly app: string;

  @PrimaryColumn({ type: 'text', comment: 'JSON list of the instance and its client.' })
  readonly holder: string;

  /** The JSON text of a `Turn`. */
  @Column({ type: 'text' })
  readonly summary: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

@Entity({ name: 'restart_stops', comment: 'Each time that the restarts of an app stopped; append-only.' })
@Index('restart_stops_by_project', ['projectId', 'index'])
export class RestartStopEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ ...timestamp })
  readonly at: string;

  /** The JSON text of an `AppRestartsDto`. */
  @Column({ type: 'text' })
  readonly summary: string;
}
