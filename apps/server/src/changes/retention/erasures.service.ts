import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { isUnreviewableEmergency } from '../change-requests/protection/approvers';
import { temporaryValues } from '../../content/pending-changes/change-request.table';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { configs } from '../../content/configs/tables/configs.table';
import { includesVersion, removedRangesOf } from '../../content/configs/removed-versions.rules';
import { everLinkedOwnersOf } from '../../content/secret-values/secret.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentOf } from '../../access/projects/environment.rules';
import { findProjectLabel } from '../../access/projects/project.rules';
import { type CopiedVersions, eraseVersionsAndCopies } from './commands/erase-copies.command';
import { eraseVersions, requireVersions } from './commands/erase-versions.command';
import { type ContentCopies, type Copy, findCopies } from './content-copies';
import { findDerivedItems } from './derived-items';
import type { EraseDto, ErasureDto, RemainingCopyDto } from './retention.dto';
import { activeRequestsOf, environmentIdsOf } from './retention.rules';
import type { ConfigName } from '../../common/config-name';
import { searchDependencies } from './version-dependencies';

const deletionsSql = `SELECT version FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND version = ANY ($3) AND operation = 'delete'`;

/** Selects the versions that copy the erased ones, in the projects that link or once linked the config (consumers). */
const copiedVersionsSql = `SELECT project_id AS "projectId", array_agg(version ORDER BY version) AS versions
  FROM config_revisions WHERE source_project_id = $1 AND key = $2 AND source_version = ANY ($3) AND operation <> 'delete'
  GROUP BY project_id ORDER BY project_id`;

/** The versions to erase, and what the replicated state had about them at the log index `checkedIndex`. */
interface ErasureScope {
  readonly config: ConfigName;
  readonly versions: readonly number[];
  readonly checkedIndex: number;
  /** The base project and all its environments. The config's project is one of them. */
  readonly familyIds: readonly string[];
  /** The environments of the config's project. Change request items are cleared only in these and in that project. */
  readonly environmentIds: readonly string[];
  /** Identifies the items that may still be published, by the log index that wrote them (`contentIndex`). */
  readonly itemIndexesInUse: ReadonlySet<number>;
  /** False if a content is already pruned or erased, so that the search cannot find its copies. */
  readonly hasAllContents: boolean;
  readonly findDependencies: ReturnType<typeof searchDependencies>;
}

/**
 * Erases the contents of config versions, for example after a leak. Two kinds of copy are handled differently:
 * - The linked copies (`copiedVersions`) and some change request items (`itemIndexes`) are erased with the versions.
 * - Any other version, item or comment that holds a leaked value is only reported, in `remainingCopies`.
 */
@Injectable()
export class ErasuresService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /** Returns once the contents are gone from this node's database. A dry run can also search for the text `find`. */
  async erase(
    config: ConfigName,
    { versions, dryRun = false, find }: EraseDto,
    context: RequestContext,
  ): Promise<ErasureDto> {
    if (find !== undefined && !dryRun)
      reject('validation-failed', { errors: [{ pointer: '/find', message: 'requires dryRun' }] });
    for (;;) {
      const { erasure, copiedVersions, response } = await this.#plan(config, versions, context, find);
      const command = copiedVersions.length > 0 ? eraseVersionsAndCopies : eraseVersions;
      const payload = { ...erasure, ...(copiedVersions.length > 0 && { copiedVersions }) };
      try {
        if (dryRun) {
          const outcome = this.consensus.dryRun(command, payload, context);
          if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
        } else {
          const { index } = await this.consensus.execute(command, payload, context);
          await this.consensus.waitForFlush(context.deadline, index);
        }
        return { ...response, dryRun };
      } catch (error) {
        // Despite its name, `schema-changed` here means that a change request changed during the search, so plan again.
        if (!(error instanceof Rejected) || error.code !== 'schema-changed' || context.deadline.isExpired) throw error;
      }
    }
  }

  /** Finds what blocks the erasure, the change request items to clear with it, and the copies that it leaves. */
  async #plan(config: ConfigName, versions: readonly number[], { deadline }: RequestContext, find?: string) {
    const { projectId, key } = config;
    const { state, now, appliedIndex: checkedIndex } = this.consensus;
    requireVersions(state, config, versions);
    const scope = readScope(state, now, { config, versions, checkedIndex });
    const copiedVersions = await this.history.at(checkedIndex, deadline, (transaction) =>
      transaction.query<CopiedVersions[]>(copiedVersionsSql, [projectId, key, versions]),
    );
    const consumerIds = copiedVersions.map((copy) => copy.projectId);
    const searchedIds = [...new Set([...scope.familyIds, ...consumerIds, ...everLinkedOwnersOf(state, projectId)])];
    const { deletion, dependencies, derivedItems, copies, textCopies } = await this.history.at(
      checkedIndex,
      deadline,
      (transaction) => searchHistory(transaction, scope, searchedIds, find),
    );
    if (deletion) reject('revision-not-found', `Version ${deletion.version} is a deletion and has no content.`);

    const itemIndexes = selectItemsToClear(scope, derivedItems, copies);
    const remaining = withoutClearedItems(scope, textCopies ?? copies, itemIndexes);
    const onePerKind = new Map(dependencies.map((each) => [`${each.version} ${each.kind}`, each]));
    return {
      copiedVersions,
      erasure: { projectId, key, versions, dependencies: [...onePerKind.values()], itemIndexes, checkedIndex },
      response: {
        versions: [...new Set(versions)].sort((a, b) => a - b),
        remainingCopies: this.#describeCopies(key, searchedIds, remaining),
        isSearchComplete: textCopies ? textCopies.isComplete : copies.isComplete && scope.hasAllContents,
      },
    };
  }

  #describeCopies(key: string, projectIds: readonly string[], copies: ContentCopies): readonly RemainingCopyDto[] {
    const { state } = this.consensus;
    const describe = ({ projectId, match }: Copy) => {
      const { projectName = null, environment = null } = findProjectLabel(state, projectId) ?? {};
      const defaults = { version: null, isCurrent: false, requestId: null, returnsOnExpiry: false };
      return { projectId, projectName, environment, match, ...defaults };
    };
    // The `inverse` of a temporary change holds the original values, which its expiry will write again.
    const expiries = projectIds
      .flatMap((projectId) => [...state.withDeleted(temporaryValues).list('byConfig', [projectId, key])])
      .filter(({ inverse }) => copies.values.some((value) => inverse?.includes(value)))
      .map(({ projectId, requestId }) => ({ projectId, requestId, match: 'value' as const }));
    const idOf = (copy: Copy & { readonly requestId: string }): string => `${copy.projectId} ${copy.requestId}`;
    const onePerRequest = new Map([...expiries, ...copies.items].map((copy) => [idOf(copy), copy]));
    return [
      ...copies.versions
        .toSorted((a, b) => projectIds.indexOf(a.projectId) - projectIds.indexOf(b.projectId) || a.version - b.version)
        .map((copy) => ({
          ...describe(copy),
          version: copy.version,
          isCurrent: state.withDeleted(configs).get(copy.projectId, key)?.version === copy.version,
        })),
      ...Array.from(onePerRequest.values(), (copy) => ({
        ...describe(copy),
        requestId: copy.requestId,
        returnsOnExpiry: expiries.some((expiry) => idOf(expiry) === idOf(copy)),
      })),
      ...copies.comments.map((copy) => ({
        ...describe({ projectId: copy.projectId, match: 'value' }),
        requestId: copy.requestId,
        commentId: copy.commentId,
      })),
    ];
  }
}

