import { Injectable } from '@nestjs/common';
import { JsonText, shorten } from '@config-guardian/values';
import type { ChangeInput } from '../../changesets/change-input';
import { findBaseItem, isUnchangedSince } from '../../changesets/changeset.rules';
import { ItemValidator } from '../../changesets/item-validator';
import { isTextGuard, replacementPatch } from '../../changesets/patches/patch-content';
import type { RequestContext } from '../../../common/http/request-context';
import { ErrorList } from '../../../common/problems/input-errors';
import { Rejected, reject } from '../../../common/problems/rejected';
import { ConfigHistory } from '../../../content/configs/history/config-history';
import type { ConfigEntity } from '../../../content/configs/tables/config.entity';
import { configs } from '../../../content/configs/tables/configs.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { runMerge } from '../../environments/merge/merge-reply';
import { hasTemplates } from '../../../content/secret-values/secret.rules';
import { templatesIn } from '../../../content/secret-values/templates';
import { baseVersionField, toChangeInput } from '../reading/change-request-contents';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import type { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';
import { inversesOf } from '../../../content/write-gate/temporary-values.rules';

type RebaseResult =
  | { readonly kind: 'rebased'; readonly change: ChangeInput }
  | { readonly kind: 'already-applied' }
  | { readonly kind: 'conflict'; readonly messages: readonly string[] };

const conflict = (causes: string | readonly string[]): RebaseResult => ({
  kind: 'conflict',
  messages: [causes].flat().map((cause) => `${cause}; edit the change request to resolve the conflict`),
});

const alsoChanged = (subject: string): string => `${subject} was also changed by someone else`;

const deletionConflict = (key: string): RebaseResult => ({
  kind: 'conflict',
  messages: [`${key} has been deleted since; restore it, or withdraw the change request`],
});

/**
 * Rebases the items of a change request onto the current versions of their configs. A patch is validated again, and
 * whole content gets a three-way merge. Items that are already applied are dropped. Any conflict rejects the rebase.
 */
@Injectable()
export class ChangeRequestRebaser {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: ConfigHistory,
    private readonly validator: ItemValidator,
  ) {}

  async rebase(
    changeRequest: ChangeRequestEntity,
    items: readonly RequestItemEntity[],
    context: RequestContext,
  ): Promise<readonly ChangeInput[]> {
    const errors = new ErrorList();
    const rebasedItems: ChangeInput[] = [];
    // A change request can write a config in a base project (a base item) and promote that new version to environments.
    // A base item cannot be merged, because the environments' items were computed from its exact content.
    const baseItems = new Set(items.map((item) => findBaseItem(this.consensus.state, item, items)));
    const rebaseItem = async (item: RequestItemEntity): Promise<RebaseResult> => {
      const exists = this.consensus.state.of(configs).get(item.projectId, item.key) !== undefined;
      if (item.patch) return exists ? this.#rebasePatch(item, changeRequest, context) : deletionConflict(item.key);
      if (isUnchangedSince(this.consensus.state, item, item.expectedVersion))
        return { kind: 'rebased', change: toChangeInput(item, changeRequest) };
      if (exists && baseItems.has(item)) return conflict(`${item.key} has changed in the base project`);
      return this.#rebaseContent(item, context);
    };
    for (const [position, item] of items.entries()) {
      const result = await rebaseItem(item);
      if (result.kind === 'rebased') rebasedItems.push(result.change);
      if (result.kind === 'conflict')
        for (const message of result.messages) errors.add({ pointer: `/items/${position}`, message });
    }
    if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
    if (rebasedItems.length === 0)
      reject('request-not-ready', 'All of its changes have already been made. Withdraw the change request.');
    return rebasedItems;
  }

  /** Validation applies the patch to the current version, and rejects it if the values at its paths have changed. */
  async #rebasePatch(
    item: RequestItemEntity,
    changeRequest: ChangeRequestEntity,
    context: RequestContext,
  ): Promise<RebaseResult> {
    const change = toChangeInput(item, changeRequest);
    try {
      const merged = await this.validator.validate(change, undefined, context, []);
      // Only a text config's patch needs rewriting, because it holds the whole text.
      if (!isTextGuard(item.guards) || merged.operation !== 'update') return { kind: 'rebased', change };
      const { projectId, key, content, expectedVersion } = merged;
      const isAlreadyApplied = content === this.consensus.state.of(configs).get(projectId, key)?.content;
      // Keep a scheduled patch, because the config may change again before its time.
      if (isAlreadyApplied && changeRequest.publishAt === null) return { kind: 'already-applied' };
      const patch = new JsonText(replacementPatch(content));
      const precondition = expectedVersion ? { expectedVersion } : {};
      return { kind: 'rebased', change: { projectId, key, operation: 'patch', patch, ...precondition } };
    } catch (error) {
      if (!(error instanceof Rejected) || error.code !== 'version-conflict') throw error;
      const message = error.detail.errors?.[0]?.message;
      if (message === undefined) throw error;
      return conflict(`${item.key}: ${message}`);
    }
  }

  /** Does a three-way merge of the item's content, the current content and the version that the item was written for. */
  async #rebaseContent(item: RequestItemEntity, context: RequestContext): Promise<RebaseResult> {
    const { projectId, key, content, expectedVersion } = item;
    const current = this.consensus.state.of(configs).get(projectId, key);
    const isDeletion = content === null;
    if (!current) return isDeletion ? { kind: 'already-applied' } : deletionConflict(key);
    if (isDeletion) return conflict(`${key} has changed since, and this change request would delete it`);
    // Inverses undo the config's temporary changes, so that the merge can tell temporary values from permanent ones.
    const inverses = inversesOf(this.consensus.state, item);
    const revision =
      expectedVersion === 0 ? undefined : await this.history.revision(projectId, key, expectedVersion, context);
    // There is no common ancestor if the item creates the config (version 0) or recreates a deleted one (no content).
    const ancestor = revision?.content === null ? undefined : revision;
    // This reuses the merge of promotions: the item acts as the environment (`current`), and the live config as its base
    // project (`incoming`). Values that both sides changed are returned as `keptOverrides`.
    const { content: mergedContent, keptOverrides: conflicting } = await runMerge({
      ancestor: ancestor?.content ?? null,
      incoming: current.content,
      current: content,
      ...(inverses.length > 0 && { temporary: { content: current.content, inverses } }),
      byLines: true,
    });
    if (conflicting.length > 0)
      return conflict(conflicting.map(({ pointer }) => alsoChanged(shorten(key + pointer, 180))));
    return toRebasedUpdate(item, mergedContent, current, ancestor);
  }
}

