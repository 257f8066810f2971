import type { EntityManager } from 'typeorm';
import type { Caller } from '../../../common/caller';
import type { AuditRecordEntity } from '../tables/audit-record.entity';
import type { IndexBounds, RecordList } from '../record-lists';
import type { StateView } from '../state/state';

/** A reader of a project's audit log. */
export interface AuditLogReader {
  readonly projectId: string;
  readonly caller: Caller;
}

export interface AffectedProject {
  readonly projectId: string;
  /** The keys of the configs that the command changed there. Absent if it was rejected. */
  readonly configs?: readonly string[];
  /** The keys in `configs` that the command deleted. Absent if there are none. */
  readonly deletedConfigs?: readonly string[];
}

/** A feature's history rows whose hash is embedded in an audit record, so that changing them breaks the audit chain. */
export interface HashedHistory {
  /** Returns the hash embedded in this record, if any. */
  embeddedHashOf(record: Pick<AuditRecordEntity, 'command' | 'outcome' | 'summary'>): string | undefined;
  /** Returns the hashes of the stored rows, keyed by their audit record's log index. */
  readHashes(transaction: EntityManager, range: IndexBounds): Promise<ReadonlyMap<number, string>>;
  /**
   * For each audit record, returns the projects that appear only in the record's history rows and not in the record
   * itself. Omits projects that the caller may not see.
   */
  findAffectedProjects(
    transaction: EntityManager,
    state: StateView,
    caller: Caller,
    indexes: readonly number[],
  ): Promise<ReadonlyMap<number, readonly AffectedProject[]>>;
  /**
   * Returns the lists of audit records that name the project only in their history rows. Omits records that the reader
   * may not see.
   */
  recordListsFor(state: StateView, reader: AuditLogReader): readonly RecordList[];
}
