import { Inject, Injectable } from '@nestjs/common';
import {
  type EntityManager,
  type FindOptionsOrder,
  type FindOptionsWhere,
  In,
  LessThanOrEqual,
  MoreThanOrEqual,
  type Repository,
} from 'typeorm';
import { groupBy } from '../../common/group-by';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { decodeCursor, type Page, rejectCursor, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import { CommandRegistry } from '../consensus/command.registry';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import {
  toUpperBound,
  toLowerBound,
  selectCommands,
  requireKnownCommand,
  requireKnownConfig,
} from './audit-filter.rules';
import type { AuditDto, AuditQuery } from './audit.dto';
import { auditReader } from './audit.permissions';
import { CONFIG_AUDIT_SOURCE, type ConfigAuditSource } from './config-audit-source';
import { toAuditDto, withFormerNames } from './audit-record.presenter';
import { toConsumerRecord } from './consumer-record';
import { type KnownProjects, KnownProjectsCache } from './known-projects';
import { findProductionRecords, type ProductionScope, toProductionScope } from './production-search';
import { RecordSearch, changesetListsOf } from './record-search';
import { parseRfc3339 } from './rfc3339';
import { VisibleNames } from './sentences/visible-names';

interface ProjectSelection {
  /** `[undefined]` for all projects. */
  readonly projectIds: readonly (string | undefined)[];
  /** Set if the projects are production environments, and the records that change access to them are requested too. */
  readonly production?: ProductionScope;
}

interface SearchScope extends ProjectSelection {
  /** Undefined for all actors. */
  readonly actorIds: readonly string[] | undefined;
}

/**
 * Lists the audit log. System administrators and audit tokens may read the whole log, including the names of deleted
 * projects and users. Other callers read only the records of projects that they administer.
 */
@Injectable()
export class AuditService {
  readonly #knownProjects: KnownProjectsCache;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly registry: CommandRegistry,
    @Inject(CONFIG_AUDIT_SOURCE) private readonly configs: ConfigAuditSource,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {
    this.#knownProjects = new KnownProjectsCache(consensus, history, registry);
  }

  /** Lists records newest first. Records written after the first page was read do not appear on later pages. */
  async list(query: AuditQuery, context: RequestContext): Promise<Page<AuditDto>> {
    // Read the index first, so that the known projects include every project that the records can name.
    const newestIndex = Math.min(maxIndexForCursor(query.cursor), this.consensus.appliedIndex);
    const actorIds = this.#actorIdsOf(query.actorId, context);
    const known = this.#canReadWholeLog(context) ? await this.#knownProjects.get(context.deadline) : undefined;
    const scope: SearchScope = { actorIds, ...this.#projectsOf(query, known, context) };
    const { projectIds } = scope;
    requireKnownCommand(query.command, this.registry.commands);
    requireKnownConfig(query, (key) =>
      projectIds.some((projectId = '') => this.configs.mayHaveRecords(this.consensus.state, { projectId, key })),
    );
    const { records, changedProjects } = await this.history.at(newestIndex, context.deadline, async (transaction) => {
      const range = await findIndexRange(transaction.getRepository(AuditRecordEntity), query, newestIndex);
      const stored = range ? await this.#find(transaction, query, scope, range, context) : [];
      const records = await this.#hideOwnerDetails(transaction, stored, projectIds, context);
      // A record without a project may belong to a changeset, which can change several projects.
      const indexes = records.flatMap(({ index, projectId }) => (projectId === null ? index : []));
      const { hashedHistory } = this.registry;
      const changedProjects = await hashedHistory?.findAffectedProjects(
        transaction,
        this.consensus.state,
        context,
        indexes,
      );
      return { records, changedProjects };
    });
    const limits = { limit: query.limit, maxBytes: this.settings.maxResponseBytes };
    const { state } = this.consensus;
    const canRead = (projectId: string): boolean => this.#canRead(projectId, context);
    const names = new VisibleNames(state, this.registry, { directory: known?.directory, canRead });
    const toDto = (record: AuditRecordEntity): AuditDto => {
      const dto = toAuditDto(state, this.registry, names, record, changedProjects?.get(record.index));
      return known ? withFormerNames(state, this.registry, dto, known.directory) : dto;
    };
    return toPage(records, limits, toDto, ({ index }) => [index]);
  }

  /** `known` is undefined unless the caller may read the whole log. */
  #projectsOf(query: AuditQuery, known: KnownProjects | undefined, context: RequestContext): ProjectSelection {
    const { projectId, include, project, production } = query;
    if (project !== undefined || production) {
      if (known && projectId === undefined) return selectProjects(query, known);
      const message = 'cannot be combined with project or production';
      reject('validation-failed', { errors: [{ parameter: 'projectId', message }] });
    }
    if (projectId === undefined || include === undefined) return { projectIds: [projectId] };
    const environmentIds = this.registry.environmentIdsOf(this.consensus.state, projectId);
    return { projectIds: [projectId, ...environmentIds.filter((id) => this.#canRead(id, context))] };
  }

  /**
   * One project (the owner) can share a config with others (the consumers), which hold copies of it. A consumer's log
   * includes the owner's changes to these copies. Such a record is rewritten for the consumer, unless the reader may also
   * read the owner's log.
   */
  async #hideOwnerDetails(
    transaction: EntityManager,
    records: readonly AuditRecordEntity[],
    projectIds: SearchScope['projectIds'],
    reader: RequestContext,
  ): Promise<readonly AuditRecordEntity[]> {
    if (records.length === 0 || this.#canReadWholeLog(reader)) return records;
    const consumerIds = projectIds.filter((id) => id !== undefined);
    const indexes = records.map(({ index }) => index);
    const copies = await this.configs.copyRevisionsAt(transaction, consumerIds, indexes);
    const hiddenCopies = copies.filter(({ sourceProjectId }) => !this.#canRead(sourceProjectId, reader));
    const copiesByIndex = groupBy(hiddenCopies, ({ index }) => index);
    return records.map((record) => toConsumerRecord(record, copiesByIndex.get(record.index) ?? []));
  }

  #canReadWholeLog(context: RequestContext): boolean {
    return this.#canRead(undefined, context);
  }

  /** If `projectId` is undefined, checks whether the caller may read the whole audit log. */
  #canRead(projectId: string | undefined, context: RequestContext): boolean {
    try {
      this.registry.checkPermission(this.consensus.state, auditReader, context, { projectId });
      return true;
    } catch (error) {
      if (error instanceof Rejected) return false;
      throw error;
    }
  }

  /** The filter accepts an email address or an ID. An erased user can be found only by ID. */
  #actorIdsOf(actor: string | undefined, context: RequestContext): SearchScope['actorIds'] {
    if (actor === undefined) return undefined;
    if (!actor.includes('@')) return [actor];
    const ids = this.registry.actors.idsOf(this.consensus.state, actor);
    // Only system administrators may learn which addresses have accounts. For other callers, an unknown address just
    // matches no records.
    if (ids.length > 0 || !this.#canReadWholeLog(context)) return ids;
    const message = "does not match any user's email address; for an erased user, pass the user ID";
    return reject('validation-failed', { errors: [{ parameter: 'actorId', message }] });
  }

  /** Returns the matching records, newest first, and one more than the limit if there is one. */
  async #find(
    transaction: EntityManager,
    { configKey, command, category, limit: pageLimit }: AuditQuery,
    { projectIds, production, actorIds }: SearchScope,
    [first, last]: readonly [number, number],
    reader: RequestContext,
  ): Promise<readonly AuditRecordEntity[]> {
    const commands = selectCommands({ command, category }, this.registry.commands);
    const range = { after: first - 1, below: last + 1 };
    const limit = pageLimit + 1;
    if (production) {
      const filter = { actorIds, commands, range, limit };
      return loadRecords(transaction, await findProductionRecords(transaction, production, filter));
    }
    const search = new RecordSearch(transaction, range, limit);
    const { state } = this.consensus;
    // Deduplicate, because one changeset may have changed several of these projects.
    const matchingIndexes = new Set<number>();
    const filters = projectIds.flatMap((projectId) =>
      (actorIds ?? [undefined]).map((actorId) => ({ projectId, configKey, actorId, commands })),
    );
    for (const filter of filters) {
      const changesetLists = changesetListsOf(this.registry.hashedHistory, state, filter, reader);
      for (const index of await search.find(filter, this.configs, changesetLists)) matchingIndexes.add(index);
    }
    return loadRecords(transaction, [...matchingIndexes].sort((a, b) => b - a).slice(0, limit));
  }
}

/** Resolves the filters `project` and `production`. */
function selectProjects(query: AuditQuery, known: KnownProjects): ProjectSelection {
  const { directory, sharingPairs, allProductions } = known;
  if (query.project === undefined) return { projectIds: allProductions.productionIds, production: allProductions };
  const projectIds = directory.select(query);
  // A search for one config leaves out the records that change access.
  if (!query.production || query.configKey !== undefined) return { projectIds };
  return { projectIds, production: toProductionScope(projectIds, sharingPairs, directory) };
}

async function loadRecords(
  transaction: EntityManager,
  indexes: readonly number[],
): Promise<readonly AuditRecordEntity[]> {
  const records = indexes.length === 0 ? [] : await transaction.findBy(AuditRecordEntity, { index: In(indexes) });
  return records.sort((a, b) => b.index - a.index);
}

/**
 * Converts the time range to a range of log indexes, because the database indexes for all filters are sorted by log
 * index. This works because log timestamps never decrease.
 */
async function findIndexRange(
  records: Repository<AuditRecordEntity>,
  { since, until }: AuditQuery,
  newestIndex: number,
): Promise<[number, number] | undefined> {
  const from = since === undefined ? undefined : parseRfc3339(since);
  const to = until === undefined ? undefined : parseRfc3339(until);
  const findBound = async (at: FindOptionsWhere<AuditRecordEntity>['at'], direction: 'ASC' | 'DESC') => {
    const order: FindOptionsOrder<AuditRecordEntity> = { at: direction, index: direction };
    return (await records.findOne({ select: { index: true }, where: { at }, order }))?.index;
  };
  const first = from ? await findBound(MoreThanOrEqual(toLowerBound(from)), 'ASC') : 0;
  const last = to ? await findBound(LessThanOrEqual(toUpperBound(to)), 'DESC') : newestIndex;
  return first === undefined || last === undefined ? undefined : [first, Math.min(last, newestIndex)];
}

/** Returns the highest index that the page after this cursor can contain. */
function maxIndexForCursor(cursor: string | undefined): number {
  if (cursor === undefined) return Number.MAX_SAFE_INTEGER;
  const index = Number(decodeCursor(cursor, 1)[0]);
  return Number.isSafeInteger(index) ? index - 1 : rejectCursor();
}
