import { Body, Controller, Get, HttpCode, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Created, WithEtag } from '../../common/http/response.interceptor';
import { PageOf, Reads, Writes, bodyProblems } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { VersionPipe } from './version.pipe';
import {
  ContentDto,
  CreateSchemaDto,
  ListSchemasQuery,
  SchemaDto,
  SchemaVersionDto,
  SchemaVersionItemDto,
  VerdictDto,
  WrittenSchemaDto,
} from './schemas.dto';
import { schemaEtag } from './schema.rules';
import { SchemasService } from './schemas.service';
import { VersionsQuery } from './version-page';

@ApiTags('Schemas')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/schemas')
export class SchemasController {
  constructor(private readonly schemas: SchemasService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listSchemas',
    summary: 'List schemas',
    description:
      '`q` searches the name, description and `$id`. Use `deleted=true` to list the schemas that you can restore ' +
      'instead. Available to all users.',
  })
  @Reads(PageOf(SchemaDto), { list: true })
  list(@Query() query: ListSchemasQuery, @Ctx() context: RequestContext) {
    return this.schemas.list(query, context);
  }

  @Post()
  // The command checks the permission, because it depends on `projectId` in the body.
  @Executes({ requires: anyUser })
  @Created((schema: SchemaDto) => `/v1/schemas/${schema.id}`, schemaEtag)
  @ApiOperation({
    operationId: 'createSchema',
    summary: 'Create a schema',
    description:
      'The schema is compiled and its references are resolved before it is stored. An unresolvable `$ref` is ' +
      'rejected. Available to system administrators and, with `projectId`, to admins of that project.',
  })
  @Writes(WrittenSchemaDto, {
    status: 201,
    problems: ['name-taken', 'project-not-found', 'schema-id-taken', 'schema-invalid', 'state-too-large'],
  })
  create(@Body() dto: CreateSchemaDto, @Ctx() context: RequestContext) {
    return this.schemas.create(dto, context);
  }

  @Get(':schemaId')
  @Requires(anyUser)
  @WithEtag(schemaEtag)
  @ApiOperation({ operationId: 'getSchema', summary: 'Get a schema', description: 'Available to all users.' })
  @Reads(SchemaDto, { tagged: true, problems: ['schema-not-found'] })
  get(@Param('schemaId') schemaId: string) {
    return this.schemas.get(schemaId);
  }

  @Get(':schemaId/versions')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listSchemaVersions',
    summary: 'List the versions of a schema',
    description: 'Returns versions newest first. Available to all users.',
  })
  @Reads(PageOf(SchemaVersionItemDto), { list: true, problems: ['schema-not-found'] })
  versions(@Param('schemaId') schemaId: string, @Query() query: VersionsQuery, @Ctx() context: RequestContext) {
    return this.schemas.versions(schemaId, query, context);
  }

  @Get(':schemaId/versions/:version')
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getSchemaVersion',
    summary: 'Get a version of a schema',
    description: 'Available to all users.',
  })
  @Reads(SchemaVersionDto, { problems: ['schema-not-found', 'schema-version-not-found'] })
  version(
    @Param('schemaId') schemaId: string,
    @Param('version', VersionPipe) version: number,
    @Ctx() context: RequestContext,
  ) {
    return this.schemas.version(schemaId, version, context);
  }

  @Post(':schemaId/validate')
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'validateWithSchema',
    summary: 'Validate a value against a schema',
    description: 'Nothing is stored. Available to all users.',
  })
  @Reads(VerdictDto, { problems: [...bodyProblems, 'schema-not-found', 'validation-cut-off'] })
  validate(@Param('schemaId') schemaId: string, @Body() dto: ContentDto) {
    return this.schemas.validate(schemaId, dto.content);
  }
}
