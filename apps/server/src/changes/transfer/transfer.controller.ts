import { Controller, Get, HttpCode, Param, Post, Query, Req, Res } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import { writePolicyProblems } from '../../content/write-gate/write-policy.rules';
import { ReadsStream, AcceptsStream, contentProblems } from '../../common/http/api-docs';
import type { ContextRequest } from '../../common/http/request-context';
import { LongRunning } from '../../common/http/response.interceptor';
import { Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { ProjectExport } from './project-export';
import { ProjectImport } from './project-import';
import { ExportQuery, ImportDto, ImportQuery } from './transfer.dto';
import { WriteWarnings } from '../../content/write-gate/write-warnings';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId')
export class TransferController {
  constructor(
    private readonly exporter: ProjectExport,
    private readonly importer: ProjectImport,
    private readonly warnings: WriteWarnings,
  ) {}

  @Get('export')
  @LongRunning()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'exportConfigs',
    summary: 'Export configs to a file',
    description:
      'Returns all configs of the project with their schemas. The file is sorted and contains no IDs, versions ' +
      'or timestamps, so the same state always produces the same bytes, which suits GitOps. Requires the ' +
      '`viewer` role.',
  })
  @ReadsStream(['application/json', 'application/yaml'], {
    description: 'The export file, as of the log index in X-Config-Index.',
    headers: { 'Content-Disposition': 'The suggested file name.' },
    problems: ['project-not-found'],
  })
  export(
    @Param('projectId') projectId: string,
    @Query() { prefix = '', format = 'json' }: ExportQuery,
    @Res() response: Response,
  ) {
    return this.exporter.send(projectId, prefix, format, response);
  }

  @Post('import')
  @HttpCode(200)
  @LongRunning()
  @Executes({ requires: projectRole('editor') })
  @ApiOperation({
    operationId: 'importConfigs',
    summary: 'Import configs from a file',
    description:
      'Imports a JSON or YAML export file into the project. Configs that are not in the file are left unchanged. ' +
      'The whole file is validated first and then applied as a series of atomic changesets. Requires the ' +
      '`editor` role, or `admin` to create configs and schemas. New schemas are owned by the base project. ' +
      'A `$template` is a template only in a config with `"hasTemplates": true`, ' +
      'as an export writes it. A config with `expectedVersion`, such as the `previousVersion` of a dry run, replaces ' +
      'only that version. With null, it can only be created.',
  })
  @AcceptsStream(['application/json', 'application/yaml'], ImportDto, {
    problems: [
      'malformed-file',
      'malformed-json',
      'value-not-representable',
      'import-differs',
      'project-not-found',
      'config-not-found',
      ...writePolicyProblems,
      'too-many-emergencies',
      'schema-not-found',
      'schema-invalid',
      'schema-id-taken',
      ...contentProblems,
      'request-not-ready',
      'key-taken',
      'version-conflict',
      'outcome-unknown',
      'idempotency-mismatch',
      'risky-change',
    ],
  })
  import(
    @Param('projectId') projectId: string,
    @Query() query: ImportQuery,
    @Req() request: ContextRequest,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.warnings.respond(query, request.context, () =>
      this.importer.import(projectId, query, request, response),
    );
  }
}
