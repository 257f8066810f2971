import { Controller, Get, Query, Res } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import { LongRunning } from '../../common/http/response.interceptor';
import { PageOf, Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { ReadQuery } from '../../common/http/read-query';
import type { RequestContext } from '../../common/http/request-context';
import { AllowManageTokens, Requires } from '../consensus/access.decorators';
import { AuditVerification } from './audit-verification';
import { AuditDto, AuditQuery, AuditVerificationDto } from './audit.dto';
import { auditor, auditReader } from './audit.permissions';
import { AuditService } from './audit.service';

@ApiTags('Audit')
@ApiBearerAuth()
@Controller('v1/audit')
export class AuditController {
  constructor(
    private readonly audit: AuditService,
    private readonly verification: AuditVerification,
  ) {}

  @Get()
  @Requires(auditReader)
  @AllowManageTokens()
  @ApiOperation({
    operationId: 'listAuditRecords',
    summary: 'List audit records',
    description:
      'Returns one record per command, including rejected commands, newest first. System administrators and ' +
      'audit tokens can read all records. Project administrators can read the records of the project given in `projectId`.',
  })
  @Reads(PageOf(AuditDto), { list: true, problems: ['forbidden', 'project-not-found'] })
  list(@Query() query: AuditQuery, @Ctx() context: RequestContext) {
    return this.audit.list(query, context);
  }

  @Get('verify')
  @LongRunning()
  @Requires(auditor)
  @ApiOperation({
    operationId: 'verifyAudit',
    summary: 'Verify the audit log',
    description:
      'Recomputes the hash chain from the first record and compares the result with the head in the replicated ' +
      'state. This detects modified, inserted and deleted rows in the database of the node that handles the ' +
      'request. REQUEST_TIMEOUT does not limit how long verification takes. For system administrators and audit tokens.',
  })
  @Reads(AuditVerificationDto, { list: true, problems: ['forbidden'] })
  verify(
    @Query() _query: ReadQuery,
    @Ctx() { deadline }: RequestContext,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.verification.verify(deadline, () => !response.destroyed);
  }
}
