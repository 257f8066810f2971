import type { HashedHistory } from '../consensus/hashes/hashed-history';
import { auditHash, type AuditHead, firstAuditHead } from '../consensus/hashes/audit-chain';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';

export interface BrokenLink {
  readonly index: number;
  readonly reason: string;
}

/**
 * Verifies the hash chain from the first record to the head in the replicated state. Records must be passed in index
 * order.
 */
export class AuditChainCheck {
  #lastVerified = firstAuditHead;
  #checkedCount = 0;

  /** `embeddedHashOf` returns the hash of changeset rows that is embedded in a record, if the record has one. */
  constructor(
    private readonly head: AuditHead,
    private readonly embeddedHashOf: HashedHistory['embeddedHashOf'] = () => undefined,
  ) {}

  /** The number of records that were verified. */
  get checked(): number {
    return this.#checkedCount;
  }

  /**
   * Verifies the next batch of records and returns the first broken link. `hashes` holds the hashes of the stored
   * changeset rows that the batch covers, by log index.
   */
  verifyBatch(
    records: Iterable<AuditRecordEntity>,
    hashes: ReadonlyMap<number, string> = new Map(),
  ): BrokenLink | null {
    const unmatchedIndexes = new Set(hashes.keys());
    for (const record of records) {
      const [orphanIndex = Infinity] = unmatchedIndexes;
      if (orphanIndex < record.index)
        return { index: orphanIndex, reason: 'changeset rows have no audit record, so no command wrote them' };
      unmatchedIndexes.delete(record.index);
      const reason = this.#checkRecord(record) ?? this.#checkRows(record, hashes.get(record.index));
      if (reason !== null) return { index: record.index, reason };
      this.#lastVerified = { index: record.index, hash: record.hash };
      this.#checkedCount += 1;
    }
    return null;
  }

  /**
   * Checks that the last record is the head. `indexBeyondHead` is the index of a stored record that has no log entry.
   */
  verifyEnd(indexBeyondHead: number | null): BrokenLink | null {
    if (this.#lastVerified.index !== this.head.index) {
      const reason = `the record is missing: it is the replicated head, but the last stored record before it is ${this.#lastVerified.index}`;
      return { index: this.head.index, reason };
    }
    if (indexBeyondHead === null) return null;
    return { index: indexBeyondHead, reason: 'the record is beyond the replicated head, so no command wrote it' };
  }

  #checkRows(record: AuditRecordEntity, storedRowsHash: string | undefined): string | null {
    return this.embeddedHashOf(record) === storedRowsHash
      ? null
      : 'the changeset rows do not match the hash in the record: a row was modified, added or removed';
  }

  #checkRecord(record: AuditRecordEntity): string | null {
    if (record.previousHash !== this.#lastVerified.hash) {
      return this.#lastVerified === firstAuditHead
        ? 'previousHash is not the initial hash: earlier records are missing, or the record was modified'
        : `previousHash does not match the hash of record ${this.#lastVerified.index}: one of the two was modified, or a ` +
            'record between them was added or removed';
    }
    if (auditHash(record, record.previousHash) !== record.hash)
      return "the hash does not match the record's columns: the record was modified";
    if (record.index === this.head.index && record.hash !== this.head.hash)
      return 'the hash does not match the replicated head: the record was modified and rehashed';
    return null;
  }
}