/** Completes a merge of the contents that had no conflict, by merging the schema and the templates flag. */
function toRebasedUpdate(
  item: RequestItemEntity,
  mergedContent: string | null,
  current: ConfigEntity,
  ancestor: Pick<ConfigEntity, 'schemaId'> | undefined,
): RebaseResult {
  const { projectId, key, schemaId } = item;
  const changesSchema = schemaId !== null && schemaId !== ancestor?.schemaId && schemaId !== current.schemaId;
  const hasSchemaChangedSince = ancestor !== undefined && current.schemaId !== ancestor.schemaId;
  if (changesSchema && hasSchemaChangedSince) return conflict(alsoChanged(`the schema of ${key}`));
  if (mergedContent === null || (mergedContent === current.content && !changesSchema))
    return { kind: 'already-applied' };
  const change: ChangeInput = {
    projectId,
    key,
    operation: 'update',
    content: new JsonText(mergedContent),
    expectedVersion: current.version,
    ...baseVersionField(item),
    ...(changesSchema && { schemaId }),
    ...templatesField(item, current),
  };
  return { kind: 'rebased', change };
}

/** The item keeps its flag, unless the merge may have added `$template` values of the other kind. */
function templatesField(item: RequestItemEntity, current: ConfigEntity): { readonly hasTemplates?: boolean } {
  const flag = item.hasTemplates === true;
  const keepsFlag = flag === hasTemplates(current) || templatesIn(current.content).length === 0;
  return keepsFlag ? { hasTemplates: flag } : {};
}
