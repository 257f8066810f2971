import { Controller, Delete, Get, Header, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { regenerateApiKey } from '../../access/projects/commands/regenerate-api-key.command';
import { revokeApiKey } from '../../access/projects/commands/revoke-api-key.command';
import { RegenerateApiKeyDto, RegeneratedApiKeyDto } from '../../access/projects/projects.dto';
import { projectRole } from '../../access/roles/roles.permissions';
import { Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { ApiOptionalBody, OptionalBody } from '../../common/http/validation/optional-body';
import { WarningsQuery } from '../../common/http/warnings.dto';
import { AllowApiTokens, AllowManageTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { ApiKeysService } from './api-keys.service';
import { ApiKeysDto } from './instances.dto';

/** The routes of API keys that need to know who reads with them. */
@ApiTags('Projects')
@ApiBearerAuth()
@Controller('v1/projects/:projectId')
export class ApiKeysController {
  constructor(private readonly apiKeys: ApiKeysService) {}

  @Get('api-keys')
  @Requires(projectRole('viewer'))
  @AllowApiTokens()
  @ApiOperation({ operationId: 'listApiKeys', summary: 'List API keys', description: 'Requires the `viewer` role.' })
  @Reads(ApiKeysDto, { problems: ['project-not-found'] })
  list(@Param('projectId') projectId: string) {
    return this.apiKeys.list(projectId);
  }

  @Post('api-key/regenerate')
  @Executes(regenerateApiKey)
  @AllowManageTokens()
  @Header('Cache-Control', 'no-store')
  @ApiOperation({
    operationId: 'regenerateApiKey',
    summary: 'Regenerate the default API key of a project',
    description:
      'The old key stays valid for `gracePeriodSeconds`. With the default of 0, all previous default keys are ' +
      'revoked immediately, which is the risk `key-in-use` if one was used within the last hour. Named keys stay ' +
      'valid. Requires the `admin` role.',
  })
  @ApiOptionalBody(RegenerateApiKeyDto)
  @Writes(RegeneratedApiKeyDto, { problems: ['project-not-found', 'version-conflict', 'risky-change'] })
  regenerate(
    @Param('projectId') projectId: string,
    @OptionalBody(RegenerateApiKeyDto) dto: object,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.apiKeys.regenerate(projectId, dto, query, context);
  }

  @Delete('api-keys/:keyName')
  @Executes(revokeApiKey)
  @AllowManageTokens()
  @ApiOperation({
    operationId: 'revokeApiKey',
    summary: 'Revoke a named API key',
    description:
      'The key stops working immediately, and its streams close. This is the risk `key-in-use` if it was used ' +
      'within the last hour. Requires the `admin` role.',
  })
  @Writes(null, { status: 204, problems: ['project-not-found', 'api-key-not-found', 'risky-change'] })
  revoke(
    @Param('projectId') projectId: string,
    @Param('keyName') name: string,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ) {
    return this.apiKeys.revoke(projectId, name, query, context);
  }
}
