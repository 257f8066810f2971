import { Column, Entity, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../storage/database/columns';

/** Earlier releases stored no uses, so a key without one may have been used before this day. */
@Entity({ name: 'api_key_tracking', comment: 'One row: since when the uses of API keys are stored.' })
export class ApiKeyTrackingEntity {
  @PrimaryColumn({ name: 'started_on', type: 'text', comment: 'A day in UTC.' })
  readonly startedOn: string;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}
