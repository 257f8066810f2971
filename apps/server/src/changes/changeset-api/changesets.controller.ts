import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { writePolicyProblems } from '../../content/write-gate/write-policy.rules';
import { PageOf, Reads, Writes, contentProblems } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { OptionalBody, ApiOptionalBody } from '../../common/http/validation/optional-body';
import type { RequestContext } from '../../common/http/request-context';
import { CreatedAt } from '../../common/http/response.interceptor';
import type { ProblemCode } from '../../common/problems/problems';
import { Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import type { ChangesetResponse } from '../changesets/changeset-history';
import {
  ChangesetDryRunDto,
  ChangesetDto,
  ChangesetWithChangesDto,
  CreateChangesetDto,
  ListChangesetsQuery,
  RevertChangesetDto,
} from '../changesets/changesets.dto';
import { ChangesetsService, type DryRunResponse } from './changesets.service';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import { WriteWarnings } from '../../content/write-gate/write-warnings';
import { WarningsQuery } from '../../common/http/warnings.dto';

/** A dry run creates nothing, so it has no Location header. */
const locationOf = (changeset: ChangesetResponse | DryRunResponse): string | null =>
  'id' in changeset ? `/v1/changesets/${changeset.id}` : null;

const writeProblems: readonly ProblemCode[] = [
  ...writePolicyProblems,
  'too-many-emergencies',
  'project-not-found',
  'config-not-found',
  'schema-not-found',
  'revision-not-found',
  'version-gone',
  'version-required',
  'version-conflict',
  'key-taken',
  ...contentProblems,
];

@ApiTags('Changesets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/changesets')
export class ChangesetsController {
  constructor(
    private readonly changesets: ChangesetsService,
    private readonly warnings: WriteWarnings,
  ) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listChangesets',
    summary: 'List changesets',
    description:
      'Returns changesets that affect projects you can access, newest first. Items in other projects are omitted.',
  })
  @Reads(PageOf(ChangesetDto), { list: true, problems: ['project-not-found'] })
  list(@Query() query: ListChangesetsQuery, @Ctx() context: RequestContext) {
    return this.changesets.list(query, context);
  }

  @Post()
  @Executes(applyChangeset)
  @CreatedAt(locationOf)
  @ApiOperation({
    operationId: 'createChangeset',
    summary: 'Apply a changeset',
    description:
      'Atomically changes multiple configs, in one or more projects. Readers see all of the changes at the same ' +
      'time. Each item requires the same role as the equivalent single-config request. With `dryRun`, nothing is ' +
      'written, and the 200 response lists the diff and any errors.',
  })
  @ApiResponse({ status: 200, type: ChangesetDryRunDto, description: 'The result of a dry run.' })
  @Writes(ChangesetDto, { status: 201, takesIfMatch: false, problems: [...writeProblems, 'risky-change'] })
  create(@Body() dto: CreateChangesetDto, @Query() query: WarningsQuery, @Ctx() context: RequestContext) {
    return this.warnings.respond(query, context, () => this.changesets.create(dto, context));
  }

  @Get(':changesetId')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getChangeset',
    summary: 'Get a changeset',
    description:
      'Returns the changeset with the diff of each item. Requires a role in an affected project. Items in other ' +
      'projects are omitted.',
  })
  @Reads(ChangesetWithChangesDto, { problems: ['changeset-not-found'] })
  get(@Param('changesetId') id: string, @Ctx() context: RequestContext) {
    return this.changesets.get(id, context);
  }

  @Post(':changesetId/revert')
  @Executes(applyChangeset)
  @CreatedAt(locationOf)
  @ApiOptionalBody(RevertChangesetDto)
  @ApiOperation({
    operationId: 'revertChangeset',
    summary: 'Revert a changeset',
    description:
      'Creates a changeset that restores every affected config to its previous state. Fails with ' +
      '`version-conflict` if any of them has changed since. Reverting an update requires the `editor` role; ' +
      'reverting any other operation requires `admin`.',
  })
  @ApiResponse({ status: 200, type: ChangesetDryRunDto, description: 'The result of a dry run.' })
  @Writes(ChangesetDto, {
    status: 201,
    takesIfMatch: false,
    problems: ['changeset-not-found', ...writeProblems, 'risky-change'],
  })
  revert(
    @Param('changesetId') id: string,
    @OptionalBody(RevertChangesetDto) dto: object,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.changesets.revert(id, dto, context));
  }
}
