import { Injectable } from '@nestjs/common';
import { toUpperBound } from '../../../storage/audit/audit-filter.rules';
import { isTimestampMessage } from '../../../storage/audit/is-timestamp';
import { parseRfc3339 } from '../../../storage/audit/rfc3339';
import type { Deadline } from '../../../common/deadline';
import type { RequestContext } from '../../../common/http/request-context';
import { type InputError, reject } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { DeletedKeys } from './deleted-keys';

/** A point in a project's history. A timestamp covers all writes in its millisecond, and a log index may not. */
export interface PointInTime {
  /** In the same format as row timestamps, so that the two can be compared as strings. */
  readonly at: string;
  /** The last log index that is included. */
  readonly index: number;
  /** The keys deleted since that time. */
  readonly deleted: DeletedKeys;
}

/** The range of keys to read. */
export interface PointInTimeRange {
  readonly projectId: string;
  /** Only keys greater than this one. */
  readonly after?: string | undefined;
}

/** Relies on log timestamps never decreasing. */
const lastIndexSql = 'SELECT index FROM audit_records WHERE at <= $1 ORDER BY at DESC, index DESC LIMIT 1';
const deletedKeysSql = `ARRAY(
    SELECT DISTINCT key FROM config_revisions
      WHERE project_id = $2 AND operation = 'delete' AND key > $3 AND mod_index > point.index ORDER BY key LIMIT $4
  ) AS deleted`;
const pointInTimeSql = `SELECT point.index, ${deletedKeysSql} FROM (SELECT coalesce((${lastIndexSql}), 0) AS index) AS point`;
const pointAtIndexSql = `SELECT point.at, ${deletedKeysSql} FROM (
    SELECT created_at AS at, mod_index AS index FROM config_revisions WHERE project_id = $2 AND mod_index = $1 LIMIT 1
  ) AS point`;

/** Enough for any page, unless most of the project's configs were deleted. */
const maxDeletedKeys = 1_000;

/** Translates a timestamp from a request into a position in the log. */
@Injectable()
export class PointInTimeResolver {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /**
   * Resolves a timestamp to a log index, rejecting future times. `location` identifies the input in validation errors.
   */
  async find(
    { projectId, after = '' }: PointInTimeRange,
    text: string,
    location: Pick<InputError, 'pointer' | 'parameter'>,
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<PointInTime> {
    const fail = (message: string): never => reject('validation-failed', { errors: [{ ...location, message }] });
    const timestamp = parseRfc3339(text) ?? fail(isTimestampMessage);
    const { now } = this.consensus;
    if (timestamp.epochMs > now) fail(`must not be in the future (the current time is ${new Date(now).toISOString()})`);
    const at = toUpperBound(timestamp);
    const { appliedIndex } = this.consensus;
    const [row] = await this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<{ index: string; deleted: string[] }[]>(pointInTimeSql, [at, projectId, after, maxDeletedKeys]),
    );
    const { index = 0, deleted = [] } = row ?? {};
    const coverage = { index: appliedIndex, isComplete: deleted.length < maxDeletedKeys };
    return { at, index: Number(index), deleted: new DeletedKeys(deleted, coverage) };
  }

  /** Returns the point just after a change to the project, or undefined if it has no change with this log index. */
  async findByIndex(
    projectId: string,
    index: number,
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<PointInTime | undefined> {
    const { appliedIndex } = this.consensus;
    const [row] = await this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<{ at: Date | string; deleted: string[] }[]>(pointAtIndexSql, [
        index,
        projectId,
        '',
        maxDeletedKeys,
      ]),
    );
    if (!row) return undefined;
    const coverage = { index: appliedIndex, isComplete: row.deleted.length < maxDeletedKeys };
    return { at: new Date(row.at).toISOString(), index, deleted: new DeletedKeys(row.deleted, coverage) };
  }

  /** Returns the last log index at or before a time, which may be in the future. `text` must be a validated timestamp. */
  indexAt(text: string, { deadline }: Pick<RequestContext, 'deadline'>): Promise<number> {
    return this.#lastIndexAt(toUpperBound(parseRfc3339(text) ?? { epochMs: 0, nanoseconds: 0 }), deadline);
  }

  /**
   * Returns the last log index strictly before a time, which may be in the future. `text` must be a validated
   * timestamp.
   */
  indexBefore(text: string, { deadline }: Pick<RequestContext, 'deadline'>): Promise<number> {
    const { epochMs, nanoseconds } = parseRfc3339(text) ?? { epochMs: 0, nanoseconds: 0 };
    const lastEpochMs = nanoseconds > 0 ? epochMs : epochMs - 1;
    return this.#lastIndexAt(toUpperBound({ epochMs: lastEpochMs, nanoseconds: 0 }), deadline);
  }

  async #lastIndexAt(at: string, deadline: Deadline): Promise<number> {
    const [last] = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<{ index: string }[]>(lastIndexSql, [at]),
    );
    return Number(last?.index ?? 0);
  }
}
