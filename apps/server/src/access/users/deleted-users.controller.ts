import { Controller, Delete, Get, Param, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { AllowApiTokens, Executes, Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { eraseUser } from './commands/erase-user.command';
import { DeletedUserNamesDto, DeletedUsersQuery } from './deleted-users.dto';
import { deletedUserIdsOf, nameDeletedUsers } from './deleted-users.rules';
import { normalizeEmail } from './user.rules';
import { anyUser, requireSystemAdmin } from './users.permissions';

@ApiTags('Users')
@ApiBearerAuth()
@Controller('v1/deleted-users')
export class DeletedUsersController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @AllowApiTokens()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getDeletedUsers',
    summary: 'Get the names of deleted users',
    description:
      'Fields such as `actorName` and `createdByName` are null for a deleted user. Look up the name by the ID next to them.',
  })
  @Reads(DeletedUserNamesDto, { list: true, problems: ['forbidden'] })
  get(@Query() { ids, email }: DeletedUsersQuery, @Ctx() context: RequestContext): DeletedUserNamesDto {
    const { state } = this.consensus;
    const userIds = new Set(ids?.split(','));
    if (email !== undefined) {
      if (context.token) reject('forbidden', 'API tokens cannot search by email address. Log in instead.');
      requireSystemAdmin(state, context);
      for (const id of deletedUserIdsOf(state, normalizeEmail(email))) userIds.add(id);
    }
    return { items: nameDeletedUsers(state, context, [...userIds]) };
  }

  @Delete(':userId')
  @Executes(eraseUser)
  @ApiOperation({
    operationId: 'eraseUser',
    summary: 'Erase a deleted user',
    description:
      'Permanently removes the email address and any other remaining data of a deleted user, who can then no longer ' +
      'be restored. History keeps the user ID. If the user was created below cluster version 5, the audit record of ' +
      'the creation keeps the address. System administrators only.',
  })
  @Writes(null, { status: 204, problems: ['user-not-found'] })
  async erase(@Param('userId') userId: string, @Ctx() context: RequestContext): Promise<void> {
    await this.consensus.execute(eraseUser, { userId }, context);
  }
}
