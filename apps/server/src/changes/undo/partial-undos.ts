import { Injectable, type OnModuleInit } from '@nestjs/common';
import { createWarning, formatCount, type Warning } from '@config-guardian/values';
import type { RequestContext } from '../../common/http/request-context';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { projects } from '../../access/projects/projects.table';
import { protectionOf } from '../../access/projects/protection.rules';
import { ChangesetHistory } from '../changesets/changeset-history';
import { lastVersionOf } from '../changesets/changeset.rules';
import type { PartlyUndoneDto } from '../changesets/changesets.dto';
import type { DryRunItem } from '../changesets/dry-run-item';
import { UndoPlans } from './undo-plans';
import { Rejected } from '../../common/problems/rejected';
import { type ConfigName, isSameConfig } from '../../common/config-name';
import { WriteWarnings } from '../../content/write-gate/write-warnings';
import type { CheckedWrite } from '../../content/write-gate/warning-source';
import { usesUndoWindow } from '../changesets/warnings/undo-window';

/** Selects the approved changeset that created a config version. */
const approvedChangesetSql = `SELECT c.id FROM config_revisions r JOIN changesets c ON c.index = r.mod_index
  WHERE r.project_id = $1 AND r.key = $2 AND r.version = $3
    AND EXISTS (SELECT FROM request_events e WHERE e.request_id = c.id AND e.type = 'approved')`;

/** Warns about writes that undo only part of an approved changeset, and so leave a state that no reviewer has seen. */
@Injectable()
export class PartialUndos implements OnModuleInit {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly changesets: ChangesetHistory,
    private readonly plans: UndoPlans,
    private readonly warnings: WriteWarnings,
  ) {}

  onModuleInit(): void {
    this.warnings.register({
      riskSubject: 'a partial undo',
      appliesTo: (write, { emergency, changeRequest }) =>
        !emergency &&
        !changeRequest &&
        protectionOf(this.consensus.state, write.projectId) !== undefined &&
        usesUndoWindow(this.consensus, write),
      findInChange: (writes, { context }, allConfigs) => this.#findRisks(writes, allConfigs, context),
    });
  }

  /** Adds `partlyUndoes` to the results of a dry run that is not an emergency change. */
  async addWarnings(items: readonly DryRunItem[], context: RequestContext): Promise<readonly DryRunItem[]> {
    const warnings = new Map<string, PartlyUndoneDto | undefined>();
    const results: DryRunItem[] = [];
    for (const item of items) {
      const id = this.#isUndoWithoutApproval(item) ? await this.#findApprovedChangeset(item, context) : undefined;
      if (id !== undefined && !warnings.has(id)) warnings.set(id, await this.#warnIfPartlyUndone(id, items, context));
      const partlyUndoes = id === undefined ? undefined : warnings.get(id);
      results.push(partlyUndoes ? { ...item, partlyUndoes } : item);
    }
    return results;
  }

  async #findRisks(
    writes: readonly CheckedWrite[],
    allConfigs: readonly ConfigName[],
    context: RequestContext,
  ): Promise<readonly Warning[]> {
    const warnings: Warning[] = [];
    const seenIds = new Set<string>();
    for (const write of writes) {
      const requestId = await this.#findApprovedChangeset(write, context);
      if (requestId === undefined || seenIds.has(requestId)) continue;
      seenIds.add(requestId);
      const partialUndo = await this.#warnIfPartlyUndone(requestId, allConfigs, context);
      if (partialUndo) warnings.push(createWarning('undo-incomplete', { ...write, requestId }, partialUndo.message));
    }
    return warnings;
  }

  /** A protected project accepts no direct write except an undo, so a valid item that changes a config must be one. */
  #isUndoWithoutApproval({ projectId, errors, version, previousVersion }: DryRunItem): boolean {
    return (
      errors.length === 0 && version !== previousVersion && protectionOf(this.consensus.state, projectId) !== undefined
    );
  }

  async #findApprovedChangeset(item: ConfigName, { deadline }: RequestContext): Promise<string | undefined> {
    const { state, appliedIndex } = this.consensus;
    // `sameSince` is the version that wrote the content, if later ones only rotated secrets.
    const version = state.of(configs).get(item.projectId, item.key)?.sameSince ?? lastVersionOf(state, item);
    const [row] = await this.history.at(appliedIndex, deadline, (transaction) =>
      transaction.query<{ id: string }[]>(approvedChangesetSql, [item.projectId, item.key, version]),
    );
    return row?.id;
  }

  async #warnIfPartlyUndone(
    changesetId: string,
    written: readonly ConfigName[],
    context: RequestContext,
  ): Promise<PartlyUndoneDto | undefined> {
    const { index, title, items } = await this.changesets.findUnfiltered(changesetId, context.deadline);
    const others = items.filter(
      (item) =>
        this.consensus.state.of(projects).get(item.projectId) && !written.some((other) => isSameConfig(other, item)),
    );
    const remainingConfigs = await this.plans.plan({ index, changesetId, items: others }, context).then(
      (plan) => plan.items.length,
      (error: unknown) => {
        if (!(error instanceof Rejected) || error.code !== 'version-gone') throw error;
        // Without the old contents, the change is assumed to remain in every other config that it wrote.
        return others.filter(({ version, previousVersion }) => version !== previousVersion).length;
      },
    );
    if (remainingConfigs === 0) return undefined;
    const remainder = formatCount(remainingConfigs, 'other config');
    const message = `This undoes only part of the approved change "${title}", which stays in ${remainder}. No reviewer has approved that combination.`;
    return { changesetId, title, remainingConfigs, message };
  }
}
