import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../../storage/database/columns';
import { ProjectEntity } from '../../../access/projects/project.entity';

@Entity({ name: 'health_windows', comment: 'The latest period in which the apps of each project were watched.' })
export class HealthWindowEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('health_windows_project_fk', 'CASCADE'))
  readonly projectId: string;

  @Column({ type: 'text' })
  readonly state: 'open' | 'closed';

  /** The JSON text of a `HealthWindow`. */
  @Column({ type: 'text' })
  readonly summary: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

@Entity({ name: 'closed_windows', comment: 'The verdicts of each health window that has closed; append-only.' })
@Index('closed_windows_by_project', ['projectId', 'index'], { where: 'summary IS NOT NULL' })
export class ClosedWindowEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  /** The log index of its first change. */
  @Column({ ...safeInteger, name: 'window_id' })
  readonly windowId: number;

  @Column({ type: 'text', nullable: true, comment: 'JSON; null once all its changes are pruned or erased.' })
  readonly summary: string | null;
}

@Entity({
  name: 'health_events',
  comment: 'Each time that an app got worse after a change, or recovered; append-only.',
})
@Index('health_events_by_project', ['projectId', 'index'])
export class HealthEventEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @PrimaryColumn({ type: 'integer' })
  readonly position: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ type: 'text' })
  readonly type: 'worsened' | 'recovered';

  @Column({ ...timestamp })
  readonly at: string;

  /** The JSON text of an `AnnouncedFailure`. */
  @Column({ type: 'text' })
  readonly summary: string;
}
