import { Injectable } from '@nestjs/common';
import { JsonText, shorten } from '@config-guardian/values';
import type { ChangeInput } from '../changesets/change-input';
import { findBaseItem, isUnchangedSince } from '../changesets/changeset.rules';
import { ItemValidator } from '../changesets/item-validator';
import { isTextGuard, replacementPatch } from '../changesets/patches/patch-content';
import type { RequestContext } from '../../common/http/request-context';
import { ErrorList } from '../../common/problems/input-errors';
import { Rejected, reject } from '../../common/problems/rejected';
import { ConfigHistory } from '../../content/configs/history/config-history';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { runMerge } from '../environments/merge/merge-reply';
import { hasTemplates } from '../../content/secret-values/secret.rules';
import { templatesIn } from '../../content/secret-values/templates';
import { baseVersionField, toChangeInput } from './change-request-contents';
import type { ChangeRequestEntity } from '../../content/write-gate/tables/change-request.entity';
import type { RequestItemEntity } from '../../content/write-gate/tables/request-item.entity';
import { inversesOf } from '../../content/write-gate/temporary-values.rules';

/** Has neither field if the config already contains the item's change. */
interface RebaseResult {
  readonly change?: ChangeInput;
  readonly conflicts?: readonly string[];
}

const conflictAdvice = 'withdraw the change request and open a new one';

/** Rebases the items of a change request onto the current versions of their configs. */
@Injectable()
export class ChangeRequestRebaser {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: ConfigHistory,
    private readonly validator: ItemValidator,
  ) {}

  /** If another user has changed the same values, rejects with a list of them, because conflicts need a manual edit. */
  async rebase(
    changeRequest: ChangeRequestEntity,
    items: readonly RequestItemEntity[],
    context: RequestContext,
  ): Promise<readonly ChangeInput[]> {
    const errors = new ErrorList();
    const rebasedItems: ChangeInput[] = [];
    // Items in environments may derive from these items in the base project, whose content must therefore not change.
    const baseItems = new Set(items.map((item) => findBaseItem(this.consensus.state, item, items)));
    const rebaseItem = async (item: RequestItemEntity): Promise<RebaseResult> => {
      if (item.patch) return this.#rebasePatch(item, changeRequest, context);
      if (isUnchangedSince(this.consensus.state, item, item.expectedVersion))
        return { change: toChangeInput(item, changeRequest) };
      if (baseItems.has(item)) return { conflicts: [`${item.key} has changed in the base project`] };
      return this.#rebaseContent(item, context);
    };
    for (const [position, item] of items.entries()) {
      const { change, conflicts = [] } = await rebaseItem(item);
      if (change) rebasedItems.push(change);
      for (const conflict of conflicts)
        errors.add({ pointer: `/items/${position}`, message: `${conflict}; ${conflictAdvice}` });
    }
    if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
    if (rebasedItems.length === 0)
      reject('request-not-ready', 'All of its changes have already been made. Withdraw the change request.');
    return rebasedItems;
  }

  /**
   * A patch needs no rewriting: it applies to any version, unless its guards detect a conflicting change. The exception
   * is the patch of a text config, which holds the whole text and is replaced by the merged one.
   */
  async #rebasePatch(
    item: RequestItemEntity,
    changeRequest: ChangeRequestEntity,
    context: RequestContext,
  ): Promise<RebaseResult> {
    const change = toChangeInput(item, changeRequest);
    try {
      const merged = await this.validator.validate(change, undefined, context, []);
      if (!isTextGuard(item.guards) || merged.operation !== 'update') return { change };
      const { projectId, key, content, expectedVersion } = merged;
      const isAlreadyApplied = content === this.consensus.state.of(configs).get(projectId, key)?.content;
      if (isAlreadyApplied && changeRequest.publishAt === null) return {};
      const patch = new JsonText(replacementPatch(content));
      return { change: { projectId, key, operation: 'patch', patch, ...(expectedVersion && { expectedVersion }) } };
    } catch (error) {
      if (!(error instanceof Rejected) || error.code !== 'version-conflict') throw error;
      const conflict = error.detail.errors?.[0]?.message;
      if (conflict === undefined) throw error;
      return { conflicts: [`${item.key}: ${conflict}`] };
    }
  }

  /** Does a three-way merge of the item's content, the current content and the version that the item was written for. */
  async #rebaseContent(item: RequestItemEntity, context: RequestContext): Promise<RebaseResult> {
    const { projectId, key, content, expectedVersion } = item;
    const current = this.consensus.state.of(configs).get(projectId, key);
    if (!current) return content === null ? {} : { conflicts: [`${key} has been deleted since`] };
    if (content === null) return { conflicts: [`${key} has changed since, and this change request would delete it`] };
    // These patches lead from the config's temporary values back to its permanent ones.
    const inverses = inversesOf(this.consensus.state, item);
    const revision =
      expectedVersion === 0 ? undefined : await this.history.revision(projectId, key, expectedVersion, context);
    // An item that recreates a deleted config has no merge base.
    const base = revision?.content === null ? undefined : revision;
    const { content: mergedContent, keptOverrides: conflicting } = await runMerge({
      base: base?.content ?? null,
      parent: current.content,
      current: content,
      ...(inverses.length > 0 && { stored: { content: current.content, inverses } }),
      byLines: true,
    });
    const conflictIn = (subject: string): string => `${subject} was also changed by someone else`;
    if (conflicting.length > 0)
      return { conflicts: conflicting.map(({ pointer }) => conflictIn(shorten(key + pointer, 180))) };
    const { schemaId } = item;
    const changesSchema = schemaId !== null && schemaId !== base?.schemaId && schemaId !== current.schemaId;
    if (changesSchema && base && current.schemaId !== base.schemaId)
      return { conflicts: [conflictIn(`the schema of ${key}`)] };
    if (mergedContent === null || (mergedContent === current.content && !changesSchema)) return {};
    // An update turns new `$template` fields into templates by default, but this item holds them as plain data.
    const isPlainData = !item.hasTemplates && !hasTemplates(current) && templatesIn(content).length > 0;
    const change: ChangeInput = {
      projectId,
      key,
      operation: 'update',
      content: new JsonText(mergedContent),
      expectedVersion: current.version,
      ...baseVersionField(item),
      ...(changesSchema && { schemaId }),
      ...(isPlainData && { hasTemplates: false }),
    };
    return { change };
  }
}
