import { Body, Controller, Get, HttpCode, Param, Post, Put, Query, UseInterceptors } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { CreatedAt, TakesItsTime } from '../common/http/answer.interceptor';
import { PageOf, Reads, Writes } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import { OptionalBody, TakesOptionalBody } from '../common/http/optional-body';
import type { RequestContext } from '../common/http/request-context';
import type { ProblemCode } from '../common/problems/problems';
import { Executes, ForPrograms, Requires } from '../consensus/access.decorators';
import { anyUser } from '../users/users.permissions';
import { ClosedRequests } from './closed-requests.interceptor';
import { approveRequest } from './commands/approve-request.command';
import { confirmEmergency } from './commands/confirm-emergency.command';
import { editRequest } from './commands/edit-request.command';
import { openRequest } from './commands/open-request.command';
import { rejectRequest } from './commands/reject-request.command';
import { withdrawRequest } from './commands/withdraw-request.command';
import { RequestList } from './request-list';
import { RequestPublisher } from './request-publisher';
import { RequestDto, RequestWithChangesDto } from './request.dto';
import { RequestReader } from './request-reader';
import {
  ConfirmRequestDto,
  CreateRequestDto,
  DecideRequestDto,
  EditRequestDto,
  ListRequestsQuery,
  WithdrawRequestDto,
} from './requests.dto';
import { RequestsService } from './requests.service';

const ofRequest: readonly ProblemCode[] = [
  ...(['cluster-upgrading', 'request-not-found', 'request-changed', 'request-closed', 'request-not-ready'] as const),
];
const writingItems: readonly ProblemCode[] = [
  ...([
    'cluster-upgrading',
    'request-not-ready',
    'approval-required',
    'too-many-requests',
    'project-not-found',
  ] as const),
  ...(['not-an-environment', 'config-not-found', 'schema-not-found', 'revision-not-found'] as const),
  ...(['version-required', 'version-conflict', 'key-taken', 'content-invalid', 'validation-cut-off'] as const),
  ...(['secrets-key-missing', 'too-many-secrets'] as const),
];

@ApiTags('Requests')
@ApiBearerAuth()
@Controller('v1/requests')
@UseInterceptors(ClosedRequests)
export class RequestsController {
  constructor(
    private readonly requests: RequestsService,
    private readonly publisher: RequestPublisher,
    private readonly reader: RequestReader,
    private readonly requestList: RequestList,
  ) {}

  @Get()
  @ForPrograms()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listRequests',
    summary: 'List change requests',
    description: 'Returns change requests that affect projects you can access, newest first.',
  })
  @Reads(PageOf(RequestDto), { list: true, problems: ['project-not-found', 'cluster-upgrading'] })
  list(@Query() query: ListRequestsQuery, @Ctx() context: RequestContext) {
    return this.requestList.list(query, context);
  }

  @Post()
  @ForPrograms()
  @Executes(openRequest)
  @TakesItsTime()
  @CreatedAt(({ id }: RequestWithChangesDto) => `/v1/requests/${id}`)
  @ApiOperation({
    operationId: 'openRequest',
    summary: 'Open a change request',
    description:
      'A change request is a changeset that waits for approval, a scheduled time, or both. If it needs neither, ' +
      'it is published immediately. Requires the same roles as making the changes directly.',
  })
  @Writes(RequestWithChangesDto, { status: 201, takesIfMatch: false, problems: writingItems })
  open(@Body() dto: CreateRequestDto, @Ctx() context: RequestContext) {
    return this.requests.open(dto, context);
  }

  @Get(':requestId')
  @ForPrograms()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getRequest',
    summary: 'Get a change request',
    description:
      'Returns the change request with the diff of each item, its history, and the reason why it cannot be ' +
      'published yet, if any.',
  })
  @Reads(RequestWithChangesDto, { problems: ['request-not-found', 'cluster-upgrading'] })
  get(@Param('requestId') id: string, @Ctx() context: RequestContext) {
    return this.reader.get(id, context);
  }

  @Put(':requestId')
  @ForPrograms()
  @Executes(editRequest)
  @ApiOperation({
    operationId: 'editRequest',
    summary: 'Edit a change request',
    description:
      'Replaces the items, schedule or title. This clears all approvals and reopens a rejected change request. ' +
      'Available to its authors, if they have the roles for all of its changes. A change request can be edited ' +
      'at most 100 times.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: [...ofRequest, ...writingItems, 'too-many-edits'] })
  edit(@Param('requestId') id: string, @Body() dto: EditRequestDto, @Ctx() context: RequestContext) {
    return this.requests.edit(id, dto, context);
  }

  @Post(':requestId/approve')
  @HttpCode(200)
  @Executes(approveRequest)
  @ApiOperation({
    operationId: 'approveRequest',
    summary: 'Approve a change request',
    description:
      'Approves the version identified by `hash`. Requires the same roles as making the changes directly. Authors ' +
      'cannot approve their own change request.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: ofRequest })
  approve(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.requests.decide(approveRequest, id, dto, context);
  }

  @Post(':requestId/reject')
  @HttpCode(200)
  @Executes(rejectRequest)
  @ApiOperation({
    operationId: 'rejectRequest',
    summary: 'Reject a change request',
    description:
      'The author sees the note and can edit the change request to reopen it. Requires the same roles as making ' +
      'the changes directly.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: ofRequest })
  reject(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.requests.decide(rejectRequest, id, dto, context);
  }

  @Post(':requestId/withdraw')
  @HttpCode(200)
  @ForPrograms()
  @Executes(withdrawRequest)
  @TakesOptionalBody(WithdrawRequestDto)
  @ApiOperation({
    operationId: 'withdrawRequest',
    summary: 'Withdraw a change request',
    description:
      'Available to its authors and to admins of all affected projects. A restricted API token must have the ' +
      'roles for all of its changes.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: ofRequest })
  withdraw(
    @Param('requestId') id: string,
    @OptionalBody(WithdrawRequestDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    return this.requests.withdraw(id, dto, context);
  }

  @Post(':requestId/update')
  @HttpCode(200)
  @ForPrograms()
  @Executes(editRequest)
  @ApiOperation({
    operationId: 'updateRequest',
    summary: 'Update an outdated change request',
    description:
      'Rebases the changes onto the current versions of their configs, which clears all approvals. Fails with ' +
      '`version-conflict` if another user changed the same value. Available to its authors.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: [...ofRequest, ...writingItems, 'too-many-edits'] })
  update(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.requests.bringUpToDate(id, dto, context);
  }

  @Post(':requestId/publish')
  @HttpCode(200)
  @ForPrograms()
  @Executes(openRequest)
  @ApiOperation({
    operationId: 'publishRequest',
    summary: 'Publish a change request',
    description:
      'Applies the changes atomically. The change request must have all required approvals, and its scheduled ' +
      'time, if any, must have passed. Requires the same roles as making the changes directly.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: [...ofRequest, ...writingItems] })
  publish(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.publisher.publish(id, dto.hash, context);
  }

  @Post(':requestId/seen')
  @HttpCode(200)
  @Executes(confirmEmergency)
  @TakesOptionalBody(ConfirmRequestDto)
  @ApiOperation({
    operationId: 'confirmEmergency',
    summary: 'Acknowledge an emergency change',
    description: 'An emergency change stays flagged until another user acknowledges it. Requires the `editor` role.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: ofRequest })
  seen(@Param('requestId') id: string, @OptionalBody(ConfirmRequestDto) dto: object, @Ctx() context: RequestContext) {
    return this.requests.decide(confirmEmergency, id, dto, context);
  }
}
