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
    summary: 'List requests',
    description: 'Newest first: those that change a project which you can see.',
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
    summary: 'Ask for a change',
    description:
      'A changeset that waits for approvals, for a time, or both. What waits for nothing is published at once. Needs the role for each change, as if you made it alone.',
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
    summary: 'Get a request',
    description: 'With what each item changes, what happened to it, and why it cannot be published, if so.',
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
    summary: 'Change a request',
    description:
      'Another content, time or title. All approvals are void, and a rejected request is open again. For its authors, if they could make all of its changes. At most 100 edits.',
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
    summary: 'Approve a request',
    description: 'As you have read it: `hash` names that. Whoever could make the change alone, except for its authors.',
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
    summary: 'Reject a request',
    description: 'Its author reads the note, and can edit it. Whoever could make the change alone.',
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
    summary: 'Withdraw a request',
    description:
      'For its authors, and administrators of all its projects. A limited API token must be able to make all of its changes.',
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
    summary: 'Bring a request up to date',
    description:
      'Lays its changes over what the configs are now. It needs new approvals. Refused with `version-conflict` where somebody else has changed the same value. Its authors.',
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
    summary: 'Publish a request',
    description:
      'When it has its approvals, and its time has come. Readers see all of it at once. Whoever could make the change alone.',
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
    summary: 'Confirm that you looked at an emergency',
    description: 'A change without approval stays in the list until somebody else has done this. Editors.',
  })
  @Writes(RequestWithChangesDto, { takesIfMatch: false, problems: ofRequest })
  seen(@Param('requestId') id: string, @OptionalBody(ConfirmRequestDto) dto: object, @Ctx() context: RequestContext) {
    return this.requests.decide(confirmEmergency, id, dto, context);
  }
}
