import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { ChangeRequestEntity } from './core/change-request.entity';
import { RequestEventEntity } from './core/request-event.entity';
import type { ChangeInput } from '../changesets/change-input';
import type { Deadline } from '../common/deadline';
import type { BaseVersionField } from '../configs/config-base.rules';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { RequestItemEntity } from './request-item.entity';

export interface ChangeRequestContent {
  readonly note: string | null;
  readonly items: readonly RequestItemEntity[];
}

const editsSql = `SELECT DISTINCT index FROM request_events WHERE request_id = $1 AND type = 'edited'`;

/** Reads the items of change requests, which are stored only in PostgreSQL. */
@Injectable()
export class ChangeRequestContents {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  read(
    { id: requestId, contentIndex: index }: Pick<ChangeRequestEntity, 'id' | 'contentIndex'>,
    deadline: Deadline,
  ): Promise<ChangeRequestContent> {
    return this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const items = await transaction.find(RequestItemEntity, { where: { index }, order: { place: 'ASC' } });
      const event = await transaction.findOneBy(RequestEventEntity, { index, requestId });
      return { note: event?.note ?? null, items };
    });
  }

  async countEdits(requestId: string, deadline: Deadline): Promise<number> {
    const edits = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<unknown[]>(editsSql, [requestId]),
    );
    return edits.length;
  }
}

/** Converts a stored base version to a payload field: null in the row keeps the current one, and 0 clears it. */
export const baseVersionField = ({ baseVersion }: Pick<RequestItemEntity, 'baseVersion'>): BaseVersionField =>
  baseVersion === null ? {} : { baseVersion: baseVersion || null };

/** Converts a stored item to a changeset item. */
export function toChangeInput(item: RequestItemEntity): ChangeInput {
  const { projectId, key, operation, expectedVersion } = item;
  const [content, schemaId] = [new JsonText(item.content ?? 'null'), item.schemaId ?? ''];
  const target = { projectId, key, ...baseVersionField(item) };
  switch (operation) {
    case 'create':
      return { ...target, operation, schemaId, content, ...(expectedVersion > 0 && { expectedVersion }) };
    case 'update':
      return { ...target, operation, schemaId, content, expectedVersion };
    case 'rollback':
      return { ...target, operation, targetVersion: item.targetVersion ?? 0, expectedVersion };
    case 'delete':
      return { ...target, operation, expectedVersion };
  }
}
