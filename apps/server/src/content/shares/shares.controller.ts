import { Body, Controller, Get, Param, Put, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { projectRole } from '../../access/roles/roles.permissions';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { Page } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { linkConfig } from './commands/link-config.command';
import { shareConfig } from './commands/share-config.command';
import { LinkConfigDto, LinkDto, ShareDto, SharesQuery } from './shares.dto';
import { SharesService } from './shares.service';

@ApiTags('Shared configs')
@ApiBearerAuth()
@Controller('v1/projects/:projectId')
export class SharesController {
  constructor(private readonly shares: SharesService) {}

  @Put('shares/:key/:consumerId')
  @Executes(shareConfig)
  @ApiOperation({
    operationId: 'shareConfig',
    summary: 'Share a config with another project',
    description:
      'Lets the project or environment `consumerId` link the config. Its admins can then read the config and the ' +
      "values of its secrets. Requires the `admin` role in the owner's project, and no role in the consumer.",
  })
  @Writes(ShareDto, {
    problems: ['project-not-found', 'config-not-found', 'config-linked', 'link-conflict'],
  })
  share(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Param('consumerId') consumerId: string,
    @Ctx() context: RequestContext,
  ): Promise<ShareDto> {
    return this.shares.share({ projectId, key, consumerId }, context);
  }

  @Get('shares')
  @AllowApiTokens()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listShares',
    summary: 'List the consumers of shared configs',
    description: 'Returns one item for each config and consumer, sorted by key. Requires the `viewer` role.',
  })
  @Reads(PageOf(ShareDto), { list: true, problems: ['project-not-found'] })
  listShares(
    @Param('projectId') projectId: string,
    @Query() query: SharesQuery,
    @Ctx() context: RequestContext,
  ): Page<ShareDto> {
    return this.shares.listShares(projectId, query, context);
  }

  @Put('links/:key')
  @Executes(linkConfig)
  @ApiOperation({
    operationId: 'linkConfig',
    summary: 'Link a shared config',
    description:
      'Creates a read-only copy that follows the shared config. If the project already has the key, services must ' +
      'get the same bytes from both. The owner must be protected at least as strictly as this project. In a ' +
      'protected project, the user who shared the config cannot link it. Requires the `admin` role.',
  })
  @Writes(LinkDto, {
    problems: [
      'project-not-found',
      'share-not-found',
      'config-linked',
      'link-conflict',
      'source-less-protected',
      'state-too-large',
      'approval-required',
      'rollout-running',
      'too-many-copies',
      'secrets-key-missing',
    ],
  })
  link(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Body() { sourceProjectId }: LinkConfigDto,
    @Ctx() context: RequestContext,
  ): Promise<LinkDto> {
    return this.shares.link({ projectId, key }, sourceProjectId, context);
  }

  @Get('links')
  @AllowApiTokens()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listLinks',
    summary: 'List the configs that are shared with a project',
    description: 'Returns the configs that the project has linked or may link, by owner. Requires the `viewer` role.',
  })
  @Reads(PageOf(LinkDto), { list: true, problems: ['project-not-found'] })
  listLinks(
    @Param('projectId') projectId: string,
    @Query() query: SharesQuery,
    @Ctx() context: RequestContext,
  ): Page<LinkDto> {
    return this.shares.listLinks(projectId, query, context);
  }
}
