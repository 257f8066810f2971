import {
  Body,
  type CallHandler,
  Controller,
  type ExecutionContext,
  Get,
  HttpCode,
  Injectable,
  type NestInterceptor,
  Param,
  Post,
  Put,
  Query,
  UseInterceptors,
} from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { type Observable, catchError } from 'rxjs';
import { PageOf, Reads, Writes, contentProblems } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import { OptionalBody, ApiOptionalBody } from '../../../common/http/validation/optional-body';
import type { RequestContext, ContextRequest } from '../../../common/http/request-context';
import { CreatedAt, LongRunning } from '../../../common/http/response.interceptor';
import type { ProblemCode } from '../../../common/problems/problems';
import { reject, Rejected } from '../../../common/problems/rejected';
import { Executes, AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { anyUser } from '../../../access/users/users.permissions';
import {
  ConfirmRequestDto,
  CreateRequestDto,
  DecideRequestDto,
  EditRequestDto,
  ListRequestsQuery,
  WithdrawRequestDto,
  ExpireRequestDto,
} from '../input/change-request-input.dto';
import { ChangeRequestList } from '../reading/change-request-list';
import { ChangeRequestPublisher } from '../publishing/change-request-publisher';
import { ChangeRequestReader } from '../reading/change-request-reader';
import { RequestDto, RequestWithChangesDto } from '../input/change-request.dto';
import { ChangeRequestsService } from './change-requests.service';
import { acknowledgeEmergencyV2 } from '../commands/acknowledge-emergency.command';
import { approveChangeRequest } from '../commands/approve-change-request.command';
import { editChangeRequest } from '../commands/edit-change-request.command';
import { openChangeRequest, openChangeRequestV2 } from '../commands/open-change-request.command';
import { rejectChangeRequest } from '../commands/reject-change-request.command';
import { withdrawChangeRequest } from '../commands/withdraw-change-request.command';
import { writePolicyProblems } from '../../../content/write-gate/write-policy.rules';
import { TemporaryChangeExpiry } from '../publishing/temporary-change-expiry';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import { WarningsQuery } from '../../../common/http/warnings.dto';

/**
 * Turns `request-not-found` into `request-closed` when a write targets a closed change request. Commands cannot tell
 * the two apart, because closed change requests are not in the in-memory state.
 */
@Injectable()
class ClosedChangeRequestInterceptor implements NestInterceptor {
  constructor(private readonly reader: ChangeRequestReader) {}

  intercept(execution: ExecutionContext, next: CallHandler): Observable<unknown> {
    const request = execution.switchToHttp().getRequest<ContextRequest>();
    if (request.method === 'GET') return next.handle();
    return next.handle().pipe(catchError((error: unknown) => this.#rethrowAsClosed(error, request)));
  }

  async #rethrowAsClosed(error: unknown, { params, context }: ContextRequest): Promise<never> {
    const { requestId } = params;
    if (!(error instanceof Rejected) || error.code !== 'request-not-found' || typeof requestId !== 'string')
      throw error;
    // This rejects with `request-not-found` if the caller cannot see any project of the change request.
    const { state } = await this.reader.get(requestId, context);
    return reject('request-closed', `The change request is already closed (${state}).`);
  }
}

const changeRequestProblems: readonly ProblemCode[] = [
  'request-not-found',
  'request-changed',
  'request-closed',
  'request-not-ready',
];
/** The problems of routes that validate or write configs. */
const writeProblems: readonly ProblemCode[] = [
  'request-not-ready',
  ...writePolicyProblems,
  'too-many-requests',
  'project-not-found',
  'not-an-environment',
  'config-not-found',
  'schema-not-found',
  'revision-not-found',
  'version-gone',
  'version-required',
  'version-conflict',
  'key-taken',
  ...contentProblems,
];

/** Documents a write to an existing change request, with the problems that it adds to the common ones. */
const WritesChangeRequest = (...problems: readonly ProblemCode[]) =>
  Writes(RequestWithChangesDto, { takesIfMatch: false, problems: [...changeRequestProblems, ...problems] });

/**
 * `@Executes` gives a route the permission of a command. Publishing and expiring write a changeset, whose roles depend on
 * its items, so those routes borrow the permission of opening a change request.
 */
@ApiTags('Requests')
@ApiBearerAuth()
@Controller('v1/requests')
@UseInterceptors(ClosedChangeRequestInterceptor)
export class ChangeRequestsController {
  constructor(
    private readonly changeRequests: ChangeRequestsService,
    private readonly publisher: ChangeRequestPublisher,
    private readonly expiry: TemporaryChangeExpiry,
    private readonly reader: ChangeRequestReader,
    private readonly changeRequestList: ChangeRequestList,
    private readonly warnings: WriteWarnings,
  ) {}

  @Get()
  @AllowApiTokens()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listRequests',
    summary: 'List change requests',
    description: 'Returns change requests that affect projects you can access, newest first.',
  })
  @Reads(PageOf(RequestDto), { list: true, problems: ['project-not-found'] })
  list(@Query() query: ListRequestsQuery, @Ctx() context: RequestContext) {
    return this.changeRequestList.list(query, context);
  }

  @Post()
  @AllowApiTokens()
  @Executes(openChangeRequest)
  @LongRunning()
  @CreatedAt(({ id }: RequestWithChangesDto) => `/v1/requests/${id}`)
  @ApiOperation({
    operationId: 'openRequest',
    summary: 'Open a change request',
    description:
      'A change request is a changeset that waits for approval, a scheduled time, or both. Even if it needs no ' +
      'approval, it stays open until it is published, unless it has `publishOnApproval`, `publishAt` or `until`. ' +
      'Requires the same roles as making the changes directly.',
  })
  @Writes(RequestWithChangesDto, {
    status: 201,
    takesIfMatch: false,
    problems: [...writeProblems, 'no-participants', 'rollout-not-ready', 'risky-change'],
  })
  open(@Body() dto: CreateRequestDto, @Query() query: WarningsQuery, @Ctx() context: RequestContext) {
    return this.warnings.respond(query, context, () => this.changeRequests.open(dto, context));
  }

  @Get(':requestId')
  @AllowApiTokens()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getRequest',
    summary: 'Get a change request',
    description:
      'Returns the change request with the diff of each item, its history, and the reason why it cannot be ' +
      'published yet, if any.',
  })
  @Reads(RequestWithChangesDto, { problems: ['request-not-found'] })
  get(@Param('requestId') id: string, @Ctx() context: RequestContext) {
    return this.reader.get(id, context);
  }

  @Put(':requestId')
  @AllowApiTokens()
  @Executes(editChangeRequest)
  @ApiOperation({
    operationId: 'editRequest',
    summary: 'Edit a change request',
    description:
      'Replaces the items, schedule and title of the version identified by `hash`. This clears all approvals and ' +
      'reopens a rejected change request. ' +
      'Available to its authors, if they have the roles for all of its changes. A change request can be edited ' +
      'at most 100 times. If `requireWork` is omitted, it keeps its value while there are stages. Null resets it.',
  })
  @WritesChangeRequest(...writeProblems, 'too-many-edits', 'risky-change')
  edit(
    @Param('requestId') id: string,
    @Body() dto: EditRequestDto,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.changeRequests.edit(id, dto, context));
  }

  @Post(':requestId/approve')
  @HttpCode(200)
  @Executes(approveChangeRequest)
  @ApiOperation({
    operationId: 'approveRequest',
    summary: 'Approve a change request',
    description:
      'Approves the version identified by `hash`. The approval counts for each project in which you could make the ' +
      'changes directly, for as long as you can. Authors cannot approve their own change request.',
  })
  @WritesChangeRequest()
  approve(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.changeRequests.approve(id, dto, context);
  }

  @Post(':requestId/reject')
  @HttpCode(200)
  @Executes(rejectChangeRequest)
  @ApiOperation({
    operationId: 'rejectRequest',
    summary: 'Reject a change request',
    description:
      'The author sees the note and can edit the change request to reopen it. Requires the same role as ' +
      'approving it.',
  })
  @WritesChangeRequest()
  reject(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.changeRequests.review(rejectChangeRequest, id, dto, context);
  }

  @Post(':requestId/withdraw')
  @HttpCode(200)
  @AllowApiTokens()
  @Executes(withdrawChangeRequest)
  @ApiOptionalBody(WithdrawRequestDto)
  @ApiOperation({
    operationId: 'withdrawRequest',
    summary: 'Withdraw a change request',
    description:
      'Available to its authors and to admins of all affected projects. A restricted API token must have the ' +
      'roles for all of its changes.',
  })
  @WritesChangeRequest()
  withdraw(
    @Param('requestId') id: string,
    @OptionalBody(WithdrawRequestDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    return this.changeRequests.withdraw(id, dto, context);
  }

  @Post(':requestId/update')
  @HttpCode(200)
  @AllowApiTokens()
  @Executes(editChangeRequest)
  @ApiOperation({
    operationId: 'updateRequest',
    summary: 'Update an outdated change request',
    description:
      'Rebases the changes onto the current versions of their configs, which clears all approvals. Fails with ' +
      '`version-conflict` if another user changed the same value. Available to its authors.',
  })
  @WritesChangeRequest(...writeProblems, 'too-many-edits')
  update(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.changeRequests.rebase(id, dto, context);
  }

  @Post(':requestId/reopen')
  @HttpCode(200)
  @AllowApiTokens()
  @Executes(openChangeRequestV2)
  @ApiOperation({
    operationId: 'reopenRequest',
    summary: 'Reopen a change request as your own',
    description:
      'Takes over a change request whose author was deleted or suspended, or has lost a role. Withdraws it and ' +
      'returns a new one with the same changes and times, which needs new approvals. A scheduled time that has ' +
      'passed is dropped. Requires the same roles as making the changes directly.',
  })
  @WritesChangeRequest(...writeProblems)
  reopen(@Param('requestId') id: string, @Body() dto: DecideRequestDto, @Ctx() context: RequestContext) {
    return this.changeRequests.reopen(id, dto, context);
  }

  @Post(':requestId/publish')
  @HttpCode(200)
  @AllowApiTokens()
  @Executes(openChangeRequest)
  @ApiOperation({
    operationId: 'publishRequest',
    summary: 'Publish a change request',
    description:
      'Applies the changes atomically. The change request must have all required approvals, and its scheduled ' +
      'time, if any, must have passed. Requires the same roles as making the changes directly.',
  })
  @WritesChangeRequest(...writeProblems, 'risky-change', 'cluster-upgrading')
  publish(
    @Param('requestId') id: string,
    @Body() dto: DecideRequestDto,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.publisher.publish(id, dto.hash, context));
  }

  @Post(':requestId/expire')
  @HttpCode(200)
  @AllowApiTokens()
  @Executes(openChangeRequestV2)
  @ApiOptionalBody(ExpireRequestDto)
  @ApiOperation({
    operationId: 'expireRequest',
    summary: 'Expire a temporary change now',
    description:
      'Restores the original of each value that the temporary change still owns. The rules of undo apply: in a ' +
      'protected project this needs no approval only within the undo window, and while it is the last change of ' +
      'its configs. Requires the same roles as making the changes directly.',
  })
  @WritesChangeRequest(...writeProblems, 'too-many-emergencies')
  async expire(
    @Param('requestId') id: string,
    @OptionalBody(ExpireRequestDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    await this.expiry.expireNow(id, dto, context);
    return this.reader.get(id, context);
  }

  @Post(':requestId/seen')
  @HttpCode(200)
  @Executes(acknowledgeEmergencyV2)
  @ApiOptionalBody(ConfirmRequestDto)
  @ApiOperation({
    operationId: 'confirmEmergency',
    summary: 'Acknowledge an emergency change',
    description:
      'Acknowledges it for the projects that you may review. It stays flagged until a user other than its author ' +
      'has done so for each of its projects. Requires the `editor` role.',
  })
  @WritesChangeRequest()
  acknowledge(
    @Param('requestId') id: string,
    @OptionalBody(ConfirmRequestDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    return this.changeRequests.review(acknowledgeEmergencyV2, id, dto, context);
  }
}
