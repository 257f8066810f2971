import { Controller, Get, HttpCode, Param, Post, Query, Req, Res } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import { TakesItsTime } from '../common/http/answer.interceptor';
import { ReadsStream, TakesStream } from '../common/http/api-docs';
import type { ContextRequest } from '../common/http/request-context';
import { Executes, ForPrograms, Requires } from '../consensus/access.decorators';
import { projectRole } from '../roles/roles.permissions';
import { ProjectExport } from './project-export';
import { ProjectImport } from './project-import';
import { ExportQuery, ImportDto, ImportQuery } from './transfer.dto';

@ApiTags('Configs')
@ApiBearerAuth()
@ForPrograms()
@Controller('v1/projects/:projectId')
export class TransferController {
  constructor(
    private readonly outwards: ProjectExport,
    private readonly inwards: ProjectImport,
  ) {}

  @Get('export')
  @TakesItsTime()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'exportConfigs',
    summary: 'Export configs as a file',
    description:
      'All configs of the project with their schemas, sorted, without ids, versions and times: the same state gives the same bytes, so that the file can live in git. Viewers.',
  })
  @ReadsStream(['application/json', 'application/yaml'], {
    description: 'The file, as of X-Config-Index.',
    headers: { 'Content-Disposition': 'A name for the file.' },
    problems: ['project-not-found', 'cluster-upgrading'],
  })
  export(
    @Param('projectId') projectId: string,
    @Query() { prefix = '', format = 'json' }: ExportQuery,
    @Res() response: Response,
  ) {
    return this.outwards.send(projectId, prefix, format, response);
  }

  @Post('import')
  @HttpCode(200)
  @TakesItsTime()
  @Executes({ requires: projectRole('editor') })
  @ApiOperation({
    operationId: 'importConfigs',
    summary: 'Import configs from a file',
    description:
      'Brings the configs of an exported file into the project; what it leaves out stays as it is. All of it is checked first, then written as consecutive changesets, each whole. Of any size, in JSON or YAML. Creating configs and schemas needs an administrator of the project; a schema then belongs to the project, unless a system administrator brings it.',
  })
  @TakesStream(['application/json', 'application/yaml'], ImportDto, {
    problems: [
      ...([
        'malformed-file',
        'malformed-json',
        'value-not-representable',
        'import-differs',
        'project-not-found',
        'approval-required',
        'too-many-emergencies',
      ] as const),
      ...(['schema-not-found', 'schema-invalid', 'schema-id-taken', 'content-invalid', 'validation-cut-off'] as const),
      ...(['secrets-key-missing', 'too-many-secrets'] as const),
      ...(['key-taken', 'version-conflict', 'cluster-upgrading', 'outcome-unknown', 'idempotency-mismatch'] as const),
    ],
  })
  import(
    @Param('projectId') projectId: string,
    @Query() query: ImportQuery,
    @Req() request: ContextRequest,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.inwards.import(projectId, query, request, response);
  }
}
