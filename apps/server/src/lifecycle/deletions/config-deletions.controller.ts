import { Controller, Delete, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { writePolicyProblems } from '../../content/write-gate/write-policy.rules';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { ApiDeletionPreview } from '../../common/http/deletion-preview';
import { OptionalBody } from '../../common/http/validation/optional-body';
import type { RequestContext } from '../../common/http/request-context';
import { WarningReport } from '../../common/http/warning-report';
import { deleteConfig } from '../../content/configs/commands/delete-config.command';
import {
  ConfigDeletionBody,
  type ConfigDeletionOptions,
  ConfigDeletionQuery,
} from '../../content/configs/config-deletion.dto';
import { ConfigsService } from '../../content/configs/configs.service';
import { Executes, AllowApiTokens } from '../../storage/consensus/access.decorators';
import { DeletionPreviews } from './deletion-previews';

@ApiTags('Configs')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/configs')
export class ConfigDeletionsController {
  constructor(
    private readonly configs: ConfigsService,
    private readonly previews: DeletionPreviews,
  ) {}

  @Delete(':key')
  @Executes(deleteConfig)
  @ApiOperation({
    operationId: 'deleteConfig',
    summary: 'Delete a config',
    description:
      'The deletion is recorded as a new version. Its revisions stay readable, so you can recreate the config ' +
      'from any of them. `expectedVersion`, `note` and `emergency` can also be sent in a JSON body. Requires the ' +
      '`admin` role.',
  })
  @ApiDeletionPreview()
  @Writes(null, {
    status: 204,
    problems: [
      ...writePolicyProblems,
      'too-many-emergencies',
      'project-not-found',
      'config-not-found',
      'version-conflict',
      'risky-change',
    ],
  })
  delete(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Query() query: ConfigDeletionQuery,
    @OptionalBody(ConfigDeletionBody) body: ConfigDeletionOptions,
    @Ctx() context: RequestContext,
  ) {
    if (query.dryRun) return this.previews.previewConfig(projectId, key);
    context.warningReport = new WarningReport(query);
    return this.configs.delete(projectId, key, body, query, context);
  }
}
