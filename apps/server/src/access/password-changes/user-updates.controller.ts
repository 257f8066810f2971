import { Body, Controller, Param, Patch } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { WithEtag } from '../../common/http/response.interceptor';
import { reject } from '../../common/problems/rejected';
import { Executes } from '../../storage/consensus/access.decorators';
import { updateUser } from '../users/commands/update-user.command';
import { UpdateUserDto, UserDto } from '../users/users.dto';
import { UsersService } from '../users/users.service';
import { updateUserAndRevokeTokens } from './commands/change-password-and-revoke-tokens.command';

@ApiTags('Users')
@ApiBearerAuth()
@Controller('v1/users')
export class UserUpdatesController {
  constructor(private readonly users: UsersService) {}

  @Patch(':userId')
  @Executes(updateUser)
  @WithEtag()
  @ApiOperation({
    operationId: 'updateUser',
    summary: 'Update a user',
    description: 'Omitted fields are left unchanged.',
  })
  @Writes(UserDto, {
    problems: [
      'email-taken',
      'user-not-found',
      'last-admin',
      'invalid-credentials',
      'version-conflict',
      'cluster-upgrading',
    ],
  })
  update(@Param('userId') userId: string, @Body() dto: UpdateUserDto, @Ctx() context: RequestContext) {
    const { revokeTokens, ...change } = dto;
    if (revokeTokens && change.password === undefined)
      reject('validation-failed', { errors: [{ pointer: '/revokeTokens', message: 'requires a new password' }] });
    return this.users.update(revokeTokens ? updateUserAndRevokeTokens : updateUser, userId, change, context);
  }
}
