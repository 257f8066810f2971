import { Injectable } from '@nestjs/common';
import { permitsAny } from '../../../access/projects/api-key-grant';
import { ApiKeys } from '../../../access/projects/api-keys';
import { ReadAdmission } from '../../../delivery/read/read-admission';
import type { ContextRequest } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { isActive } from '../../../content/write-gate/rollout.rules';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { withheldFromOwner } from '../../instances/consumer-instances.rules';
import { toReportedCounters } from '../../instances/counters.dto';
import { ProcessRegistry } from '../../instances/process-registry';
import { toPlainText, withheldText } from '../../instances/reason.rules';
import { ReportTexts } from '../../instances/report-texts';
import { toServiceReport } from '../../instances/service-report.dto';
import type { HealthReport, InstanceName, Role } from '../../judging/process.rules';
import { haltOnEvidence } from '../commands/conduct-rollout.command';
import { controlAttemptOf } from '../conductor/candidate-frames';
import { HolderTracker } from '../conductor/holder-tracker';
import { isStaleRolloutError } from '../conductor/rollout-conductor';
import { findPart, qualifyName, type RolloutPart } from '../conductor/rollout-parts';
import { maxNodeAgeMs } from '../conductor/rollout-survey';
import { hideOutcomeName } from '../rule/hidden-outcomes.rules';
import { summarizeRejection } from '../rule/rejections.rules';
import { describeRejection } from '../rule/verdict.rules';
import type { HealthReportDto } from './health-report.dto';

/**
 * Accepts the health reports of holders and controls. They stay on this node until the leader asks for them, except for
 * a rejection, which halts the rollout immediately.
 *
 * A report names its `attempt`, which is one run of a rollout. For holders, that is the log index at which the run
 * started. Controls are given the index before it, so the number also tells the role.
 */
@Injectable()
export class HealthReports {
  /** The halts that this node has proposed, by attempt. A bad candidate makes many holders reject at once. */
  readonly #halts = new Map<number, Promise<unknown>>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly admission: ReadAdmission,
    private readonly apiKeys: ApiKeys,
    private readonly registry: ProcessRegistry,
    private readonly tracker: HolderTracker,
    private readonly texts: ReportTexts,
  ) {}

  /** For a rejection, resolves only once the rollout has ended, so that an accepted rejection is never lost. */
  async accept(dto: HealthReportDto, request: ContextRequest): Promise<void> {
    const grant =
      this.admission.tryAdmitLocally(request) ?? (await this.apiKeys.rejectInvalidKey(request.context.address));
    const { projectId, permitted } = grant;
    this.#requireUpToDateNode(dto.attempt);
    const { state } = this.consensus;
    const row = state.of(rollouts).get(dto.rollout);
    const part = row && findPart(state, row, projectId);
    // Late reports for a rollout that has ended are normal. Foreign rollouts get the same response, to reveal nothing.
    if (!part || !permitsAny(permitted, part.keys)) return;
    const { rollout, consumerName } = part;
    const role = roleOfReport(dto, rollout);
    if (!role) return;

    const { app, instance, client, uptimeMs = 0 } = dto;
    const report = this.#toReport(dto, role, part, projectId);
    const processStartedAt = report.at - uptimeMs;
    // A rejection is recorded before its reason waits for the history, so that the stage cannot pass meanwhile.
    this.tracker.record({ projectId, attempt: rollout.attempt }, { app, instance, client }, report, processStartedAt);
    this.registry.noteService(projectId, dto, toServiceReport(dto.service));
    if (report.status !== 'rejected') return;
    const reason =
      consumerName === undefined ? await this.texts.sanitizeReason(dto.reason ?? '', grant) : withheldFromOwner;
    await this.#haltOnce(rollout, qualifyName(consumerName, { app, instance }), withSummary(reason, dto, part.keys));
  }

  #requireUpToDateNode(attempt: number): void {
    if (attempt > this.consensus.appliedIndex)
      reject('not-ready', { detail: 'This node does not know the rollout yet.', retryAfterSeconds: 1 });
    // The leader may be unable to ask this node, so the client must report to another one.
    if (this.consensus.stateAgeMs > maxNodeAgeMs)
      reject('not-ready', { detail: 'This node has lost contact with the cluster.', retryAfterSeconds: 1 });
  }

  /**
   * Removes secrets from the texts that the instance has chosen: the reason for a rejection, and the names of outcomes.
   * The owner of a shared config sees neither text of a consumer.
   */
  #toReport(dto: HealthReportDto, role: Role, { keys, consumerName }: RolloutPart, projectId: string): HealthReport {
    const { status, used = false, healthyMs = 0, counters } = dto;
    const isConsumer = consumerName !== undefined;
    const sanitizeReason = (reason: string): string =>
      isConsumer ? withheldFromOwner : this.texts.sanitizeReasonImmediately(reason, projectId);
    const maskSecrets = (name: string): string => {
      const masked = this.texts.sanitizeOutcomeName(name, projectId);
      return isConsumer ? hideOutcomeName(masked) : masked;
    };
    const at = this.tracker.now;
    return {
      role,
      status,
      isUsed: used,
      ...(dto.unreadKeys && keys.every((key) => dto.unreadKeys?.includes(key)) && { areAllUnread: true }),
      // After a halt, clients list every pending config.
      unreadKeys: dto.unreadKeys ? keys.filter((key) => dto.unreadKeys?.includes(key)) : undefined,
      reason: status === 'rejected' ? withSummary(sanitizeReason(dto.reason ?? ''), dto, keys) : null,
      at,
      healthySince: at - healthyMs,
      counters: counters ? toReportedCounters(counters, maskSecrets) : undefined,
    };
  }

  /** Proposes a halt, or waits for the one that is already proposed. */
  async #haltOnce({ requestId, attempt }: Rollout, rejectedBy: InstanceName, reason: string): Promise<void> {
    const payload = { requestId, attempt, reason: toPlainText(describeRejection(rejectedBy, reason)), rejectedBy };
    const halt =
      this.#halts.get(attempt) ??
      this.consensus.executeAsSystem(haltOnEvidence, payload).finally(() => this.#halts.delete(attempt));
    this.#halts.set(attempt, halt);
    await halt.catch((error: unknown) => {
      if (!isStaleRolloutError(error)) throw error;
    });
  }
}

/** Adds the config and the kind of failure to the text that replaces a withheld reason. */
function withSummary(shown: string, { reason }: HealthReportDto, keys: readonly string[]): string {
  const isWithheld = shown === withheldText || shown === withheldFromOwner;
  return isWithheld ? `${summarizeRejection(reason ?? '', keys)} ${shown}` : shown;
}

/** Returns undefined for a stale report. */
function roleOfReport({ attempt, status }: HealthReportDto, rollout: Rollout): 'holder' | 'control' | undefined {
  // After a halt, the former holders must report as controls.
  if (attempt === rollout.attempt) return isActive(rollout) ? 'holder' : undefined;
  // A control has no candidate that it could reject.
  return attempt === controlAttemptOf(rollout.attempt) && status !== 'rejected' ? 'control' : undefined;
}
