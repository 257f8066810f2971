import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { ChangeInput } from '../changesets/change-input';
import { findBaseItem, lastVersionOf, qualifiedKeyOf } from '../changesets/changeset.rules';
import type { PatchInput } from '../changesets/patches/patch-content';
import type { Deadline } from '../../common/deadline';
import type { BaseVersionField } from '../../content/configs/config-base.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import type { ChangeRequestEntity } from '../../content/write-gate/tables/change-request.entity';
import { RequestEventEntity } from '../../content/write-gate/tables/request-event.entity';
import { RequestItemEntity } from '../../content/write-gate/tables/request-item.entity';
import { OutdatedItems, type OutdatedReason } from './outdated-items';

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
    private readonly outdated: OutdatedItems,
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

  /** Returns for each item why it is outdated, or undefined */
  findOutdated(
    changeRequest: ChangeRequestEntity,
    items: readonly RequestItemEntity[],
    deadline: Deadline,
    { skipGuards = false } = {},
  ): Promise<readonly (OutdatedReason | undefined)[]> {
    return this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const reasons: (OutdatedReason | undefined)[] = [];
      for (const item of items)
        reasons.push(
          skipGuards
            ? await this.outdated.findInvalidatingWrite(transaction, changeRequest, item)
            : await this.outdated.findReason(transaction, changeRequest, item),
        );
      return reasons;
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

/**
 * Gives edited items their previous base versions, so that an edited promotion is still a promotion. A base version is
 * the version in the base project that an environment's config derives from.
 */
export function carryOverBaseVersions(
  state: StateView,
  previousItems: readonly RequestItemEntity[],
  items: readonly ChangeInput[],
): readonly ChangeInput[] {
  return items.map((item) => {
    const previous = previousItems.find((other) => qualifiedKeyOf(other) === qualifiedKeyOf(item));
    if (!previous || item.operation === 'patch') return item;
    const previousBase = findBaseItem(state, previous, previousItems);
    if (!previousBase) return { ...baseVersionField(previous), ...item };
    // The change request itself creates the base version, and the edit may have changed its number or removed it.
    const base = items.find((other) => qualifiedKeyOf(other) === qualifiedKeyOf(previousBase));
    if (base?.operation !== 'update' && base?.operation !== 'create') return item;
    return { baseVersion: (base.expectedVersion ?? lastVersionOf(state, base)) + 1, ...item };
  });
}

/** Returns the guards of a stored patch, which make it fail if someone else has changed the values at its paths. */
export const guardsOf = (
  { guards }: Pick<RequestItemEntity, 'guards'>,
  { publishAt }: Pick<ChangeRequestEntity, 'publishAt'>,
): PatchInput['guards'] => (guards ? { isScheduled: publishAt !== null, expected: guards } : undefined);

/** Converts a stored item to a changeset item. */
export function toChangeInput(
  item: RequestItemEntity,
  changeRequest: Pick<ChangeRequestEntity, 'publishAt'>,
): ChangeInput {
  const { projectId, key, operation, expectedVersion, patch, guards } = item;
  if (patch && guards)
    return {
      projectId,
      key,
      operation: 'patch',
      patch: new JsonText(patch),
      guards: guardsOf(item, changeRequest),
    };
  const content = new JsonText(item.content ?? 'null');
  const schemaId = item.schemaId ?? '';
  const target = { projectId, key, ...baseVersionField(item), hasTemplates: item.hasTemplates === true };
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
