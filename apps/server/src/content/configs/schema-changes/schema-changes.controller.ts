import { Body, Controller, Delete, HttpCode, Param, Post, Put, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { WithEtag } from '../../../common/http/response.interceptor';
import { Reads, Writes, bodyProblems } from '../../../common/http/api-docs';
import { Ctx } from '../../../common/http/decorators';
import { ApiDeletionPreview } from '../../../common/http/deletion-preview';
import { OptionalBody, ApiOptionalBody } from '../../../common/http/validation/optional-body';
import type { RequestContext } from '../../../common/http/request-context';
import { Executes, AllowApiTokens, Requires } from '../../../storage/consensus/access.decorators';
import { restoreSchema } from '../../schemas/commands/restore-schema.command';
import {
  DeletionBody,
  type DeletionOptions,
  DeletionQuery,
  ExpectedVersionQuery,
} from '../../schemas/expected-version';
import { schemaEtag } from '../../schemas/schema.rules';
import { schemaAdmin } from '../../schemas/schemas.permissions';
import { deleteSchema } from '../commands/delete-schema.command';
import { updateSchema } from '../commands/update-schema.command';
import { ImpactDto, SchemaContentDto, UpdateSchemaDto } from './schema-changes.dto';
import { RestoreSchemaDto, SchemaDto, WrittenSchemaDto } from '../../schemas/schemas.dto';
import { SchemaChangesService } from './schema-changes.service';

@ApiTags('Schemas')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/schemas')
export class SchemaChangesController {
  constructor(private readonly schemaChanges: SchemaChangesService) {}

  @Put(':schemaId')
  @Executes(updateSchema)
  @WithEtag(schemaEtag)
  @ApiOperation({
    operationId: 'updateSchema',
    summary: 'Update a schema',
    description:
      'Creates a new version. All configs that use this schema, directly or through references, are validated ' +
      'first. If any would become invalid, nothing changes and `breaks` lists them. Requires `expectedVersion` ' +
      'or If-Match. Available to system administrators and admins of the owning project.',
  })
  @Writes(WrittenSchemaDto, {
    problems: [
      'schema-not-found',
      'project-not-found',
      'version-required',
      'version-conflict',
      'name-taken',
      'schema-id-taken',
      'schema-in-use',
      'schema-breaks-configs',
      'schema-invalid',
      'state-too-large',
      'validation-cut-off',
    ],
  })
  update(
    @Param('schemaId') schemaId: string,
    @Body() dto: UpdateSchemaDto,
    @Query() query: ExpectedVersionQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.schemaChanges.update(schemaId, dto, query, context);
  }

  @Delete(':schemaId')
  @Executes(deleteSchema)
  @ApiOperation({
    operationId: 'deleteSchema',
    summary: 'Delete a schema',
    description:
      'Fails while configs use the schema or other schemas reference it. A deleted schema can be restored within ' +
      '24 hours. `expectedVersion` and `note` can also be sent in a JSON body. Available to system ' +
      'administrators and admins of the owning project.',
  })
  @ApiDeletionPreview()
  @Writes(null, {
    status: 204,
    problems: ['schema-not-found', 'version-conflict', 'schema-in-use'],
  })
  delete(
    @Param('schemaId') schemaId: string,
    @Query() query: DeletionQuery,
    @OptionalBody(DeletionBody) body: DeletionOptions,
    @Ctx() context: RequestContext,
  ) {
    return query.dryRun
      ? this.schemaChanges.previewDeletion(schemaId, context)
      : this.schemaChanges.delete(schemaId, body, query, context);
  }

  @Post(':schemaId/restore')
  @Executes(restoreSchema)
  @WithEtag(schemaEtag)
  @ApiOperation({
    operationId: 'restoreSchema',
    summary: 'Restore a deleted schema',
    description:
      'Restores a schema and all of its versions within 24 hours of deletion. The schemas that it references ' +
      'must exist. Use `GET /v1/schemas?deleted=true` to list restorable schemas. Available to system ' +
      'administrators and admins of the owning project.',
  })
  @ApiOptionalBody(RestoreSchemaDto)
  @Writes(SchemaDto, {
    problems: ['schema-not-found', 'name-taken', 'schema-id-taken', 'schema-invalid'],
  })
  restore(
    @Param('schemaId') schemaId: string,
    @OptionalBody(RestoreSchemaDto) { name }: { readonly name?: string },
    @Ctx() context: RequestContext,
  ) {
    return this.schemaChanges.restore(schemaId, name, context);
  }

  @Post(':schemaId/impact')
  @HttpCode(200)
  @Requires(schemaAdmin)
  @ApiOperation({
    operationId: 'assessSchemaImpact',
    summary: 'Preview the impact of a schema change',
    description:
      'Performs a dry run of an update and lists the configs that would become invalid. Available to system ' +
      'administrators and admins of the owning project.',
  })
  @Reads(ImpactDto, {
    problems: [
      ...bodyProblems,
      'forbidden',
      'schema-not-found',
      'schema-id-taken',
      'schema-in-use',
      'schema-invalid',
      'validation-cut-off',
    ],
  })
  impact(@Param('schemaId') schemaId: string, @Body() dto: SchemaContentDto, @Ctx() context: RequestContext) {
    return this.schemaChanges.impact(schemaId, dto.content, context);
  }
}
