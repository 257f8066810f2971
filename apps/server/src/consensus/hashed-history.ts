import type { EntityManager } from 'typeorm';
import type { AuditRecordEntity } from './audit-record.entity';
import type { IndexBounds, RecordList } from './record-lists';
import type { StateView } from './state/state';

/** A reader of a project's audit log. */
export interface AuditLogReader {
  readonly projectId: string;
  readonly actorId: string | null;
}

/** A feature's history rows whose hash is embedded in an audit record, so that changing them breaks the audit chain. */
export interface HashedHistory {
  /** Returns the hash embedded in this record, if any. */
  embeddedHashOf(record: Pick<AuditRecordEntity, 'command' | 'outcome' | 'summary'>): string | undefined;
  /** Returns the hashes of the stored rows, keyed by their audit record's log index. */
  hashesIn(transaction: EntityManager, range: IndexBounds): Promise<ReadonlyMap<number, string>>;
  /**
   * Returns the projects that these audit records affect only through such rows, limited to those the actor may see.
   */
  projectsAt(
    transaction: EntityManager,
    state: StateView,
    actorId: string | null,
    indexes: readonly number[],
  ): Promise<ReadonlyMap<number, readonly string[]>>;
  /** Lists the audit records that affect the project only through such rows, limited to those the reader may see. */
  listsOf(state: StateView, reader: AuditLogReader): readonly RecordList[];
}
