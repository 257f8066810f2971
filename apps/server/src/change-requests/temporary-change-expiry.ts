import { Injectable } from '@nestjs/common';
import { JsonText, shorten } from '@config-guardian/values';
import { randomUUID } from 'node:crypto';
import type { ChangeRequestEntity } from './core/change-request.entity';
import type { ItemWithRevisions } from '../changesets/changeset-history';
import { ChangesetHistory } from '../changesets/changeset-history';
import type { ChangesetItem } from '../changesets/changeset.rules';
import { asItemRejection } from '../changesets/map-items';
import { expireChanges } from '../changesets/commands/apply-changeset.command';
import { Deadline } from '../common/deadline';
import { ChangeValidator } from '../configs/change-validator';
import { ConsensusService } from '../consensus/consensus.service';
import { TextMerge } from '../environments/merge/text-merge';
import { planUndo } from '../undo/undo-planner';

const timeoutMs = 30_000;
const maxTitleLength = 200;
/** The revert has no author, so this note explains it in the config's history. */
const expiryNote = 'The previous change was temporary and has expired.';

interface RevertedItem {
  readonly item?: ChangesetItem;
  /** True if at least one value could not be reverted, for example because it was modified after publishing. */
  readonly isPartlyUnreverted: boolean;
}

/** Reverts the values of an expired temporary change, except those that were modified since. */
@Injectable()
export class TemporaryChangeExpiry {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: ChangesetHistory,
    private readonly validator: ChangeValidator,
    private readonly textMerge: TextMerge,
  ) {}

  async expire({ id, title }: ChangeRequestEntity): Promise<void> {
    const changeset = await this.history.findUnfiltered(id, Deadline.after(timeoutMs));
    const items: ChangesetItem[] = [];
    const unrevertedKeys: string[] = [];
    for (const item of changeset.items) {
      const reverted = await this.#revertItem(item);
      if (reverted.item) items.push(reverted.item);
      if (reverted.isPartlyUnreverted) unrevertedKeys.push(item.key);
    }
    const metadata = { title: shorten(`Expired: ${title}`, maxTitleLength), note: expiryNote, reverts: id };
    await this.consensus.executeAsSystem(expireChanges, {
      changesetId: randomUUID(),
      ...metadata,
      items,
      ends: id,
      kept: unrevertedKeys,
    });
  }

  async #revertItem(changed: ItemWithRevisions): Promise<RevertedItem> {
    const { current, content, schemaId, baseVersionField, hasConflicts } = await planUndo(
      this.consensus.state,
      this.textMerge,
      changed,
    );
    if (content === (current?.content ?? null)) return { isPartlyUnreverted: hasConflicts };
    const { projectId, key } = changed;
    const target = { projectId, key, ifMatch: null, expectedVersion: current?.version ?? null };
    if (content === null)
      return { isPartlyUnreverted: hasConflicts, item: { operation: 'delete', ...target, ...baseVersionField } };
    try {
      const text = { value: new JsonText(content), text: content };
      const validated = await this.validator.prepareCreate({ projectId, key }, schemaId, text);
      if (!current)
        return {
          isPartlyUnreverted: hasConflicts,
          item: { operation: 'create', ...validated, ...baseVersionField, expectedVersion: null },
        };
      return {
        isPartlyUnreverted: hasConflicts,
        item: { operation: 'update', ...validated, ...target, ...baseVersionField, namesSchema: true },
      };
    } catch (error) {
      // Retry after a concurrent schema change. Any other rejection means that the old value no longer matches the
      // schema or that the schema was deleted, so the config stays as it is.
      if (asItemRejection(error).code === 'schema-changed') throw error;
      return { isPartlyUnreverted: true };
    }
  }
}
