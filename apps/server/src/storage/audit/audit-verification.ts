import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { BoundedQueue } from '../../common/bounded-queue';
import type { Deadline } from '../../common/deadline';
import { reject } from '../../common/problems/rejected';
import { CommandRegistry } from '../consensus/command.registry';
import type { HashedHistory } from '../consensus/hashes/hashed-history';
import type { AuditHead } from '../consensus/hashes/audit-chain';
import { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { layoutOf, rowReader, selectList } from '../database/table-layout';
import { AuditChainCheck, type BrokenLink } from './audit-chain-check';
import type { AuditVerificationDto } from './audit.dto';

/** Hashing a chunk takes a few milliseconds. Other requests run between chunks. */
const chunkSize = 1_000;
/** Lower than any index, so that a forged record before the first one is found too. */
const minBigint = '-9223372036854775808';

/** Verifies the audit log in this node's database against the head of the hash chain in the replicated state. */
@Injectable()
export class AuditVerification {
  readonly #queue = new BoundedQueue({
    running: 1,
    waiting: 8,
    detail: 'Too many audit log verifications are queued. Try again later.',
  });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly registry: CommandRegistry,
  ) {}

  /**
   * Runs one verification at a time, because each holds a connection and a transaction. The audit log grows without
   * bound, so the deadline applies only to the start. After that, verification continues while `isCallerWaiting`
   * returns true.
   */
  async verify(deadline: Deadline, isCallerWaiting: () => boolean): Promise<AuditVerificationDto> {
    return this.#queue.run(() => this.#verify(deadline, isCallerWaiting), deadline);
  }

  async #verify(deadline: Deadline, isCallerWaiting: () => boolean): Promise<AuditVerificationDto> {
    // Read the head before the rows. Newer records are left for a later verification.
    const head = this.consensus.auditHead;
    const { hashedHistory } = this.registry;
    const check = new AuditChainCheck(head, (record) => hashedHistory?.embeddedHashOf(record));
    const firstBroken = await this.history.at(head.index, deadline, async (transaction) => {
      const storedHead = await readStoredHead(transaction);
      // The stored head could be forged along with the rows. The in-memory head cannot, and it is never behind the
      // database, so it caps the stored head.
      const newestIndex = Math.min(storedHead, this.consensus.auditHead.index);
      return (
        (await verifyChain(transaction, head, check, isCallerWaiting, hashedHistory)) ??
        check.verifyEnd(await findIndexBeyond(transaction, newestIndex))
      );
    });
    const { index: headIndex, hash: headHash } = head;
    return { valid: firstBroken === null, checked: check.checked, headIndex, headHash, firstBroken };
  }
}

async function verifyChain(
  transaction: EntityManager,
  head: AuditHead,
  check: AuditChainCheck,
  isCallerWaiting: () => boolean,
  hashedHistory: HashedHistory | undefined,
): Promise<BrokenLink | null> {
  const layout = layoutOf(transaction.dataSource, AuditRecordEntity);
  const toRecord = lenientReader(rowReader(layout));
  const sql = `SELECT ${selectList(layout)} FROM audit_records WHERE index > $1 AND index <= $2 ORDER BY index LIMIT ${chunkSize}`;
  const chunkAfter = (index: string | number): Promise<Record<string, unknown>[]> =>
    transaction.query(sql, [index, head.index]);
  let lastVerifiedIndex = 0;
  for (let rows = await chunkAfter(minBigint); rows.length > 0;) {
    if (!isCallerWaiting()) reject('timeout');
    const records = rows.map(toRecord);
    const isLastChunk = records.length < chunkSize;
    const chunkEndIndex = isLastChunk ? head.index : (records.at(-1)?.index ?? head.index);
    const hashes = await hashedHistory?.readHashes(transaction, { after: lastVerifiedIndex, below: chunkEndIndex + 1 });
    const broken = check.verifyBatch(records, hashes);
    if (broken || isLastChunk) return broken;
    rows = await chunkAfter(chunkEndIndex);
    lastVerifiedIndex = chunkEndIndex;
  }
  return null;
}

/**
 * Passes an invalid value, such as an infinite timestamp, through unparsed, so that it is reported as a hash mismatch.
 */
const lenientReader = (toRow: (row: Record<string, unknown>) => object) => (row: Record<string, unknown>) => {
  try {
    return toRow(row) as AuditRecordEntity;
  } catch {
    return row as unknown as AuditRecordEntity;
  }
};

async function readStoredHead(transaction: EntityManager): Promise<number> {
  const [meta] = await transaction.query<{ audit_head_index: string }[]>('SELECT audit_head_index FROM raft_meta');
  return Number(meta?.audit_head_index ?? 0);
}

/** Returns the index of the first record after `newestIndex`. No command can have written such a record. */
async function findIndexBeyond(transaction: EntityManager, newestIndex: number): Promise<number | null> {
  const sql = 'SELECT index FROM audit_records WHERE index > $1 ORDER BY index LIMIT 1';
  const [record] = await transaction.query<{ index: string }[]>(sql, [newestIndex]);
  return record ? Number(record.index) : null;
}
