import { Injectable, type OnModuleInit } from '@nestjs/common';
import { createWarning, ignoresAnotherSignal, type Warning } from '@config-guardian/values';
import { configs } from '../../../content/configs/tables/configs.table';
import { riskJobs } from '../../../content/configs/warnings/risk-jobs';
import { keysOf, rolloutOfConfig } from '../../../content/write-gate/rollout.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import type { CheckedWrite, WarningScope, Submission } from '../../../content/write-gate/warning-source';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { usesUndoWindow } from './undo-window';

export const haltedItemsSql = `SELECT item.key, item.content AS candidate, revision.content AS original,
    COALESCE(item.content_removed, revision.content_removed) IS NOT NULL AS "isRemoved"
  FROM request_items AS item LEFT JOIN config_revisions AS revision
    ON (revision.project_id, revision.key, revision.version) = (item.project_id, item.key, item.expected_version)
  WHERE item.index = $1`;

export interface HaltedItem {
  readonly key: string;
  readonly candidate: string | null;
  readonly original: string | null;
  readonly isRemoved: boolean;
}

const parseSignals = (json: string | null | undefined): readonly string[] => JSON.parse(json ?? '[]') as string[];

/** The reason for a halt is never added, because an instance's error can quote a value. */
const describeRollout = (id: string, title: string): string => `the rollout ${id.slice(0, 8)} (${title})`;

/**
 * Warns about writes that repeat a halted rollout or halt a running one. A halt does not remove the harmful values from
 * where they came from, such as git or the base project, so the next write from there would publish them.
 */
@Injectable()
export class RolloutWarnings implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      riskSubject: 'halted rollouts',
      appliesTo: (write, scope) => this.#haltedRequestsOf(write, scope).length > 0,
      findInChange: (writes, scope) => this.#findRepeats(writes, scope),
    });
    this.warnings.register({
      riskSubject: 'running rollouts',
      // Only an emergency or an undo can be written during a rollout.
      appliesTo: (write, { emergency }) =>
        Boolean(emergency) || write.planned !== undefined || usesUndoWindow(this.consensus, write),
      findInConfig: (write, scope) => this.#findInterruption(write, scope),
    });
  }

  /** Editing or withdrawing a change request removes its rollout from the state. */
  #haltedRequestsOf({ projectId, key }: CheckedWrite, { changeRequest }: Submission): readonly ChangeRequestEntity[] {
    const { state } = this.consensus;
    return [...state.of(rollouts).list('byProject', [projectId])]
      .filter((rollout) => rollout.state === 'halted' && keysOf(rollout).includes(key))
      .flatMap(({ requestId }) => state.of(changeRequests).get(requestId) ?? [])
      .filter(({ id, rotation }) => id !== changeRequest?.id && !rotation)
      .filter(({ ignore }) => !ignoresAnotherSignal(parseSignals(changeRequest?.ignore), parseSignals(ignore)));
  }

  async #findRepeats(writes: readonly CheckedWrite[], scope: WarningScope): Promise<readonly Warning[]> {
    const warnings: Warning[] = [];
    for (const halted of new Set(writes.flatMap((write) => this.#haltedRequestsOf(write, scope)))) {
      const writesInProject = writes.filter(({ projectId }) => projectId === halted.projectId);
      warnings.push(...(await this.#findRepeat(halted, writesInProject, scope)));
    }
    return warnings;
  }

  async #findRepeat(
    { id: requestId, projectId, title, contentIndex }: ChangeRequestEntity,
    writes: readonly CheckedWrite[],
    { context }: WarningScope,
  ): Promise<readonly Warning[]> {
    const items = await this.history.at(contentIndex, context.deadline, (transaction) =>
      transaction.query<HaltedItem[]>(haltedItemsSql, [contentIndex]),
    );
    const writesByKey = new Map(writes.map((write) => [write.key, write]));
    const subject = { projectId, requestId, key: items.find(({ key }) => writesByKey.has(key))?.key };
    const rollout = `${describeRollout(requestId, title)}, which was halted`;
    if (items.some(({ isRemoved }) => isRemoved))
      return [createWarning('not-checked', subject, `A value is no longer stored, so this may repeat ${rollout}.`)];

    const contents = items.map(({ key, original, candidate }) => {
      const current = this.consensus.state.of(configs).get(projectId, key)?.content ?? null;
      const { before, after } = writesByKey.get(key) ?? { before: current, after: current };
      return { original, candidate, before, after };
    });
    if (!(await riskJobs.isRepeat(contents, context.deadline))) return [];
    return [createWarning('halted-change-repeated', subject, `This repeats ${rollout}.`)];
  }

  #findInterruption(
    { projectId, key, before, after }: CheckedWrite,
    { changeRequest }: Submission,
  ): readonly Warning[] {
    const rollout = rolloutOfConfig(this.consensus.state, projectId, key);
    if (!rollout || rollout.requestId === changeRequest?.id || before === after) return [];
    const { requestId, title } = rollout;
    const message = `${key} is in ${describeRollout(requestId, title)}, and this change halts it.`;
    return [createWarning('rollout-interrupted', { projectId, key, requestId }, message)];
  }
}
