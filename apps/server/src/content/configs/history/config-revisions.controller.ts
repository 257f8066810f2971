import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { writePolicyProblems } from '../../write-gate/write-policy.rules';
import { PageOf, Reads, Writes, contentProblems } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import type { RequestContext } from '../../../common/http/request-context';
import { WithEtag } from '../../../common/http/response.interceptor';
import { Executes, AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { projectRole } from '../../../access/roles/roles.permissions';
import { VersionPipe } from '../../schemas/version.pipe';
import { rollbackConfig } from '../commands/rollback-config.command';
import { ConfigHistory } from './config-history';
import { DiffDto, DiffQuery, RevisionDto, RevisionItemDto, RevisionsQuery, RollbackDto } from './config-revisions.dto';
import { ConfigDto, ConfigWriteQuery } from '../configs.dto';
import { ConfigsService } from '../configs.service';
import { WriteWarnings } from '../../write-gate/write-warnings';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/configs/:key')
export class ConfigRevisionsController {
  constructor(
    private readonly configs: ConfigsService,
    private readonly history: ConfigHistory,
    private readonly warnings: WriteWarnings,
  ) {}

  @Get('revisions')
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listRevisions',
    summary: 'List the revisions of a config',
    description: 'Returns revisions newest first, even if the config was deleted. Requires the `viewer` role.',
  })
  @Reads(PageOf(RevisionItemDto), { list: true, problems: ['project-not-found', 'config-not-found'] })
  list(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Query() query: RevisionsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.history.list(projectId, key, query, context);
  }

  @Get('revisions/:version')
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'getRevision',
    summary: 'Get a revision of a config',
    description: 'Works even if the config was deleted. Requires the `viewer` role.',
  })
  @Reads(RevisionDto, { problems: ['project-not-found', 'config-not-found', 'revision-not-found', 'version-gone'] })
  get(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Param('version', VersionPipe) version: number,
    @Ctx() context: RequestContext,
  ) {
    return this.history.get(projectId, key, version, context);
  }

  @Get('diff')
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'diffRevisions',
    summary: 'Compare two versions of a config',
    description:
      'Returns the difference as a JSON Patch (RFC 6902) and as a list of changes. An object or array with too ' +
      'many changes (10,000, or more than MAX_RESPONSE_BYTES) is reported as a single replacement. Deletions ' +
      'have no content and cannot be compared. Requires the `viewer` role.',
  })
  @Reads(DiffDto, {
    list: true,
    problems: ['project-not-found', 'config-not-found', 'revision-not-found', 'version-gone'],
  })
  diff(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Query() query: DiffQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.history.diff(projectId, key, query, context);
  }

  @Post('rollback')
  @Executes(rollbackConfig)
  @WithEtag()
  @ApiOperation({
    operationId: 'rollbackConfig',
    summary: 'Roll back a config',
    description:
      "Creates a new version with the content of `targetVersion`. The content is validated against the config's " +
      'current schema or, with `withSchema`, against the schema that the target version used. Requires ' +
      '`expectedVersion` or If-Match, and the `admin` role.',
  })
  @Writes(ConfigDto, {
    problems: [
      ...writePolicyProblems,
      'too-many-emergencies',
      'project-not-found',
      'config-not-found',
      'revision-not-found',
      'version-gone',
      'schema-not-found',
      'version-required',
      'version-conflict',
      ...contentProblems,
      'risky-change',
    ],
  })
  rollback(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Body() dto: RollbackDto,
    @Query() query: ConfigWriteQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.configs.rollback(projectId, key, dto, query, context));
  }
}
