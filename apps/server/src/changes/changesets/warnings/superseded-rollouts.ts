import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import type { Deadline } from '../../../common/deadline';
import { configs } from '../../../content/configs/tables/configs.table';
import { keysOf } from '../../../content/write-gate/rollout.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { contentJobs } from '../content-jobs';
import { type HaltedItem, haltedItemsSql } from './rollout-warnings';

/**
 * A halted rollout is superseded once later changes have set every field that it changes. Its change request stays
 * open, so that repeating its values is still a risk, but it no longer needs attention.
 */
@Injectable()
export class SupersededRollouts {
  /** Home polls for these. A key has the log indexes of all inputs, so an entry is not used after a change. */
  readonly #results = new LRUCache<string, boolean>({ max: 10_000 });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /** Takes and returns IDs of change requests. */
  async findAmong(requestIds: readonly string[], deadline: Deadline): Promise<ReadonlySet<string>> {
    const superseded = new Set<string>();
    for (const id of requestIds) if (await this.isSuperseded(id, deadline)) superseded.add(id);
    return superseded;
  }

  async isSuperseded(requestId: string, deadline: Deadline): Promise<boolean> {
    const { state } = this.consensus;
    const rollout = state.of(rollouts).get(requestId);
    const changeRequest = state.of(changeRequests).get(requestId);
    if (rollout?.state !== 'halted' || !changeRequest || changeRequest.rotation) return false;
    const currentConfigs = new Map(keysOf(rollout).map((key) => [key, state.of(configs).get(rollout.projectId, key)]));
    const indexes = Array.from(currentConfigs.values(), (config) => config?.modIndex ?? Infinity);
    if (indexes.every((index) => index < rollout.attempt)) return false;

    const cacheKey = [rollout.attempt, ...indexes].join();
    const cached = this.#results.get(cacheKey);
    if (cached !== undefined) return cached;
    const { contentIndex } = changeRequest;
    const items = await this.history.at(contentIndex, deadline, (transaction) =>
      transaction.query<HaltedItem[]>(haltedItemsSql, [contentIndex]),
    );
    const contents = items.map((item) => ({ ...item, current: currentConfigs.get(item.key)?.content ?? null }));
    const result = await contentJobs.hasSetAllFields(contents);
    this.#results.set(cacheKey, result);
    return result;
  }
}
