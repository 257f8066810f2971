import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { safeInteger, timestamp } from '../../../storage/database/columns';
import { ChangeRequestEntity } from './change-request.entity';

@Entity({ name: 'request_times', comment: 'The timers of change requests, which the leader runs in order of time.' })
@Index('request_times_by_request', ['requestId'])
export class RequestTimerEntity {
  @PrimaryColumn({ ...timestamp })
  readonly at: string;

  @PrimaryColumn({ name: 'request_id', type: 'text' })
  @ForeignKey(() => ChangeRequestEntity, {
    name: 'request_times_request_fk',
    onDelete: 'CASCADE',
    deferrable: 'INITIALLY DEFERRED',
  })
  readonly requestId: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
