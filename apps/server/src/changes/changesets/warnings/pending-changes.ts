import { Injectable } from '@nestjs/common';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import type { RequestContext } from '../../../common/http/request-context';
import type { ConfigName } from '../../../content/configs/change-validator';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import type { AffectedRequestDto } from '../changesets.dto';
import { contentJobs } from '../content-jobs';

const itemsSql =
  'SELECT index, patch, guards FROM request_items WHERE index = ANY ($1) AND project_id = $2 AND key = $3 ORDER BY index';
const maxAffectedRequests = 20;

/** Finds the open and scheduled change requests that a write would interfere with. */
@Injectable()
export class PendingChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /** `before` and `after` are the config's contents, or null if it does not exist. */
  async affectedBy(
    { projectId, key }: ConfigName,
    before: string | null,
    after: string | null,
    { deadline }: RequestContext,
  ): Promise<{ readonly affectedRequests?: readonly AffectedRequestDto[] }> {
    const open = [...changeRequestsOf(this.consensus.state, projectId)].filter(({ state }) => state === 'open');
    if (open.length === 0) return {};
    const byIndex = new Map(open.map((changeRequest) => [changeRequest.contentIndex, changeRequest]));
    const items = await this.history.at(Math.max(...byIndex.keys()), deadline, (transaction) =>
      transaction.query<{ index: string; patch: string | null; guards: string | null }[]>(itemsSql, [
        [...byIndex.keys()],
        projectId,
        key,
      ]),
    );
    const patchItems = before === null || after === null ? [] : items.filter(({ patch }) => patch !== null);
    const patches = patchItems.map(({ patch, guards }) => ({ patch: patch ?? '', guards }));
    const overlaps =
      patches.length === 0 ? [] : await contentJobs.findOverlaps({ before: before ?? '', after: after ?? '', patches });
    const affected = items.flatMap((item) => {
      const changeRequest = byIndex.get(Number(item.index));
      if (!changeRequest) return [];
      const { id, title, publishAt } = changeRequest;
      // A rollout is affected by any write, and so is an item that is pinned to a version.
      if (activeRolloutOf(this.consensus.state, id)) return { id, title, publishAt, pointer: '', isRollingOut: true };
      const pointer = patchItems.includes(item) ? overlaps[patchItems.indexOf(item)] : '';
      return typeof pointer === 'string' ? { id, title, publishAt, pointer } : [];
    });
    return affected.length === 0 ? {} : { affectedRequests: affected.slice(0, maxAffectedRequests) };
  }
}
