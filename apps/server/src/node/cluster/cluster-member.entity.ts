import { Column, Entity, PrimaryColumn } from 'typeorm';
import { StampedEntity } from '../../storage/database/stamped.entity';

/** The desired role of a node. The leader changes the Raft configuration to match, one change at a time. */
export type DesiredRole = 'voter' | 'learner' | 'removed';

@Entity({
  name: 'cluster_members',
  comment: 'The address and intended role of every current or former node. Not in backups.',
})
export class ClusterMemberEntity extends StampedEntity {
  @PrimaryColumn({ name: 'node_id', type: 'text', comment: 'NODE_ID; never reused after the node is removed.' })
  readonly nodeId: string;

  @Column({ type: 'text', comment: 'Random ID of the data directory. With node_id, it identifies the Raft member.' })
  readonly incarnation: string;

  @Column({ name: 'raft_address', type: 'text', comment: 'The host:port that peers connect to.' })
  readonly raftAddress: string;

  @Column({ name: 'api_address', type: 'text', comment: 'URL of the HTTP API of the node.' })
  readonly apiAddress: string;

  /** The member's desired role. */
  @Column({ type: 'text', comment: 'voter, learner or removed.' })
  readonly standing: DesiredRole;

  @Column({ type: 'text', comment: 'The release that the node runs.' })
  readonly version: string;

  @Column({ name: 'cluster_version', type: 'integer', comment: 'The newest cluster version that the node supports.' })
  readonly clusterVersion: number;
}
