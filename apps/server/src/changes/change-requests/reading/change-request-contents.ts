import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { ChangeInput } from '../../changesets/change-input';
import { findBaseItem, lastVersionOf, qualifiedKeyOf } from '../../changesets/changeset.rules';
import type { Deadline } from '../../../common/deadline';
import type { BaseVersionField } from '../../../content/configs/config-base.rules';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import type { StateView } from '../../../storage/consensus/state/state';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { RequestEventEntity } from '../../../content/pending-changes/request-event.entity';
import { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';
import { guardsOf, OutdatedItems, type OutdatedReason } from './outdated-items';

export interface ChangeRequestContent {
  readonly note: string | null;
  readonly items: readonly RequestItemEntity[];
}

const editsSql = `SELECT DISTINCT index FROM request_events WHERE request_id = $1 AND type = 'edited'`;

/**
 * Reads a change request's items (one per config) from PostgreSQL, where they are stored under `contentIndex`: the log
 * index of the opening or last edit. The functions below turn stored items into changeset input.
 */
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

  /** Returns for each item why it is outdated, or undefined if it is not. The default `check` is the full one. */
  findOutdated(
    changeRequest: ChangeRequestEntity,
    items: readonly RequestItemEntity[],
    deadline: Deadline,
    check: 'findReason' | 'findInvalidatingWrite' = 'findReason',
  ): Promise<readonly (OutdatedReason | undefined)[]> {
    return this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const reasons: (OutdatedReason | undefined)[] = [];
      for (const item of items) reasons.push(await this.outdated[check](transaction, changeRequest, item));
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

/**
 * A base version is the base project's version that an environment's config was promoted from. This decodes the column:
 * null keeps the config's base version (field omitted), 0 clears it (field null), and any other number sets it.
 */
export const baseVersionField = ({ baseVersion }: Pick<RequestItemEntity, 'baseVersion'>): BaseVersionField =>
  baseVersion === null ? {} : { baseVersion: baseVersion === 0 ? null : baseVersion };

/** Defaults the base version of each edited item to its previous one, so that an edited promotion is still a promotion. */
export function carryOverBaseVersions(
  state: StateView,
  previousItems: readonly RequestItemEntity[],
  items: readonly ChangeInput[],
): readonly ChangeInput[] {
  return items.map((item) => {
    const previous = previousItems.find((other) => qualifiedKeyOf(other) === qualifiedKeyOf(item));
    if (!previous || item.operation === 'patch') return item;
    const previousBaseItem = findBaseItem(state, previous, previousItems);
    if (!previousBaseItem) return { ...baseVersionField(previous), ...item };
    // The same change request writes the base config too. If that write takes it from version 4 to 5, promote from 5.
    const baseItem = items.find((other) => qualifiedKeyOf(other) === qualifiedKeyOf(previousBaseItem));
    if (baseItem?.operation !== 'update' && baseItem?.operation !== 'create') return item;
    return { baseVersion: (baseItem.expectedVersion ?? lastVersionOf(state, baseItem)) + 1, ...item };
  });
}

/** Converts a stored item to a changeset item. */
export function toChangeInput(
  item: RequestItemEntity,
  changeRequest: Pick<ChangeRequestEntity, 'publishAt'>,
): ChangeInput {
  const { projectId, key, operation, expectedVersion, patch } = item;
  const guards = guardsOf(item, changeRequest);
  if (patch && guards) return { projectId, key, operation: 'patch', patch: new JsonText(patch), guards };
  // Each operation stores the columns that it needs, so the `??` fallbacks below only satisfy the nullable types.
  const content = new JsonText(item.content ?? 'null');
  const schemaId = item.schemaId ?? '';
  const target = { projectId, key, ...baseVersionField(item), hasTemplates: item.hasTemplates === true };
  switch (operation) {
    case 'create':
      // The expected version is 0 for a new key, and that of the deletion for a recreated one.
      return { ...target, operation, schemaId, content, ...(expectedVersion > 0 && { expectedVersion }) };
    case 'update':
      return { ...target, operation, schemaId, content, expectedVersion };
    case 'rollback':
      return { ...target, operation, targetVersion: item.targetVersion ?? 0, expectedVersion };
    case 'delete':
      return { ...target, operation, expectedVersion };
  }
}
