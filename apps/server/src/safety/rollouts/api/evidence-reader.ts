import { Injectable } from '@nestjs/common';
import type { Deadline } from '../../../common/deadline';
import { isActive } from '../../../content/write-gate/rollout.rules';
import { type Rollout, RolloutEvidenceEntity } from '../../../content/pending-changes/rollout.entity';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { locateApp } from '../../instances/consumers.rules';
import { EvidenceRecorder } from '../conductor/evidence-recorder';
import { assessApps } from '../evidence/assessment.rules';
import { isHarmed } from '../evidence/findings.rules';
import { isInRecoveryWindow } from '../evidence/recovery-window.rules';
import { describeRecovery, hasRejectedOrCrashed, newWatch } from '../evidence/recovery.rules';
import { type EvidenceSummary, noEvidence, type SummaryRow } from '../evidence/summary.rules';
import type { Count } from '../../instances/counters.rules';
import { showSignal } from '../rule/hidden-outcomes.rules';
import { type AppProgress, progressOf } from '../rule/progress.rules';
import type { EvidenceCountsDto, EvidenceDto } from './evidence.dto';
import type { RolloutDto } from './rollouts.dto';
import { countSpared } from '../evidence/spared.rules';
import { type RolloutView, showRecovery } from './rollout-view.rules';

type EvidenceFields = Pick<RolloutDto, 'evidence' | 'assessments' | 'recovery' | 'spared'>;

/**
 * Reads the evidence of a rollout: one row of counts for each app and signal, and an assessment of each app. After a halt,
 * it also reports whether the former holders work again (`recovery`), and how many instances never got the change
 * (`spared`). The leader keeps the evidence in memory, and stores it in the history after the rollout has ended.
 */
@Injectable()
export class EvidenceReader {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly recorder: EvidenceRecorder,
  ) {}

  async describe(
    rollout: Rollout,
    view: RolloutView,
    deadline: Deadline,
    withSeries: boolean,
  ): Promise<EvidenceFields> {
    const stored = await this.#findStored(rollout, deadline);
    const summary = stored ?? (await this.#askLeader(rollout));
    const { apps, percent } = progressOf(rollout);
    const visibleRows = summary.rows.filter(({ app }) => view.showsApp(app));
    const rows = withShownSignals(visibleRows, apps);
    const recovery = summary.recovery && showRecovery(view, summary.recovery);
    const progress = { apps: apps.filter(({ app }) => view.showsApp(app)), percent };
    const isHalted = rollout.state === 'halted';
    const wasHarmSeen = rows.some(isHarmed) || progress.apps.some(hasFailedHolder);
    const hasJvm = progress.apps.some(({ isJvm }) => isJvm);
    const isFinal = stored !== undefined || !this.#isWatched(rollout);
    const canAssess = isActive(rollout) || rows.length > 0;
    const assessments = canAssess ? assessApps(progress.apps, rows, { isHalted }) : [];
    return {
      evidence: rows.map((row) => ({ ...toDto(row, withSeries), ...locateApp(view.consumers, row.app) })),
      assessments: assessments.map((assessment) => ({ ...assessment, ...locateApp(view.consumers, assessment.app) })),
      recovery:
        isHalted && recovery
          ? { ...recovery, final: isFinal, message: describeRecovery(recovery, { wasHarmSeen, isFinal, hasJvm }) }
          : null,
      spared: isHalted ? countSpared(progress) : null,
    };
  }

  async #findStored(rollout: Rollout, deadline: Deadline): Promise<EvidenceSummary | undefined> {
    if (isActive(rollout)) return undefined;
    const { requestId, attempt } = rollout;
    // If two leaders have both stored this attempt, the first row counts.
    const stored = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.findOne(RolloutEvidenceEntity, { where: { requestId, attempt }, order: { index: 'ASC' } }),
    );
    if (!stored) return undefined;
    // Pruning and erasure clear the summary.
    return stored.summary === null ? noEvidence : (JSON.parse(stored.summary) as EvidenceSummary);
  }

  async #askLeader(rollout: Rollout): Promise<EvidenceSummary> {
    const { rows, recovery } = await this.recorder.summaryOf(rollout);
    // Right after a halt, the leader has not begun to watch the former holders. Report the initial state, `watching`.
    const initialRecovery = this.#isWatched(rollout) ? newWatch.recovery : null;
    return { rows, recovery: recovery ?? initialRecovery };
  }

  #isWatched({ requestId }: Rollout): boolean {
    const { state, now } = this.consensus;
    const current = state.of(rollouts).get(requestId);
    return current !== undefined && isInRecoveryWindow(current, now);
  }
}

function withShownSignals(rows: readonly SummaryRow[], apps: readonly AppProgress[]): readonly SummaryRow[] {
  return rows.map((row) => {
    const app = apps.find((it) => it.app === row.app);
    const appSignals = rows.filter((it) => it.app === row.app).map(({ signal }) => signal);
    return { ...row, signal: showSignal(row.signal, app, appSignals) };
  });
}

/** Whether a holder rejected the change, crashed or went silent. */
const hasFailedHolder = ({ picked: holders }: AppProgress): boolean => holders.some(hasRejectedOrCrashed);

function toCountsDto(signal: string, { all, bad }: Count): EvidenceCountsDto | null {
  if (all === 0) return null;
  // The latency signal keeps the total response time in `bad`.
  return signal === 'latency' ? { all, totalMs: bad } : { all, bad };
}

function toDto(row: SummaryRow, withSeries: boolean): EvidenceDto {
  const { app, signal, finding, series } = row;
  const points =
    withSeries && series?.map(([seconds, withChange, without]) => ({ seconds, with: withChange, without }));
  return {
    app,
    signal,
    with: toCountsDto(signal, row.with),
    without: toCountsDto(signal, row.without),
    before: toCountsDto(signal, row.before),
    ...(finding && { finding }),
    ...(points && { series: points }),
  };
}
