// Warns if a write would make a temporary value permanent. Say a temporary change raised 10 to 50:
// - A takeover overwrites the 50 while the change is active, so the 10 is never restored.
// - A "revival" writes the 50 again, without an expiry, after an "ending write" (an expiry, undo or takeover).
// An "inverse" holds the edits that restore the original values. `item.planned` is set if the write is an undo.
import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { createExpiryRisk, createWarning, formatConfigPath, type Warning } from '@config-guardian/values';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { temporaryValuesOf } from '../../../content/write-gate/temporary-values.rules';
import type { RequestContext } from '../../../common/http/request-context';
import type { ConfigName } from '../../../common/config-name';
import { baseVersionOf } from '../../../content/configs/config-base.rules';
import { lastChangeIndexOf } from '../../../content/configs/config.rules';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { contentJobs } from '../content-jobs';
import { type EndingWrite, findEndingWrites } from './ending-writes';
import type { ExpiryWarningDto } from './expiry-warning.dto';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import type { CheckedWrite, WarningScope } from '../../../content/write-gate/warning-source';
import { lastVersionOf } from '../changeset.rules';

/** A revival needs two earlier versions: one that wrote the temporary value, and one that ended it. */
const firstRevivingVersion = 3;
/** Bounds the history that one dry run reads. */
const maxVersionsBack = 1_000;

/** Selects the newest version, from version $3 on, whose content is $4. $1 is always the project, and $2 the key. */
const sameContentSql = `SELECT version, mod_index AS index FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND version >= $3 AND content = $4 ORDER BY version DESC LIMIT 1`;
const revisionSql = `SELECT version, mod_index AS index FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND version = $3`;
const contentSql = 'SELECT content FROM config_revisions WHERE project_id = $1 AND key = $2 AND version = $3';
const takeoverSql = `SELECT inverse FROM takeovers
  WHERE project_id = $1 AND key = $2 AND request_id = $3 AND index = $4 AND content_removed IS NULL`;

/** `index` is the log index of the write, a bigint that the driver returns as a string. */
interface Revision {
  readonly version: number;
  readonly index: string;
}

type WarningsByWrite = ReadonlyMap<CheckedWrite, readonly ExpiryWarningDto[]>;

/** Runs a query about one config. Its project and key are added as the parameters $1 and $2. */
type ConfigQuery = <Row>(sql: string, ...parameters: readonly unknown[]) => Promise<Row[]>;

/** Returns whether the temporary change was published, and had not yet ended, when the revision was written. */
const wasRunningAt = (revision: Revision, ending: EndingWrite): boolean =>
  Number(ending.publishedIndex) <= Number(revision.index) && ending.version > revision.version;

const describeChange = (id: string, title: string): string => `the temporary change ${id.slice(0, 8)} (${title})`;

/** True for a rollback, an undo, and a creation, which restores the config if it was deleted. */
const returnsToEarlierVersion = ({ targetVersion, planned, before }: CheckedWrite): boolean =>
  targetVersion !== undefined || planned !== undefined || before === null;

/** Overwriting a temporary value is only a hint. Changing the expiry of a value next to it is a risk. */
function describeTakeover(
  { projectId, key }: ConfigName,
  { requestId, unsetPath: pointer, message }: ExpiryWarningDto,
  { changeRequest, includesHints }: WarningScope,
): readonly Warning[] {
  const isTemporary = Boolean(changeRequest?.until);
  if (pointer !== undefined) return [createExpiryRisk({ projectId, key, pointer, requestId }, isTemporary)];
  return includesHints && !isTemporary ? [createWarning('expiry-ended', { projectId, key, requestId }, message)] : [];
}

