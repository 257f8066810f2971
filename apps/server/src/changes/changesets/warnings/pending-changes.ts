import { Injectable } from '@nestjs/common';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import type { RequestContext } from '../../../common/http/request-context';
import type { ConfigName } from '../../../common/config-name';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { isActive, rolloutOfConfig } from '../../../content/write-gate/rollout.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import type { StateView } from '../../../storage/consensus/state/state';
import type { AffectedRequestDto } from '../changesets.dto';
import { contentJobs } from '../content-jobs';
import { SupersededRollouts } from './superseded-rollouts';

/**
 * An item is a change request's change to one config. It is stored under `contentIndex`, the log index of the last
 * edit.
 */
const itemsSql = `SELECT index, key, patch, guards FROM request_items
  WHERE index = ANY ($1) AND project_id = $2 AND key = ANY ($3) ORDER BY index`;
const candidateSql = `SELECT item.content AS candidate, revision.content AS original FROM request_items AS item
  LEFT JOIN config_revisions AS revision
    ON (revision.project_id, revision.key, revision.version) = (item.project_id, item.key, item.expected_version)
  WHERE item.index = $1 AND item.project_id = $2 AND item.key = $3 AND item.content IS NOT NULL`;
const maxAffectedRequests = 20;
/** The JSON Pointer to the root of a config. */
const wholeConfig = '';

interface ItemRow {
  readonly index: string;
  readonly key: string;
  readonly patch: string | null;
  readonly guards: string | null;
}

type CandidateRow = Readonly<Record<'candidate' | 'original', string | null>>;

/** `before` and `after` are the config's contents, or null if it does not exist. */
interface Write extends ConfigName {
  readonly before: string | null;
  readonly after: string | null;
}

/** The item that an open change request has for the written config. */
interface PendingItem {
  readonly changeRequest: ChangeRequestEntity;
  readonly key: string;
  /** Null if the item creates, replaces or deletes the whole config. */
  readonly patch: string | null;
  /** The values that the patch expects to find, as JSON. */
  readonly guards: string | null;
}

type Effect = Pick<AffectedRequestDto, 'pointer' | 'isRollingOut' | 'haltReason'>;

/**
 * Finds the open and scheduled change requests that a write would interfere with, so that its author can be warned. A
 * write interferes if it halts a running rollout, repeats a value of a halted one, or touches the same path as a change
 * request.
 */
@Injectable()
export class PendingChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly superseded: SupersededRollouts,
  ) {}

  /** Omits the writes that affect nothing. */
  async findAffected(
    writes: readonly Write[],
    context: RequestContext,
  ): Promise<ReadonlyMap<Write, readonly AffectedRequestDto[]>> {
    const requestsByWrite = new Map<Write, readonly AffectedRequestDto[]>();
    for (const [projectId, projectWrites] of Map.groupBy(writes, (write) => write.projectId)) {
      const keys = projectWrites.map(({ key }) => key);
      const itemsByKey = Map.groupBy(await this.#loadPendingItems(projectId, keys, context), ({ key }) => key);
      for (const write of projectWrites) {
        const requests = await this.#findAffectedBy(write, itemsByKey.get(write.key) ?? [], context);
        if (requests.length > 0) requestsByWrite.set(write, requests);
      }
    }
    return requestsByWrite;
  }

  async #findAffectedBy(
    write: Write,
    items: readonly PendingItem[],
    context: RequestContext,
  ): Promise<readonly AffectedRequestDto[]> {
    const sharedPaths = await findSharedPaths(write, items);

    const affectedRequests = findRunningRotation(this.consensus.state, write);
    for (const item of items) {
      const effect = await this.#findEffect(write, item.changeRequest, sharedPaths.get(item), context);
      if (!effect) continue;
      const { id, title, publishAt } = item.changeRequest;
      affectedRequests.push({ id, title, publishAt, ...effect });
      if (affectedRequests.length === maxAffectedRequests) break;
    }
    return affectedRequests;
  }

  async #loadPendingItems(
    projectId: string,
    keys: readonly string[],
    { deadline }: RequestContext,
  ): Promise<PendingItem[]> {
    const open = [...changeRequestsOf(this.consensus.state, projectId)].filter(({ state }) => state === 'open');
    if (open.length === 0) return [];
    const byIndex = new Map(open.map((changeRequest) => [changeRequest.contentIndex, changeRequest]));
    const indexes = [...byIndex.keys()];
    const rows = await this.history.at(Math.max(...indexes), deadline, (transaction) =>
      transaction.query<ItemRow[]>(itemsSql, [indexes, projectId, keys]),
    );
    return rows.flatMap(({ index, ...item }) => {
      const changeRequest = byIndex.get(Number(index));
      return changeRequest ? { changeRequest, ...item } : [];
    });
  }

  /** Returns undefined if the write does not affect the change request. */
  async #findEffect(
    write: Write,
    changeRequest: ChangeRequestEntity,
    sharedPath: string | undefined,
    context: RequestContext,
  ): Promise<Effect | undefined> {
    const rollout = this.consensus.state.of(rollouts).get(changeRequest.id);
    // Any write to the config halts its rollout, even if they share no path.
    if (rollout && isActive(rollout)) return { pointer: wholeConfig, isRollingOut: true };

    const haltReason = rollout?.reason;
    if (haltReason && (await this.#repeatsCandidate(write, changeRequest, context))) {
      return { pointer: sharedPath ?? wholeConfig, haltReason };
    }
    if (sharedPath === undefined || (await this.superseded.isSuperseded(changeRequest.id, context.deadline)))
      return undefined;
    return { pointer: sharedPath };
  }

  /** Reports whether the write sets one of the values that the change request's rollout tried. */
  async #repeatsCandidate(
    { projectId, key, before, after }: Write,
    { contentIndex }: ChangeRequestEntity,
    { deadline }: RequestContext,
  ): Promise<boolean> {
    const [row] = await this.history.at(contentIndex, deadline, (transaction) =>
      transaction.query<CandidateRow[]>(candidateSql, [contentIndex, projectId, key]),
    );
    return row !== undefined && contentJobs.repeatsValue({ ...row, before, after });
  }
}

/** Maps each item to a path that both it and the write touch. Items that share no path with the write are omitted. */
async function findSharedPaths(
  { before, after }: Write,
  items: readonly PendingItem[],
): Promise<ReadonlyMap<PendingItem, string>> {
  const sharedPaths = new Map(items.map((item) => [item, wholeConfig]));

  // The overlap is smaller than the whole config only if the item is a patch and the write is an update.
  const patchItems = items.filter(hasPatch);
  if (before === null || after === null || patchItems.length === 0) return sharedPaths;

  const patches = patchItems.map(({ patch, guards }) => ({ patch, guards }));
  const overlaps = await contentJobs.findOverlaps({ before, after, patches });
  for (const [position, item] of patchItems.entries()) {
    const path = overlaps[position];
    if (typeof path === 'string') sharedPaths.set(item, path);
    else sharedPaths.delete(item);
  }
  return sharedPaths;
}

function hasPatch(item: PendingItem): item is PendingItem & { readonly patch: string } {
  return item.patch !== null;
}

/** Finds a rollout that tries a new value of a secret in this config. It has no items, so `itemsSql` misses it. */
function findRunningRotation(state: StateView, { projectId, key }: ConfigName): AffectedRequestDto[] {
  const rollout = rolloutOfConfig(state, projectId, key);
  if (!rollout || !state.of(changeRequests).get(rollout.requestId)?.rotation) return [];
  return [{ id: rollout.requestId, title: rollout.title, publishAt: null, pointer: wholeConfig, isRollingOut: true }];
}
