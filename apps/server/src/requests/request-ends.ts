import { Injectable } from '@nestjs/common';
import { JsonText, shorten } from '@config-guardian/values';
import { randomUUID } from 'node:crypto';
import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import type { ItemWithRevisions } from '../changesets/changeset-history';
import { ChangesetHistory } from '../changesets/changeset-history';
import type { ChangesetItem } from '../changesets/changeset.rules';
import { refusalIn } from '../changesets/each-item';
import { endChanges } from '../changesets/commands/apply-changeset.command';
import { Deadline } from '../common/deadline';
import { CheckedChanges } from '../configs/checked-changes';
import { ConsensusService } from '../consensus/consensus.service';
import { TextMerge } from '../environments/merge/text-merge';
import { takeBack } from './taken-back';

const timeoutMs = 30_000;
const longestTitle = 200;
/** The revert has no author, so this note explains it in the config's history. */
const endNote = 'The previous change was temporary and has expired.';

interface Return {
  readonly item?: ChangesetItem;
  /** True if a value was modified after publishing and is therefore not reverted. */
  readonly isKept: boolean;
}

/** Reverts the values of an expired temporary change, except those that were modified since. */
@Injectable()
export class RequestEnds {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: ChangesetHistory,
    private readonly changes: CheckedChanges,
    private readonly texts: TextMerge,
  ) {}

  async end({ id, title }: ChangeRequestEntity): Promise<void> {
    const made = await this.history.findWhole(id, Deadline.after(timeoutMs));
    const items: ChangesetItem[] = [];
    const kept: string[] = [];
    for (const item of made.items) {
      const back = await this.#return(item);
      if (back.item) items.push(back.item);
      if (back.isKept) kept.push(item.key);
    }
    const about = { title: shorten(`Expired: ${title}`, longestTitle), note: endNote, reverts: id };
    await this.consensus.executeAsSystem(endChanges, { changesetId: randomUUID(), ...about, items, ends: id, kept });
  }

  async #return(changed: ItemWithRevisions): Promise<Return> {
    const { own, content, schemaId, origin, isKept } = await takeBack(this.consensus.state, this.texts, changed);
    if (content === (own?.content ?? null)) return { isKept };
    const { projectId, key } = changed;
    const place = { projectId, key, ifMatch: null, expectedVersion: own?.version ?? null };
    if (content === null) return { isKept, item: { operation: 'delete', ...place, ...origin } };
    try {
      const text = { value: new JsonText(content), text: content };
      const checked = await this.changes.creation({ projectId, key }, schemaId, text);
      if (!own) return { isKept, item: { operation: 'create', ...checked, ...origin, expectedVersion: null } };
      return { isKept, item: { operation: 'update', ...checked, ...place, ...origin, namesSchema: true } };
    } catch (error) {
      // The old value no longer matches the schema, or the schema was deleted.
      if (refusalIn(error).code === 'schema-changed') throw error;
      return { isKept: true };
    }
  }
}
