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
  /** True if a value was modified after publishing and is therefore not reverted. */
  readonly isKept: boolean;
}

/** Reverts the values of an expired temporary change, except those that were modified since. */
@Injectable()
export class TemporaryChangeExpiry {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: ChangesetHistory,
    private readonly changes: ChangeValidator,
    private readonly textMerge: TextMerge,
  ) {}

  async expire({ id, title }: ChangeRequestEntity): Promise<void> {
    const changeset = await this.history.findUnfiltered(id, Deadline.after(timeoutMs));
    const items: ChangesetItem[] = [];
    const kept: string[] = [];
    for (const item of changeset.items) {
      const reverted = await this.#revertItem(item);
      if (reverted.item) items.push(reverted.item);
      if (reverted.isKept) kept.push(item.key);
    }
    const metadata = { title: shorten(`Expired: ${title}`, maxTitleLength), note: expiryNote, reverts: id };
    await this.consensus.executeAsSystem(expireChanges, {
      changesetId: randomUUID(),
      ...metadata,
      items,
      ends: id,
      kept,
    });
  }

  async #revertItem(changed: ItemWithRevisions): Promise<RevertedItem> {
    const { current, content, schemaId, baseVersionField, hasConflicts } = await planUndo(
      this.consensus.state,
      this.textMerge,
      changed,
    );
    if (content === (current?.content ?? null)) return { isKept: hasConflicts };
    const { projectId, key } = changed;
    const target = { projectId, key, ifMatch: null, expectedVersion: current?.version ?? null };
    if (content === null)
      return { isKept: hasConflicts, item: { operation: 'delete', ...target, ...baseVersionField } };
    try {
      const text = { value: new JsonText(content), text: content };
      const validated = await this.changes.prepareCreate({ projectId, key }, schemaId, text);
      if (!current)
        return {
          isKept: hasConflicts,
          item: { operation: 'create', ...validated, ...baseVersionField, expectedVersion: null },
        };
      return {
        isKept: hasConflicts,
        item: { operation: 'update', ...validated, ...target, ...baseVersionField, namesSchema: true },
      };
    } catch (error) {
      // The old value no longer matches the schema, or the schema was deleted.
      if (asItemRejection(error).code === 'schema-changed') throw error;
      return { isKept: true };
    }
  }
}
