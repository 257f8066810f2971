import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { CreatedAt } from '../common/http/answer.interceptor';
import { PageOf, Reads, Writes } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import { OptionalBody, TakesOptionalBody } from '../common/http/optional-body';
import type { RequestContext } from '../common/http/request-context';
import type { ProblemCode } from '../common/problems/problems';
import { Executes, ForPrograms, Requires } from '../consensus/access.decorators';
import { anyUser } from '../users/users.permissions';
import type { ChangesetAnswer } from './changeset-history';
import {
  ChangesetDryRunDto,
  ChangesetDto,
  ChangesetWithChangesDto,
  CreateChangesetDto,
  ListChangesetsQuery,
  RevertChangesetDto,
} from './changesets.dto';
import { ChangesetsService } from './changesets.service';
import type { DryRunAnswer } from './changesets.service';
import { applyChangeset } from './commands/apply-changeset.command';

const placeOf = (made: ChangesetAnswer | DryRunAnswer): string | null =>
  'id' in made ? `/v1/changesets/${made.id}` : null;

const writingItems: readonly ProblemCode[] = [
  'cluster-upgrading',
  'approval-required',
  'too-many-emergencies',
  'project-not-found',
  'config-not-found',
  'schema-not-found',
  'revision-not-found',
  'version-required',
  'version-conflict',
  'key-taken',
  'content-invalid',
  'secrets-key-missing',
  'too-many-secrets',
  'validation-cut-off',
];

@ApiTags('Changesets')
@ApiBearerAuth()
@ForPrograms()
@Controller('v1/changesets')
export class ChangesetsController {
  constructor(private readonly changesets: ChangesetsService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listChangesets',
    summary: 'List what was changed together',
    description: 'Newest first: changesets that touch a project which you can see, with their items there.',
  })
  @Reads(PageOf(ChangesetDto), { list: true, problems: ['project-not-found', 'cluster-upgrading'] })
  list(@Query() query: ListChangesetsQuery, @Ctx() context: RequestContext) {
    return this.changesets.list(query, context);
  }

  @Post()
  @Executes(applyChangeset)
  @CreatedAt(placeOf)
  @ApiOperation({
    operationId: 'createChangeset',
    summary: 'Change several configs together',
    description:
      'All items or none, in any projects: readers see all of it at once. Each item needs the role that its own route needs. With `dryRun` nothing is written, and the answer is 200 and says what would change and what is wrong.',
  })
  @ApiResponse({ status: 200, type: ChangesetDryRunDto, description: 'With `dryRun`: what would happen.' })
  @Writes(ChangesetDto, { status: 201, takesIfMatch: false, problems: writingItems })
  create(@Body() dto: CreateChangesetDto, @Ctx() context: RequestContext) {
    return this.changesets.create(dto, context);
  }

  @Get(':changesetId')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getChangeset',
    summary: 'Get a changeset',
    description: 'With what each item changed. Members of a project that it touched; they see its items there.',
  })
  @Reads(ChangesetWithChangesDto, { problems: ['changeset-not-found', 'cluster-upgrading'] })
  get(@Param('changesetId') id: string, @Ctx() context: RequestContext) {
    return this.changesets.get(id, context);
  }

  @Post(':changesetId/revert')
  @Executes(applyChangeset)
  @CreatedAt(placeOf)
  @TakesOptionalBody(RevertChangesetDto)
  @ApiOperation({
    operationId: 'revertChangeset',
    summary: 'Undo a changeset',
    description:
      'A new changeset that brings all its configs back to what they were. Refused with `version-conflict` when one of them was changed since. Undoing an update needs the role for updates, everything else a project administrator.',
  })
  @ApiResponse({ status: 200, type: ChangesetDryRunDto, description: 'With `dryRun`: what would happen.' })
  @Writes(ChangesetDto, { status: 201, takesIfMatch: false, problems: ['changeset-not-found', ...writingItems] })
  revert(
    @Param('changesetId') id: string,
    @OptionalBody(RevertChangesetDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    return this.changesets.revert(id, dto, context);
  }
}
