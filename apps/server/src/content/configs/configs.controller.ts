import { Body, Controller, Get, HttpCode, Param, Post, Put, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { writePolicyProblems } from '../write-gate/write-policy.rules';
import { PageOf, Reads, Writes, bodyProblems, contentProblems } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { Created, WithEtag } from '../../common/http/response.interceptor';
import { Executes, AllowApiTokens, CheckedAgainOnApply, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { ContentDto, VerdictDto } from '../schemas/schemas.dto';
import { createConfig } from './commands/create-config.command';
import { updateConfig } from './commands/update-config.command';
import { ConfigList } from './config-list';
import {
  ConfigDto,
  ConfigItemDto,
  ConfigQuery,
  CreateConfigDto,
  ListConfigsQuery,
  UpdateConfigDto,
  ConfigWriteQuery,
} from './configs.dto';
import { ConfigsService } from './configs.service';
import { DeletedConfigs } from './deleted-configs';
import { PointInTimeReadsService } from './point-in-time/point-in-time-reads.service';
import { WriteWarnings } from '../write-gate/write-warnings';
import { WarningsQuery } from '../../common/http/warnings.dto';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/configs')
export class ConfigsController {
  constructor(
    private readonly configs: ConfigsService,
    private readonly configList: ConfigList,
    private readonly pointInTimeReads: PointInTimeReadsService,
    private readonly deletedConfigs: DeletedConfigs,
    private readonly warnings: WriteWarnings,
  ) {}

  @Get()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listConfigs',
    summary: 'List the configs of a project',
    description:
      'Returns configs sorted by key. Content is included only with `include=content`. `q` searches keys and the ' +
      'canonical JSON of contents; a long search is not a snapshot and sees each config as it is when reached. ' +
      'Use `deleted=true` to list deleted configs instead. Requires the `viewer` role.',
  })
  @Reads(PageOf(ConfigItemDto), { list: true, problems: ['version-gone', 'project-not-found'] })
  list(@Param('projectId') projectId: string, @Query() query: ListConfigsQuery, @Ctx() context: RequestContext) {
    const { at, deleted } = query;
    if (deleted) return this.deletedConfigs.list(projectId, query, context);
    if (at !== undefined) return this.pointInTimeReads.list(projectId, { ...query, at }, context);
    return this.configList.list(projectId, query, context);
  }

  @Post()
  @Executes(createConfig)
  @CheckedAgainOnApply()
  @Created(({ projectId, key }: ConfigDto) => `/v1/projects/${projectId}/configs/${key}`)
  @ApiOperation({
    operationId: 'createConfig',
    summary: 'Create a config',
    description:
      'The content is validated against the schema. A recreated key continues its version numbering. Requires ' +
      'the `admin` role, or `editor` with `editorsCreateConfigs` and a schema that no other project owns.',
  })
  @Writes(ConfigDto, {
    status: 201,
    problems: [
      ...writePolicyProblems,
      'too-many-emergencies',
      'project-not-found',
      'schema-not-found',
      'key-taken',
      ...contentProblems,
      'risky-change',
    ],
  })
  create(
    @Param('projectId') projectId: string,
    @Body() dto: CreateConfigDto,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.configs.create(projectId, dto, context));
  }

  @Get(':key')
  @Requires(projectRole('viewer'))
  @WithEtag()
  @ApiOperation({
    operationId: 'getConfig',
    summary: 'Get a config',
    description: 'Returns the current config or, with `at`, its state at a point in time. Requires the `viewer` role.',
  })
  @Reads(ConfigDto, { list: true, tagged: true, problems: ['version-gone', 'project-not-found', 'config-not-found'] })
  get(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Query() { at }: ConfigQuery,
    @Ctx() context: RequestContext,
  ) {
    return at === undefined
      ? this.configs.get(projectId, key, context)
      : this.pointInTimeReads.get(projectId, key, at, context);
  }

  @Put(':key')
  @Executes(updateConfig)
  @CheckedAgainOnApply()
  @WithEtag()
  @ApiOperation({
    operationId: 'updateConfig',
    summary: 'Update a config',
    description:
      'Creates a new version. `expectedVersion` or If-Match is required to prevent lost updates. Requires the ' +
      '`editor` role, or `admin` to change `schemaId`.',
  })
  @Writes(ConfigDto, {
    problems: [
      ...writePolicyProblems,
      'too-many-emergencies',
      'project-not-found',
      'config-not-found',
      'schema-not-found',
      'version-required',
      'version-conflict',
      ...contentProblems,
      'risky-change',
    ],
  })
  update(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Body() dto: UpdateConfigDto,
    @Query() query: ConfigWriteQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.warnings.respond(query, context, () => this.configs.update(projectId, key, dto, query, context));
  }

  @Post(':key/validate')
  @HttpCode(200)
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'validateConfig',
    summary: 'Validate config content',
    description:
      "Validates content against the config's current schema without storing it. Secret references are accepted " +
      'wherever a string is allowed. Requires the `viewer` role.',
  })
  @Reads(VerdictDto, {
    problems: [...bodyProblems, 'project-not-found', 'config-not-found', 'config-linked', 'validation-cut-off'],
  })
  validate(@Param('projectId') projectId: string, @Param('key') key: string, @Body() dto: ContentDto) {
    return this.configs.validate(projectId, key, dto.content);
  }
}
