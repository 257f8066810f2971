import { Controller, Delete, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { ApiDeletionPreview, DryRunQuery } from '../../common/http/deletion-preview';
import type { RequestContext } from '../../common/http/request-context';
import { Executes } from '../../storage/consensus/access.decorators';
import { deleteUser } from '../../access/users/commands/delete-user.command';
import { UsersService } from '../../access/users/users.service';
import { DeletionPreviews } from './deletion-previews';

@ApiTags('Users')
@ApiBearerAuth()
@Controller('v1/users')
export class UserDeletionsController {
  constructor(
    private readonly users: UsersService,
    private readonly previews: DeletionPreviews,
  ) {}

  @Delete(':userId')
  @Executes(deleteUser)
  @ApiOperation({
    operationId: 'deleteUser',
    summary: 'Delete a user',
    description:
      "Revokes the user's sessions and API tokens immediately. The user can be restored within 24 hours. The " +
      'last system administrator cannot be deleted. History names the user until `DELETE /v1/deleted-users/{userId}`.',
  })
  @ApiDeletionPreview()
  @Writes(null, { status: 204, problems: ['user-not-found', 'last-admin', 'version-conflict'] })
  delete(@Param('userId') userId: string, @Query() { dryRun }: DryRunQuery, @Ctx() context: RequestContext) {
    return dryRun ? this.previews.previewUser(userId, context) : this.users.delete(userId, context);
  }
}
