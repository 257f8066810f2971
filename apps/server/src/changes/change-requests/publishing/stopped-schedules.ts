import { Injectable } from '@nestjs/common';
import { In } from 'typeorm';
import type { Deadline } from '../../../common/deadline';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';
import { OutdatedItems } from '../reading/outdated-items';

interface Write {
  readonly index: number;
  readonly projectId: string;
  /** The configs written. If empty (an emergency change that created no version), all configs of the project are checked. */
  readonly keys: readonly string[];
}

/** Finds scheduled changes that a write has stopped by outdating them. They stay `open` until they fail when due. */
@Injectable()
export class StoppedSchedules {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly outdated: OutdatedItems,
  ) {}

  /** Returns the scheduled changes that predate the write and now have an outdated item for one of its configs. */
  async findAfter({ index, projectId, keys }: Write, deadline: Deadline): Promise<readonly ChangeRequestEntity[]> {
    const { now, appliedIndex } = this.consensus;
    const schedules = [...changeRequestsOf(this.consensus.state, projectId)].filter(
      ({ state, publishAt, contentIndex }) =>
        state === 'open' && publishAt !== null && Date.parse(publishAt) > now && contentIndex < index,
    );
    if (schedules.length === 0) return [];
    const byIndex = new Map(schedules.map((schedule) => [schedule.contentIndex, schedule]));
    return this.history.at(appliedIndex, deadline, async (transaction) => {
      const where = { index: In([...byIndex.keys()]), projectId, ...(keys.length > 0 && { key: In(keys) }) };
      const stopped = new Set<ChangeRequestEntity>();
      for (const item of await transaction.find(RequestItemEntity, { where, order: { index: 'ASC' } })) {
        const schedule = byIndex.get(item.index);
        if (schedule && (await this.outdated.findReason(transaction, schedule, item))) stopped.add(schedule);
      }
      return [...stopped];
    });
  }
}
