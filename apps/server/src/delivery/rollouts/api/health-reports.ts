import { Injectable } from '@nestjs/common';
import type { ContextRequest } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { permitsAny } from '../../../access/projects/api-key-grant';
import { ApiKeys } from '../../../access/projects/api-keys';
import { controlAttemptOf } from '../conductor/candidate-frames';
import { haltOnEvidence } from '../commands/conduct-rollout.command';
import { isActive, keysOf } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import { rollouts } from '../../../content/write-gate/tables/rollouts.table';
import { toReportedCounters } from './counters.dto';
import type { HealthReportDto } from './health-report.dto';
import { HolderTracker } from '../conductor/holder-tracker';
import { toPlainText } from '../../instances/reason.rules';
import { ReportTexts } from '../../instances/report-texts';
import { isOvertaken } from '../conductor/rollout-conductor';
import { maxNodeAgeMs } from '../conductor/rollout-survey';
import { describeRejection } from '../rule/verdict.rules';

/** Accepts the reports of holders and controls. They stay on this node until the leader asks for them, except for a rejection. */
@Injectable()
export class HealthReports {
  /** The halts that this node has proposed, by attempt. A bad candidate makes many holders reject at once. */
  readonly #halts = new Map<number, Promise<unknown>>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly apiKeys: ApiKeys,
    private readonly tracker: HolderTracker,
    private readonly texts: ReportTexts,
  ) {}

  /** For a rejection, resolves only once the rollout has ended, so that an accepted rejection is never lost. */
  async accept(dto: HealthReportDto, { headers, context }: ContextRequest): Promise<void> {
    const {
      app,
      instance,
      client,
      rollout: requestId,
      attempt,
      status,
      used = false,
      uptimeMs = 0,
      healthyMs = 0,
    } = dto;
    const { projectId, permitted } =
      this.apiKeys.grantOf(String(headers['x-api-key'] ?? '')) ??
      (await this.apiKeys.rejectInvalidKey(context.address));
    // An attempt (one run of a rollout) is identified by the log index of its start.
    if (attempt > this.consensus.appliedIndex)
      reject('not-ready', { detail: 'This node does not know the rollout yet.', retryAfterSeconds: 1 });
    // The leader may be unable to ask this node, so the client must report to another one.
    if (this.consensus.stateAgeMs > maxNodeAgeMs)
      reject('not-ready', { detail: 'This node has lost contact with the cluster.', retryAfterSeconds: 1 });
    const rollout = this.consensus.state.of(rollouts).get(requestId);
    // Late reports for a rollout that has ended are normal. Foreign rollouts get the same response, to reveal nothing.
    if (rollout?.projectId !== projectId || !permitsAny(permitted, keysOf(rollout))) return;
    const role = roleOfReport(dto, rollout);
    if (!role) return;

    const at = performance.now();
    const reason = status === 'rejected' ? this.texts.sanitizeRejection(dto.reason ?? '', rollout) : null;
    const report = {
      role,
      status,
      isUsed: used,
      reason,
      at,
      healthySince: at - healthyMs,
      signals: dto.signals ?? undefined,
      counters: dto.counters ? toReportedCounters(dto.counters, (name) => this.texts.mask(name, projectId)) : undefined,
    } as const;
    this.tracker.record(rollout, { app, instance, client }, report, at - uptimeMs);
    if (status !== 'rejected') return;
    const payload = {
      requestId,
      attempt,
      reason: toPlainText(describeRejection(dto, reason)),
      rejectedBy: { app, instance },
    };
    const halt =
      this.#halts.get(attempt) ??
      this.consensus.executeAsSystem(haltOnEvidence, payload).finally(() => this.#halts.delete(attempt));
    this.#halts.set(attempt, halt);
    await halt.catch((error: unknown) => {
      const hasEndedMeanwhile = isOvertaken(error);
      if (!hasEndedMeanwhile) throw error;
    });
  }
}

/** Holders and controls are sent different attempt numbers, which they send back. Returns undefined for a stale report. */
function roleOfReport({ attempt, status }: HealthReportDto, rollout: Rollout): 'holder' | 'control' | undefined {
  // After a halt, the former holders must report as controls.
  if (attempt === rollout.attempt) return isActive(rollout) ? 'holder' : undefined;
  // A control has no candidate that it could reject.
  return attempt === controlAttemptOf(rollout.attempt) && status !== 'rejected' ? 'control' : undefined;
}
