import { Injectable } from '@nestjs/common';
import type { ContextRequest } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import { ApiKeys } from '../projects/api-keys';
import { SecretValues } from '../secrets/core/secret-values';
import { secrets } from '../secrets/core/secrets.table';
import { haltOnEvidence } from './commands/conduct-rollout.command';
import { activeRolloutOf } from './core/rollout.rules';
import type { HealthReportDto } from './health-report.dto';
import { HolderTracker } from './holder-tracker';
import { sanitizeReason, toPlainText } from './reason.rules';
import { isOvertaken } from './rollout-conductor';
import { describeRejection } from './verdict.rules';

/** Accepts the reports of holders. They stay on this node until the leader asks for them, except for a rejection. */
@Injectable()
export class HealthReports {
  /** The halts that this node has proposed, by attempt. A bad candidate makes many holders reject at once. */
  readonly #halts = new Map<number, Promise<unknown>>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly apiKeys: ApiKeys,
    private readonly tracker: HolderTracker,
    private readonly secretValues: SecretValues,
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
    const projectId =
      this.apiKeys.projectOf(String(headers['x-api-key'] ?? '')) ??
      (await this.apiKeys.rejectInvalidKey(context.address));
    if (attempt > this.consensus.appliedIndex)
      reject('not-ready', { detail: 'This node does not know the rollout yet.', retryAfterSeconds: 1 });
    const rollout = activeRolloutOf(this.consensus.state, requestId);
    if (rollout?.projectId !== projectId || rollout.attempt !== attempt) return;
    const at = performance.now();
    const reason = status === 'rejected' ? sanitizeReason(dto.reason ?? '', this.#secretValuesOf(projectId)) : null;
    const times = { at, processStartedAt: at - uptimeMs, healthySince: at - healthyMs };
    this.tracker.record(rollout, { app, instance, client }, { status, isUsed: used, reason, ...times });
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
      if (!isOvertaken(error)) throw error;
    });
  }

  #secretValuesOf(projectId: string): readonly string[] {
    const rows = [...this.consensus.state.of(secrets).list('byProject', [projectId])];
    return rows.flatMap((row) => (row.sealed === null ? [] : (this.secretValues.tryDecrypt(row) ?? [])));
  }
}
