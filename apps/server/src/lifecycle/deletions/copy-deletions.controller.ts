import { Controller, Delete, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { ApiDeletionPreview, type DeletionPreviewDto } from '../../common/http/deletion-preview';
import type { RequestContext } from '../../common/http/request-context';
import { unlinkConfig } from '../../content/shares/commands/unlink-config.command';
import { unshareConfig } from '../../content/shares/commands/unshare-config.command';
import { UnlinkQuery, UnshareQuery } from '../../content/shares/shares.dto';
import { Executes } from '../../storage/consensus/access.decorators';
import { CopyDeletions } from './copy-deletions';

const problems = ['project-not-found', 'share-not-found', 'approval-required', 'config-in-use'] as const;

@ApiTags('Shared configs')
@ApiBearerAuth()
@Controller('v1/projects/:projectId')
export class CopyDeletionsController {
  constructor(private readonly deletions: CopyDeletions) {}

  @Delete('shares/:key/:consumerId')
  @Executes(unshareConfig)
  @ApiOperation({
    operationId: 'unshareConfig',
    summary: 'Stop sharing a config with a project',
    description:
      "Deletes the consumer's copy, if it has one. A protected consumer must unlink the config first. Its services " +
      "may still know the config's secrets, so rotate them. Requires the `admin` role in the owner's project.",
  })
  @ApiDeletionPreview()
  @Writes(null, { status: 204, problems })
  unshare(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Param('consumerId') consumerId: string,
    @Query() query: UnshareQuery,
    @Ctx() context: RequestContext,
  ): Promise<DeletionPreviewDto | undefined> {
    return this.deletions.unshare({ projectId, key, consumerId }, query, context);
  }

  @Delete('links/:key')
  @Executes(unlinkConfig)
  @ApiOperation({
    operationId: 'unlinkConfig',
    summary: 'Unlink a shared config',
    description:
      'Deletes the copy, or with `keep` turns it into a config of this project, with the schema `any-json`. The ' +
      'config stays shared, so it can be linked again. In a protected project, this needs `emergency`. Requires the `admin` role.',
  })
  @ApiDeletionPreview()
  @Writes(null, {
    status: 204,
    problems: [
      ...problems,
      'too-many-emergencies',
      'link-conflict',
      'too-many-secrets',
      'secrets-key-missing',
      'state-too-large',
    ],
  })
  unlink(
    @Param('projectId') projectId: string,
    @Param('key') key: string,
    @Query() query: UnlinkQuery,
    @Ctx() context: RequestContext,
  ): Promise<DeletionPreviewDto | undefined> {
    return this.deletions.unlink({ projectId, key }, query, context);
  }
}
