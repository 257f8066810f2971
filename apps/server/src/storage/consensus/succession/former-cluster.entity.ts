import { Column, Entity, PrimaryColumn } from 'typeorm';
import { safeInteger } from '../../database/columns';
import { StampedEntity } from '../../database/stamped.entity';

/** How a cluster took over another cluster's state. */
export type Succession = 'restored' | 'recovered';

@Entity({
  name: 'former_clusters',
  comment: 'The clusters that this one was restored or recovered from, and the gaps in the log index.',
})
export class FormerClusterEntity extends StampedEntity {
  @PrimaryColumn({ name: 'cluster_id', type: 'text' })
  readonly clusterId: string;

  @Column({ type: 'text', comment: 'restored from a backup, or recovered after a lost quorum.' })
  readonly succession: Succession;

  @Column({
    ...safeInteger,
    name: 'last_index',
    comment: 'The last log index that was carried over from the former cluster.',
  })
  readonly lastIndex: number;

  @Column({ ...safeInteger, name: 'next_index', comment: 'The first log index of the succeeding cluster.' })
  readonly nextIndex: number;
}
