import { Injectable } from '@nestjs/common';
import { isUnreviewableEmergency } from '../change-requests/protection/approvers';
import { temporaryValues } from '../../content/pending-changes/change-request.table';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { configs } from '../../content/configs/tables/configs.table';
import { includesVersion, removedRangesOf } from '../../content/configs/removed-versions.rules';
import { everLinkedOwnersOf } from '../../content/secret-values/secret.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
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
    const baseId = environmentOf(state, projectId)?.parentId ?? projectId;
    const family = [baseId, ...environmentIdsOf(state, baseId)];
    const environmentIds = environmentIdsOf(state, projectId);
    // An emergency change blocks the erasure until it is acknowledged, provided that some user can acknowledge it.
    const requests = activeRequestsOf(state, projectId).filter((request) => !isUnreviewableEmergency(state, request));
    const findDependencies = searchDependencies(state, config, new Date(now).toISOString(), requests);
    const unpublished = requests.filter((request) => request.state !== 'published');
    // The items of a change request are identified by the log index that wrote them, its `contentIndex`.
    const itemIndexesInUse = new Set(unpublished.map(({ contentIndex }) => contentIndex));
    // The search cannot find the copies of a content that is already pruned or erased.
    const removed = removedRangesOf(state, config);
    const hasAllContents = !versions.some((version) => includesVersion(removed, version));
    const copiedVersions = await this.history.at(checkedIndex, deadline, (transaction) =>
      transaction.query<CopiedVersions[]>(copiedVersionsSql, [projectId, key, versions]),
    );
    // The value is searched in the base project, all its environments, the consumers and the owners of linked configs,
    // but change requests are cleared only here and in this project's own environments.
    const consumerIds = copiedVersions.map((copy) => copy.projectId);
    const projectIds = [...new Set([...family, ...consumerIds, ...everLinkedOwnersOf(state, projectId)])];
    const { deletion, dependencies, derivedItems, copies, textCopies } = await this.history.at(
      checkedIndex,
      deadline,
      async (transaction) => ({
        deletion: (await transaction.query<{ version: number }[]>(deletionsSql, [projectId, key, versions])).at(0),
        dependencies: (await findDependencies(transaction)).filter(({ version }) => versions.includes(version)),
        derivedItems: await findDerivedItems(transaction, config, versions, environmentIds),
        copies: await findCopies(transaction, config, versions, projectIds),
        // `copies` decides what is cleared. `textCopies` adds the matches of `find`, which are only reported.
        textCopies: find === undefined ? undefined : await findCopies(transaction, config, versions, projectIds, find),
      }),
    );
    if (deletion) reject('revision-not-found', `Version ${deletion.version} is a deletion and has no content.`);
    // Clear the items that derive from the versions or hold their values, unless they may still be published.
    const matchingItems = copies.items.filter((item) => item.projectId === projectId).map(({ index }) => index);
    const itemIndexes = [...new Set([...derivedItems, ...matchingItems])].filter(
      (index) => index <= checkedIndex && !itemIndexesInUse.has(index),
    );
    const reported = textCopies ?? copies;
    const clearedProjectIds = [projectId, ...environmentIds];
    const isCleared = (item: ContentCopies['items'][number]): boolean =>
      clearedProjectIds.includes(item.projectId) && itemIndexes.includes(item.index);
    const remainingItems = reported.items.filter((item) => !isCleared(item));
    const onePerKind = new Map(dependencies.map((each) => [`${each.version} ${each.kind}`, each]));
    return {
      copiedVersions,
      erasure: { projectId, key, versions, dependencies: [...onePerKind.values()], itemIndexes, checkedIndex },
      response: {
        versions: [...new Set(versions)].sort((a, b) => a - b),
        remainingCopies: this.#describeCopies(key, projectIds, { ...reported, items: remainingItems }),
        isSearchComplete: textCopies ? textCopies.isComplete : copies.isComplete && hasAllContents,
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
