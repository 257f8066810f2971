import { Injectable } from '@nestjs/common';
import type { ContextRequest } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';
import { ApiKeys } from '../../access/projects/api-keys';
import { lastVersionOf } from '../../changes/changesets/changeset.rules';
import { ReadAdmission } from '../../delivery/read/read-admission';
import { toCounters } from './counters.dto';
import { hasUnusableMetrics, sdkOf, type ValueFailure } from './instance';
import type { AppliedDto } from './instances.dto';
import { InstancesService } from './instances.service';
import { ReportTexts } from './report-texts';
import { toServiceReport } from './service-report.dto';

/**
 * Accepts instances' reports of the changes they have applied. Reports use the project's API key and pass the same
 * admission checks as reads, except for a goodbye. Those about a restart do not count against the rate limit.
 */
@Injectable()
export class AppliedReportsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly admission: ReadAdmission,
    private readonly apiKeys: ApiKeys,
    private readonly instances: InstancesService,
    private readonly texts: ReportTexts,
  ) {}

  async accept(dto: AppliedDto, request: ContextRequest): Promise<void> {
    const { app, instance, client = '', leaving = false } = dto;
    const apiKey = String(request.headers['x-api-key'] ?? '');
    // Every instance of an app that restarts for a change sends these, and they must not use up the limit for its reads.
    const isRateLimited = !dto.unreadKeys?.length && !dto.service && dto.unready === undefined;
    // A rollout counts an instance without a goodbye as lost, so a goodbye must get through even during an election.
    if (!leaving || this.admission.tryAdmitLocally(request) === undefined)
      await this.admission.admit(request, apiKey, { isRateLimited });
    const grant = this.apiKeys.grantOf(apiKey) ?? reject('invalid-api-key');
    const { projectId, permitted } = grant;
    // An index from the history that a restore replaced says nothing about the current values, however high it is.
    const isForeign = !leaving && (await this.consensus.isForeignIndex(dto.index, request.context.deadline));
    const index = isForeign ? 0 : dto.index;
    const problem = dto.problem && (await this.texts.sanitizeReason(dto.problem, grant));
    const failures = this.#selectFailures(dto.failures ?? [], grant);
    const unreadKeys = [...new Set(dto.unreadKeys)].filter((key) => this.#isKnownConfig(key, grant));
    const baseline =
      dto.baseline && toCounters(dto.baseline, (name) => this.texts.sanitizeOutcomeName(name, projectId));
    const report = {
      projectId,
      app,
      instance,
      client,
      index,
      isLeaving: leaving,
      service: toServiceReport(dto.service && isForeign ? { ...dto.service, index: 0 } : dto.service),
      ...(problem && { problem }),
      ...(failures.length > 0 && { failures }),
      ...(unreadKeys.length > 0 && { unreadKeys, uptimeMs: dto.uptimeMs }),
      ...(dto.unready && { unready: true as const }),
      ...(baseline && { baseline }),
      ...(hasUnusableMetrics(request.headers) && { hasUnusableMetrics: true }),
    };
    await this.instances.report({ ...report, patterns: permitted?.patterns }, sdkOf(request.headers), grant);
  }

  /** Returns true for a current or deleted config that the API key permits. Any other key is free text. */
  #isKnownConfig(key: string, { projectId, permitted }: ApiKeyGrant): boolean {
    return (permitted?.has(key) ?? true) && lastVersionOf(this.consensus.state, { projectId, key }) > 0;
  }

  /** Keeps one failure for each known config. */
  #selectFailures(failures: readonly ValueFailure[], grant: ApiKeyGrant): readonly ValueFailure[] {
    const known = failures.filter(({ key }) => this.#isKnownConfig(key, grant));
    return [...new Map(known.map(({ key, kind }) => [key, { key, kind }])).values()];
  }
}
