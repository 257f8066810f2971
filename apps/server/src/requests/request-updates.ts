import { Injectable } from '@nestjs/common';
import { JsonText, shorten } from '@config-guardian/values';
import { isAsInVersion } from '../changesets/changeset.rules';
import type { WantedChange } from '../changesets/wanted-change';
import type { RequestContext } from '../common/http/request-context';
import type { InputError } from '../common/problems/rejected';
import { reject } from '../common/problems/rejected';
import { ConfigHistory } from '../configs/config-history';
import { configs } from '../configs/configs.table';
import { ConsensusService } from '../consensus/consensus.service';
import { TextMerge } from '../environments/merge/text-merge';
import { ErrorList } from '../common/problems/input-errors';
import { originOf, wantedOf } from './request-contents';
import type { RequestItemEntity } from './request-item.entity';

/** Rebases the items of a change request onto the current versions of their configs. */
@Injectable()
export class RequestUpdates {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: ConfigHistory,
    private readonly texts: TextMerge,
  ) {}

  /** Rejects with every value that another user has also changed, because those conflicts need a manual edit. */
  async items(items: readonly RequestItemEntity[], context: RequestContext): Promise<readonly WantedChange[]> {
    const errors = new ErrorList();
    const updated: WantedChange[] = [];
    for (const [place, item] of items.entries()) {
      const isBehind = !isAsInVersion(this.consensus.state, item, item.expectedVersion);
      const change = isBehind ? await this.#update(item, context) : wantedOf(item);
      if (Array.isArray(change)) errors.addAll(change.map((each) => ({ ...each, pointer: `/items/${place}` })));
      else if (change) updated.push(change as WantedChange);
    }
    if (!errors.isEmpty) reject('version-conflict', { errors: errors.toArray() });
    if (updated.length === 0)
      reject('request-not-ready', 'All of its changes have already been made. Withdraw the change request.');
    return updated;
  }

  /** Returns undefined if the config already contains the item's change. */
  async #update(
    item: RequestItemEntity,
    context: RequestContext,
  ): Promise<WantedChange | readonly InputError[] | undefined> {
    const { projectId, key, content, expectedVersion } = item;
    const held = this.consensus.state.of(configs).get(projectId, key);
    if (!held && content === null) return undefined;
    const theirs = held ? 'has changed since, and this change request would delete it' : 'has been deleted since';
    if (!held || content === null) return [{ message: `${key} ${theirs}; edit the change request` }];
    const base = expectedVersion === 0 ? null : await this.#base(item, context);
    const { content: merged, kept } = await this.texts.merge({ base, parent: held.content, own: content });
    if (kept.length > 0)
      return kept.map(({ pointer }) => ({
        message: `${shorten(key + pointer, 180)} was also changed by someone else; edit the change request`,
      }));
    if (merged === null || merged === held.content) return undefined;
    const place = { projectId, key, ...originOf(item) };
    return { ...place, operation: 'update', content: new JsonText(merged), expectedVersion: held.version };
  }

  async #base({ projectId, key, expectedVersion }: RequestItemEntity, context: RequestContext): Promise<string | null> {
    const revision = await this.history.revision(projectId, key, expectedVersion, context);
    return revision.content;
  }
}
