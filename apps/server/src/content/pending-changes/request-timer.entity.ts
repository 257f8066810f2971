import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { deferredKey, safeInteger, timestamp } from '../../storage/database/columns';
import { ChangeRequestEntity } from './change-request.entity';

@Entity({ name: 'request_times', comment: 'The timers of change requests, which the leader runs in order of time.' })
@Index('request_times_by_request', ['requestId'])
export class RequestTimerEntity {
  @PrimaryColumn({ ...timestamp })
  readonly at: string;

  @PrimaryColumn({ name: 'request_id', type: 'text' })
  @ForeignKey(() => ChangeRequestEntity, deferredKey('request_times_request_fk', 'CASCADE'))
  readonly requestId: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
