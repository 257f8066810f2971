import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { BoundedQueue } from '../common/bounded-queue';
import type { Deadline } from '../common/deadline';
import { reject } from '../common/problems/rejected';
import { CommandRegistry } from '../consensus/command.registry';
import type { SealedHistory } from '../consensus/sealed-history';
import type { AuditHead } from '../consensus/audit-chain';
import { AuditRecordEntity } from '../consensus/audit-record.entity';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { layoutOf, rowReader, selectList } from '../database/table-layout';
import type { BrokenLink } from './audit-chain-check';
import { AuditChainCheck } from './audit-chain-check';
import type { AuditVerificationDto } from './audit.dto';

/** Hashing a chunk takes a few milliseconds. Other requests run between chunks. */
const chunkLength = 1_000;
/** Lower than any index, so that a forged record before the first one is found too. */
const beforeAll = '-9223372036854775808';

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
  async verify(deadline: Deadline, isWanted: () => boolean): Promise<AuditVerificationDto> {
    return this.#queue.run(() => this.#verify(deadline, isWanted), deadline);
  }

  async #verify(deadline: Deadline, isWanted: () => boolean): Promise<AuditVerificationDto> {
    // Read the head before the rows. Newer records are left for a later verification.
    const head = this.consensus.auditHead;
    const { sealedHistory } = this.registry;
    const check = new AuditChainCheck(head, (record) => sealedHistory?.sealOf(record));
    const firstBroken = await this.history.at(head.index, deadline, async (transaction) => {
      const storedHead = await storedHeadOf(transaction);
      // The in-memory state is never behind the database, so its head is an upper bound that cannot be forged along
      // with the rows.
      const newest = Math.min(storedHead, this.consensus.auditHead.index);
      return (
        (await follow(transaction, head, check, isWanted, sealedHistory)) ??
        check.end(await beyond(transaction, newest))
      );
    });
    const { index: headIndex, hash: headHash } = head;
    return { valid: firstBroken === null, checked: check.checked, headIndex, headHash, firstBroken };
  }
}

async function follow(
  transaction: EntityManager,
  head: AuditHead,
  check: AuditChainCheck,
  isWanted: () => boolean,
  sealedHistory: SealedHistory | undefined,
): Promise<BrokenLink | null> {
  const layout = layoutOf(transaction.dataSource, AuditRecordEntity);
  const toRecord = reader(rowReader(layout));
  const text = `SELECT ${selectList(layout)} FROM audit_records WHERE index > $1 AND index <= $2 ORDER BY index LIMIT ${chunkLength}`;
  const chunkAfter = (index: string | number): Promise<Record<string, unknown>[]> =>
    transaction.query(text, [index, head.index]);
  let last = 0;
  for (let rows = await chunkAfter(beforeAll); rows.length > 0;) {
    if (!isWanted()) reject('timeout');
    const records = rows.map(toRecord);
    const isEnd = records.length < chunkLength;
    const upTo = isEnd ? head.index : (records.at(-1)?.index ?? head.index);
    const hashes = await sealedHistory?.hashesIn(transaction, { after: last, below: upTo + 1 });
    const broken = check.follow(records, hashes);
    if (broken || isEnd) return broken;
    rows = await chunkAfter(upTo);
    last = upTo;
  }
  return null;
}

/**
 * Passes an invalid value, such as an infinite timestamp, through unparsed, so that it is reported as a hash mismatch.
 */
const reader = (toRow: (row: Record<string, unknown>) => object) => (row: Record<string, unknown>) => {
  try {
    return toRow(row) as AuditRecordEntity;
  } catch {
    return row as unknown as AuditRecordEntity;
  }
};

async function storedHeadOf(transaction: EntityManager): Promise<number> {
  const [meta] = await transaction.query<{ audit_head_index: string }[]>('SELECT audit_head_index FROM raft_meta');
  return Number(meta?.audit_head_index ?? 0);
}

/** Returns the index of the first record after `newest`, which no command can have written. */
async function beyond(transaction: EntityManager, newest: number): Promise<number | null> {
  const text = 'SELECT index FROM audit_records WHERE index > $1 ORDER BY index LIMIT 1';
  const [record] = await transaction.query<{ index: string }[]>(text, [newest]);
  return record ? Number(record.index) : null;
}
