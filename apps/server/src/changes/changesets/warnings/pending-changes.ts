import { Injectable } from '@nestjs/common';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import type { RequestContext } from '../../../common/http/request-context';
import type { ConfigName } from '../../../common/config-name';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import type { AffectedRequestDto } from '../changesets.dto';
import { contentJobs } from '../content-jobs';

/** A change request's items are stored under its `contentIndex`, the log index of its last edit. */
const itemsSql =
  'SELECT index, patch, guards FROM request_items WHERE index = ANY ($1) AND project_id = $2 AND key = $3 ORDER BY index';
const maxAffectedRequests = 20;

interface ItemRow {
  readonly index: string;
  readonly patch: string | null;
  readonly guards: string | null;
}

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
      transaction.query<ItemRow[]>(itemsSql, [[...byIndex.keys()], projectId, key]),
    );
    const patches = items.flatMap(({ index, patch, guards }) => (patch === null ? [] : { index, patch, guards }));
    const canCompare = before !== null && after !== null && patches.length > 0;
    const overlaps = canCompare ? await contentJobs.findOverlaps({ before, after, patches }) : [];
    const overlapByIndex = new Map(overlaps.map((pointer, position) => [patches[position]?.index, pointer]));
    const affected = items.flatMap((item) => {
      const changeRequest = byIndex.get(Number(item.index));
      if (!changeRequest) return [];
      const { id, title, publishAt } = changeRequest;
      const wholeConfig = { id, title, publishAt, pointer: '' };
      if (activeRolloutOf(this.consensus.state, id)) return { ...wholeConfig, isRollingOut: true };
      if (item.patch === null || !canCompare) return wholeConfig;
      // A patch is affected only if it overlaps the write.
      const pointer = overlapByIndex.get(item.index);
      return typeof pointer === 'string' ? { id, title, publishAt, pointer } : [];
    });
    return affected.length === 0 ? {} : { affectedRequests: affected.slice(0, maxAffectedRequests) };
  }
}
