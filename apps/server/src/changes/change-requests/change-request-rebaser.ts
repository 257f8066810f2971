import { Injectable } from '@nestjs/common';
import { JsonText, shorten } from '@config-guardian/values';
import type { ChangeInput } from '../changesets/change-input';
import { findBaseItem, isUnchangedSince } from '../changesets/changeset.rules';
import { ItemValidator } from '../changesets/item-validator';
import { isTextGuard, replacementPatch } from '../changesets/patches/patch-content';
import type { RequestContext } from '../../common/http/request-context';
import { ErrorList } from '../../common/problems/input-errors';
import { Rejected, reject } from '../../common/problems/rejected';
import type { InputError } from '../../common/problems/rejected';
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
    const baseItems = new Set(items.map((item) => findBaseItem(this.consensus.state, item, items)));
    for (const [position, item] of items.entries()) {
      const patched = item.patch && (await this.#rebasePatch(item, changeRequest, context));
      if (patched && 'conflict' in patched) {
        errors.add({
          pointer: `/items/${position}`,
          message: `${item.key}: ${patched.conflict}; withdraw the change request and open a new one`,
        });
        continue;
      }
      if (patched) {
        if (patched.change) rebasedItems.push(patched.change);
        continue;
      }
      const isBehind = !isUnchangedSince(this.consensus.state, item, item.expectedVersion);
      if (isBehind && baseItems.has(item)) {
        const message = `${item.key} has changed in the base project; withdraw the change request and open a new one`;
        errors.add({ pointer: `/items/${position}`, message });
        continue;
      }
      const change = isBehind ? await this.#rebaseItem(item, context) : toChangeInput(item, changeRequest);
      if (Array.isArray(change)) errors.addAll(change.map((error) => ({ ...error, pointer: `/items/${position}` })));
      else if (change) rebasedItems.push(change as ChangeInput);
    }
    if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
    if (rebasedItems.length === 0)
      reject('request-not-ready', 'All of its changes have already been made. Withdraw the change request.');
    return rebasedItems;
  }

  /**
   * A patch must not overwrite a value that someone else has changed, or hit another list entry. If its guards hold, it
   * applies to any version. Only the edit of a text is rewritten, because its patch contains the other lines too.
   */
  async #rebasePatch(
    item: RequestItemEntity,
    changeRequest: ChangeRequestEntity,
    context: RequestContext,
  ): Promise<{ readonly conflict: string } | { readonly change?: ChangeInput }> {
    const change = toChangeInput(item, changeRequest);
    try {
      const merged = await this.validator.validate(change, undefined, context, []);
      if (!isTextGuard(item.guards) || merged.operation !== 'update') return { change };
      const { projectId, key, content, expectedVersion } = merged;
      const isMade = content === this.consensus.state.of(configs).get(projectId, key)?.content;
      if (isMade && changeRequest.publishAt === null) return {};
      const patch = new JsonText(replacementPatch(content));
      return { change: { projectId, key, operation: 'patch', patch, ...(expectedVersion && { expectedVersion }) } };
    } catch (error) {
      if (!(error instanceof Rejected) || error.code !== 'version-conflict') throw error;
      const conflict = error.detail.errors?.[0]?.message;
      if (conflict === undefined) throw error;
      return { conflict };
    }
  }

  /** Returns undefined if the config already contains the item's change. */
  async #rebaseItem(
    item: RequestItemEntity,
    context: RequestContext,
  ): Promise<ChangeInput | readonly InputError[] | undefined> {
    const { projectId, key, content, expectedVersion } = item;
    const current = this.consensus.state.of(configs).get(projectId, key);
    if (!current && content === null) return undefined;
    const conflict = current ? 'has changed since, and this change request would delete it' : 'has been deleted since';
    if (!current || content === null)
      return [{ message: `${key} ${conflict}; withdraw the change request and open a new one` }];
    const inverses = inversesOf(this.consensus.state, item);
    const revision =
      expectedVersion === 0 ? undefined : await this.history.revision(projectId, key, expectedVersion, context);
    // The schema of a deleted config is no base for its re-creation.
    const base = revision?.content === null ? undefined : revision;
    const { content: mergedContent, kept } = await runMerge({
      base: base?.content ?? null,
      parent: current.content,
      current: content,
      ...(inverses.length > 0 && { stored: { content: current.content, inverses } }),
      byLines: true,
    });
    if (kept.length > 0)
      return kept.map(({ pointer }) => ({
        message: `${shorten(key + pointer, 180)} was also changed by someone else; withdraw the change request and open a new one`,
      }));
    const schemaId = item.schemaId !== base?.schemaId && item.schemaId !== current.schemaId ? item.schemaId : null;
    if (schemaId !== null && base && current.schemaId !== base.schemaId)
      return [
        {
          message: `the schema of ${key} was also changed by someone else; withdraw the change request and open a new one`,
        },
      ];
    if (mergedContent === null || (mergedContent === current.content && schemaId === null)) return undefined;
    const target = { projectId, key, ...baseVersionField(item), ...(schemaId !== null && { schemaId }) };
    // The item's plain `$template` data is in no version yet, so the rule for ordinary writes would activate it.
    const isPlainData = !item.hasTemplates && !hasTemplates(current) && templatesIn(content).length > 0;
    const update = {
      operation: 'update',
      content: new JsonText(mergedContent),
      expectedVersion: current.version,
    } as const;
    return { ...target, ...update, ...(isPlainData && { hasTemplates: false }) };
  }
}
