import { Injectable } from '@nestjs/common';
import type { ContextRequest } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';
import { ApiKeys } from '../../access/projects/api-keys';
import { lastVersionOf } from '../../changes/changesets/changeset.rules';
import { ReadAdmission } from '../read/read-admission';
import { sdkOf } from './instance';
import type { ValueFailure } from './instance';
import type { AppliedDto } from './instances.dto';
import { InstancesService } from './instances.service';
import { ReportTexts } from './report-texts';

/**
 * Accepts instances' reports of the changes they have applied. Reports use the project's API key and pass the same
 * admission checks as reads, except for a goodbye.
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

  async accept(
    { app, instance, client = '', index, leaving = false, problem: reported, failures: reportedFailures }: AppliedDto,
    request: ContextRequest,
  ): Promise<void> {
    const apiKey = String(request.headers['x-api-key'] ?? '');
    // A rollout counts an instance without a goodbye as lost, so a goodbye must get through even during an election.
    if (!leaving || this.apiKeys.grantOf(apiKey) === undefined) await this.admission.admit(request, apiKey);
    const grant = this.apiKeys.grantOf(apiKey) ?? reject('invalid-api-key');
    const { projectId, permitted } = grant;
    const problem = reported && (await this.texts.sanitizeReason(reported, grant));
    const failures = this.#selectFailures(reportedFailures ?? [], grant);
    const report = {
      projectId,
      app,
      instance,
      client,
      index,
      isLeaving: leaving,
      ...(problem && { problem }),
      ...(failures.length > 0 && { failures }),
    };
    await this.instances.report({ ...report, patterns: permitted?.patterns }, sdkOf(request.headers), grant);
  }

  /** Keeps one failure for each current or deleted config that the API key permits. Any other key is free text. */
  #selectFailures(failures: readonly ValueFailure[], { projectId, permitted }: ApiKeyGrant): readonly ValueFailure[] {
    const known = failures.filter(
      ({ key }) => (permitted?.has(key) ?? true) && lastVersionOf(this.consensus.state, { projectId, key }) > 0,
    );
    return [...new Map(known.map(({ key, kind }) => [key, { key, kind }])).values()];
  }
}
