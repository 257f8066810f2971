import { Column, Entity, ForeignKey, Index, PrimaryColumn } from 'typeorm';
import { ProjectEntity } from '../../../access/projects/project.entity';
import { deferredKey, safeInteger, timestamp } from '../../../storage/database/columns';

/** Permits one project, the consumer, to link a config. The link itself is the consumer's row in `configs`. */
@Entity({ name: 'config_shares', comment: 'The projects that may link each shared config.' })
@Index('config_shares_by_consumer', ['consumerId'])
export class ConfigShareEntity {
  /** The project that owns the config. */
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('config_shares_project_fk', 'CASCADE'))
  readonly projectId: string;

  @PrimaryColumn({ type: 'text', collation: 'C' })
  readonly key: string;

  @PrimaryColumn({ name: 'consumer_id', type: 'text' })
  @ForeignKey(() => ProjectEntity, deferredKey('config_shares_consumer_fk', 'CASCADE'))
  readonly consumerId: string;

  @Column({ ...timestamp, name: 'created_at' })
  readonly createdAt: string;

  @Column({ name: 'created_by', type: 'text', nullable: true })
  readonly createdBy: string | null;

  @Column({ ...safeInteger, name: 'mod_index' })
  readonly modIndex: number;
}

/** An audit record names one project. This row lists it in the audit log of the other one too. */
@Entity({ name: 'share_records', comment: 'The second project of each audit record of a share or link; append-only.' })
@Index('share_records_by_index', ['index'])
export class ShareRecordEntity {
  @PrimaryColumn({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @PrimaryColumn({ ...safeInteger })
  readonly index: number;
}
