import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { RevisionOperation } from '../configs/config-revision.entity';
import { safeInteger } from '../database/columns';

@Entity({ name: 'request_items', comment: 'What requests would change; append-only.' })
export class RequestItemEntity {
  @PrimaryColumn({ ...safeInteger, comment: 'Log index at which the request got these items.' })
  readonly index: number;

  @PrimaryColumn({ type: 'integer', comment: 'Of the item in the request, from 0.' })
  readonly place: number;

  @Column({ name: 'project_id', type: 'text' })
  readonly projectId: string;

  @Column({ type: 'text', collation: 'C' })
  readonly key: string;

  @Column({ type: 'text', comment: 'create, update, rollback or delete.' })
  readonly operation: RevisionOperation;

  @Column({ type: 'text', nullable: true, comment: 'Canonical text; null for a deletion.' })
  readonly content: string | null;

  @Column({ name: 'schema_id', type: 'text', nullable: true })
  readonly schemaId: string | null;

  @Column({ name: 'expected_version', type: 'integer', comment: 'The last version when it was made; 0 for none.' })
  readonly expectedVersion: number;

  @Column({ name: 'target_version', type: 'integer', nullable: true, comment: 'The version that comes back.' })
  readonly targetVersion: number | null;

  @Column({
    name: 'base_version',
    type: 'integer',
    nullable: true,
    comment: "The version of the parent's config that the content comes from; 0 for none, null to keep what it has.",
  })
  readonly baseVersion: number | null;
}