function readScope(
  state: StateView,
  now: number,
  { config, versions, checkedIndex }: Pick<ErasureScope, 'config' | 'versions' | 'checkedIndex'>,
): ErasureScope {
  const { projectId } = config;
  const baseId = environmentOf(state, projectId)?.parentId ?? projectId;
  // An emergency change blocks the erasure until it is acknowledged, provided that some user can acknowledge it.
  const requests = activeRequestsOf(state, projectId).filter((request) => !isUnreviewableEmergency(state, request));
  const unpublished = requests.filter((request) => request.state !== 'published');
  const removed = removedRangesOf(state, config);
  return {
    config,
    versions,
    checkedIndex,
    familyIds: [baseId, ...environmentIdsOf(state, baseId)],
    environmentIds: environmentIdsOf(state, projectId),
    itemIndexesInUse: new Set(unpublished.map(({ contentIndex }) => contentIndex)),
    hasAllContents: !versions.some((version) => includesVersion(removed, version)),
    findDependencies: searchDependencies(state, config, new Date(now).toISOString(), requests),
  };
}

/** `copies` decides what is cleared. `textCopies` adds the matches of `find`, which are only reported. */
async function searchHistory(
  transaction: EntityManager,
  { config, versions, environmentIds, findDependencies }: ErasureScope,
  searchedIds: readonly string[],
  find: string | undefined,
) {
  const { projectId, key } = config;
  return {
    deletion: (await transaction.query<{ version: number }[]>(deletionsSql, [projectId, key, versions])).at(0),
    dependencies: (await findDependencies(transaction)).filter(({ version }) => versions.includes(version)),
    derivedItems: await findDerivedItems(transaction, config, versions, environmentIds),
    copies: await findCopies(transaction, config, versions, searchedIds),
    textCopies: find === undefined ? undefined : await findCopies(transaction, config, versions, searchedIds, find),
  };
}

/** Selects the items that derive from the versions or hold their values, unless they may still be published. */
function selectItemsToClear(
  { config, checkedIndex, itemIndexesInUse }: ErasureScope,
  derivedItems: readonly number[],
  copies: ContentCopies,
): number[] {
  const matchingItems = copies.items.filter((item) => item.projectId === config.projectId).map(({ index }) => index);
  const candidates = [...new Set([...derivedItems, ...matchingItems])];
  return candidates.filter((index) => index <= checkedIndex && !itemIndexesInUse.has(index));
}

function withoutClearedItems(
  { config, environmentIds }: ErasureScope,
  copies: ContentCopies,
  clearedIndexes: readonly number[],
): ContentCopies {
  const clearedProjectIds = [config.projectId, ...environmentIds];
  const isCleared = ({ projectId, index }: ContentCopies['items'][number]): boolean =>
    clearedProjectIds.includes(projectId) && clearedIndexes.includes(index);
  return { ...copies, items: copies.items.filter((item) => !isCleared(item)) };
}
