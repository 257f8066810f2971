import { Injectable } from '@nestjs/common';
import type { ContextRequest } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ApiKeys } from '../../access/projects/api-keys';
import { ReadAdmission } from '../read/read-admission';
import { sdkOf } from './instance';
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
    private readonly admission: ReadAdmission,
    private readonly apiKeys: ApiKeys,
    private readonly instances: InstancesService,
    private readonly texts: ReportTexts,
  ) {}

  async accept(
    { app, instance, client = '', index, leaving = false, problem: reported }: AppliedDto,
    request: ContextRequest,
  ): Promise<void> {
    const apiKey = String(request.headers['x-api-key'] ?? '');
    // A rollout counts an instance without a goodbye as lost, so a goodbye must get through even during an election.
    if (!leaving || this.apiKeys.grantOf(apiKey) === undefined) await this.admission.admit(request, apiKey);
    const grant = this.apiKeys.grantOf(apiKey) ?? reject('invalid-api-key');
    const { projectId, permitted } = grant;
    const problem = reported && (await this.texts.sanitizeReason(reported, grant));
    const report = { projectId, app, instance, client, index, isLeaving: leaving, ...(problem && { problem }) };
    await this.instances.report({ ...report, patterns: permitted?.patterns }, sdkOf(request.headers), grant);
  }
}
