import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../storage/database/columns';

/** `ended` is the expiry of a temporary change, and `seen` is the acknowledgement of an emergency change. */
export const requestEventTypes = [
  'opened',
  'edited',
  'approved',
  'rejected',
  'withdrawn',
  'published',
  'failed',
  'ended',
  'emergency',
  'seen',
] as const;
export type RequestEventType = (typeof requestEventTypes)[number];

@Entity({
  name: 'request_events',
  comment: 'The history of change requests, one row per event and project; append-only.',
})
@Index('request_events_by_request', ['requestId', 'index'])
@Index('request_events_by_project', ['projectId', 'openedIndex'])
export class RequestEventEntity {
  @PrimaryColumn({ ...safeInteger })
  readonly index: number;

  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ name: 'request_id', type: 'text' })
  readonly requestId: string;

  @Column({ ...safeInteger, name: 'opened_index' })
  readonly openedIndex: number;

  @Column({ type: 'text' })
  readonly type: RequestEventType;

  @Column({ type: 'text', nullable: true, comment: 'The comment of the user, or the reason for a failure.' })
  readonly note: string | null;

  @Column({ type: 'text', nullable: true, comment: 'The title of the change request at the time of the event.' })
  readonly title: string | null;

  @Column({
    type: 'text',
    nullable: true,
    comment: 'The state of the change request after the event, such as open or approved.',
  })
  readonly state: string | null;

  @Column({ ...timestamp })
  readonly at: string;

  @Column({ name: 'actor_id', type: 'text', nullable: true, comment: 'User id; null for the node itself.' })
  readonly actorId: string | null;
}