@Injectable()
export class ExpiryWarnings implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      riskSubject: 'temporary values',
      appliesTo: (write) => temporaryValuesOf(this.consensus.state, write).length > 0,
      findInConfig: async (write, scope) =>
        (await this.#findTakeovers(write, scope.context))
          .filter(({ requestId }) => !this.#expiresBefore(requestId, scope.changeRequest?.publishAt))
          .flatMap((takeover) => describeTakeover(write, takeover, scope)),
    });
    this.warnings.register({
      riskSubject: 'earlier temporary values',
      // Setting a value that was once temporary is intended. A return to an earlier version can include one unnoticed.
      appliesTo: (write, { changeRequest }) =>
        returnsToEarlierVersion(write) && !changeRequest?.until && this.#mayRevive(write),
      allowsBatches: true,
      findInChange: async (writes, { context }) =>
        [...(await this.#findRevivals(writes, context))].flatMap(([write, revivals]) =>
          revivals.map(({ requestId, message }) =>
            createWarning('temporary-value-restored', { ...write, requestId }, message),
          ),
        ),
    });
  }

  /** Returns the `expiryWarnings` of a dry run's items. Only a write of a whole content is checked for revivals. */
  async find(
    items: readonly { readonly write: CheckedWrite; readonly isPatch: boolean }[],
    context: RequestContext,
  ): Promise<WarningsByWrite> {
    const candidates = items.flatMap(({ write, isPatch }) => (!isPatch && this.#mayRevive(write) ? write : []));
    const revivals = await this.#findRevivals(candidates, context);
    const warningsByWrite = new Map<CheckedWrite, readonly ExpiryWarningDto[]>();
    for (const { write } of items) {
      const warnings = [...(await this.#findTakeovers(write, context)), ...(revivals.get(write) ?? [])];
      if (warnings.length > 0) warningsByWrite.set(write, warnings);
    }
    return warningsByWrite;
  }

  async #findTakeovers(item: CheckedWrite, { deadline }: RequestContext): Promise<ExpiryWarningDto[]> {
    const { state } = this.consensus;
    const { before, after, writtenPaths } = item;
    const warnings: ExpiryWarningDto[] = [];
    // A promotion changes the version of the base project's config that an environment's config is based on.
    const baseVersion = baseVersionOf(state, item);
    const isPromotion = !item.planned && item.baseVersion !== undefined && item.baseVersion !== baseVersion;
    for (const { requestId, inverse, promotedVersion } of temporaryValuesOf(state, item)) {
      const undoesThisChange = requestId === item.planned?.releases;
      if (undoesThisChange) continue;
      const write = { inverse, before, after, writtenPaths };
      const path = await contentJobs.findTakenPath(write, deadline);
      // Promoting on top of a temporary promotion makes its values permanent, even without overwriting any of them.
      const replacesPromotion = isPromotion && promotedVersion !== null && promotedVersion === baseVersion;
      if (path === null && !replacesPromotion) continue;
      const change = describeChange(requestId, state.of(changeRequests).get(requestId)?.title ?? '');
      const unsetPath = await contentJobs.findUntouchedPath(write, deadline);
      const warn = (message: string) =>
        warnings.push({ requestId, kind: 'takes-over', message, ...(unsetPath !== null && { unsetPath }) });
      if (after === null)
        warn(
          `Deleting ${item.key} ends ${change}. Restoring the config makes the temporary value permanent; undoing the deletion keeps its expiry.`,
        );
      else if (path !== null)
        warn(`This ends the expiry of ${formatConfigPath(item.key, path)}: ${change} will not restore it.`);
      else warn(`This also promotes the values that ${change} promoted to ${item.key}, so they will no longer expire.`);
    }
    return warnings;
  }

  #expiresBefore(requestId: string, publishAt: string | null | undefined): boolean {
    const until = this.consensus.state.of(changeRequests).get(requestId)?.until;
    return Boolean(until && publishAt && until <= publishAt);
  }

  #mayRevive(write: CheckedWrite): boolean {
    return write.after !== null && lastVersionOf(this.consensus.state, write) + 1 >= firstRevivingVersion;
  }

  async #findRevivals(writes: readonly CheckedWrite[], { deadline }: RequestContext): Promise<WarningsByWrite> {
    if (writes.length === 0) return new Map();
    const { state } = this.consensus;
    const index = Math.max(...writes.map(({ projectId, key }) => lastChangeIndexOf(state, projectId, key)));
    const configs = writes.map(({ projectId, key }) => ({
      projectId,
      key,
      afterVersion: lastVersionOf(state, { projectId, key }) + 1 - maxVersionsBack,
    }));
    return this.history.at(index, deadline, async (transaction) => {
      const endingWritesByPosition = await findEndingWrites(transaction, configs);
      const revivals = new Map<CheckedWrite, readonly ExpiryWarningDto[]>();
      for (const [position, write] of writes.entries()) {
        const endingWrites = endingWritesByPosition[position] ?? [];
        if (endingWrites.length > 0) revivals.set(write, await this.#queryRevivals(transaction, write, endingWrites));
      }
      return revivals;
    });
  }

  /** Finds the version that the write returns to (`target`), and checks the temporary changes that were running then. */
  async #queryRevivals(
    transaction: EntityManager,
    item: CheckedWrite,
    endingWrites: readonly EndingWrite[],
  ): Promise<readonly ExpiryWarningDto[]> {
    const { before, after } = item;
    const query: ConfigQuery = (sql, ...parameters) =>
      transaction.query(sql, [item.projectId, item.key, ...parameters]);
    const contentAt = async (at: number): Promise<string | null> =>
      (await query<{ content: string | null }>(contentSql, at))[0]?.content ?? null;
    const [target] = await this.#queryTarget(query, item);
    if (!target) return [];
    const warnings = new Map<string, ExpiryWarningDto>();
    for (const ending of endingWrites) {
      const { requestId, index, isTakeover, version: endVersion } = ending;
      const writeRestoresExpiry = item.planned?.restores?.some((restored) => restored.requestId === requestId);
      if (!wasRunningAt(target, ending) || writeRestoresExpiry || warnings.has(requestId)) continue;
      const [takeover] = isTakeover ? await query<{ inverse: string | null }>(takeoverSql, requestId, index) : [];
      // The original values are in the takeover's inverse, or else in the content that the ending write left.
      const originals = takeover ?? { content: await contentAt(endVersion) };
      const temporary = await contentAt(endVersion - 1);
      const path = await contentJobs.findRevivedPath({ end: originals, temporary, before, after });
      if (path !== null) warnings.set(requestId, this.#describeRevival(item, path, ending, takeover !== undefined));
    }
    return [...warnings.values()];
  }

  /** An undo returns to the version before the undone one. Any other write returns to a version with equal content. */
  #queryTarget(query: ConfigQuery, item: CheckedWrite): Promise<Revision[]> {
    const undoneVersion = item.planned?.undoneVersion;
    if (undoneVersion) return query<Revision>(revisionSql, undoneVersion - 1);
    const newVersion = lastVersionOf(this.consensus.state, item) + 1;
    return query<Revision>(sameContentSql, newVersion - maxVersionsBack, item.after);
  }

  #describeRevival(
    { key }: ConfigName,
    path: string,
    { requestId, title, index, isTakeover }: EndingWrite,
    hasTakeoverRecord: boolean,
  ): ExpiryWarningDto {
    // If the takeover's record was erased, it is unknown which of the replaced values was the temporary one.
    const isErased = isTakeover && !hasTakeoverRecord;
    const effect = isErased
      ? `may bring back a value of ${key}`
      : `brings back the value of ${formatConfigPath(key, path)}`;
    const message = `This ${effect} from ${describeChange(requestId, title)}, without its expiry.`;
    // Until the change expires, suggest undoing the takeover instead, which also restores the expiry.
    const until = this.consensus.state.of(changeRequests).get(requestId)?.until;
    const undoHint =
      hasTakeoverRecord && until && Date.parse(until) > this.consensus.now ? { undoIndex: Number(index) } : {};
    return { requestId, kind: 'brings-back', message, ...undoHint };
  }
}
