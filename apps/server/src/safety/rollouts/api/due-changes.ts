import { Injectable } from '@nestjs/common';
import type { Deadline } from '../../../common/deadline';
import { listNames } from '../../../common/problems/list-names';
import { changeRequestsOf } from '../../../content/write-gate/change-request.rules';
import type { Stage } from '../../../content/write-gate/stages.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequestTimers } from '../../../content/pending-changes/change-request.table';
import { configsOwnedBy } from '../../../content/write-gate/temporary-values.rules';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import type { RolloutWarning } from '../evidence/warnings.rules';

interface PlannedRollout {
  readonly projectId: string;
  readonly keys: readonly string[];
  readonly stages: readonly Stage[];
}

/** A rollout outlasts its stages while it waits for approvals, instances or evidence. */
const marginMs = 3_600_000;
const maxWarnings = 10;
const keysSql = 'SELECT key FROM request_items WHERE index = $1 AND project_id = $2';

/** Finds the expiries and scheduled changes that would halt a rollout that starts now, because they write its configs. */
@Injectable()
export class DueChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  async findWarnings(
    { projectId, keys, stages }: PlannedRollout,
    deadline: Deadline,
  ): Promise<readonly RolloutWarning[]> {
    const { state, now } = this.consensus;
    const endsAtMs = now + stages.reduce((sum, { seconds }) => sum + seconds * 1_000, 0) + marginMs;
    const warnings: RolloutWarning[] = [];
    for (const changeRequest of [...changeRequestsOf(state, projectId)]) {
      const { id: requestId, title, until, publishAt } = changeRequest;
      const isExpiry = changeRequest.state === 'published';
      const dueAt = isExpiry ? until : publishAt;
      // A schedule that was rejected or stopped keeps its time, but loses its timer.
      const [timer] = state.of(changeRequestTimers).list('byRequest', [requestId]);
      if (!timer || dueAt === null || Date.parse(dueAt) > endsAtMs) continue;

      const written = await this.#listWrittenConfigs(changeRequest, projectId, deadline);
      const sharedKeys = keys.filter((key) => written.some((config) => config.key === key));
      if (sharedKeys.length === 0) continue;
      const message =
        `The change request ${JSON.stringify(title)} ${isExpiry ? 'expires at' : 'is scheduled for'} ${dueAt}. ` +
        `That changes ${listNames(sharedKeys)}, and halts this rollout if it is running then. ` +
        'Start the rollout afterwards, or move that time.';
      warnings.push({ code: isExpiry ? 'expiry-due' : 'schedule-due', apps: [], requestId, message });
      if (warnings.length === maxWarnings) break;
    }
    return warnings;
  }

  async #listWrittenConfigs(
    { id, state, contentIndex }: ChangeRequestEntity,
    projectId: string,
    deadline: Deadline,
  ): Promise<readonly { readonly key: string }[]> {
    if (state === 'published')
      return configsOwnedBy(this.consensus.state, id).filter((config) => config.projectId === projectId);
    return this.history.at(contentIndex, deadline, (transaction) =>
      transaction.query<{ key: string }[]>(keysSql, [contentIndex, projectId]),
    );
  }
}
