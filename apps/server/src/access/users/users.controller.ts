import { Body, Controller, Get, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { OptionalBody, ApiOptionalBody } from '../../common/http/validation/optional-body';
import type { RequestContext } from '../../common/http/request-context';
import { Created, WithEtag } from '../../common/http/response.interceptor';
import { Executes, Requires } from '../../storage/consensus/access.decorators';
import { createErasableUser } from './commands/create-user.command';
import { restoreUser } from './commands/restore-user.command';
import { CreateUserDto, ListUsersQuery, RestoreUserDto, UserDto } from './users.dto';
import { selfOrSystemAdmin, systemAdmin } from './users.permissions';
import { UsersService } from './users.service';

@ApiTags('Users')
@ApiBearerAuth()
@Controller('v1/users')
export class UsersController {
  constructor(private readonly users: UsersService) {}

  @Get()
  @Requires(systemAdmin)
  @ApiOperation({
    operationId: 'listUsers',
    summary: 'List users',
    description:
      'Use `q` to search by email address and name. With `deleted=true`, lists restorable deleted users instead. ' +
      'System administrators only.',
  })
  @Reads(PageOf(UserDto), { list: true, problems: ['forbidden'] })
  list(@Query() query: ListUsersQuery) {
    return this.users.list(query);
  }

  @Post()
  @Executes(createErasableUser)
  @Created((user: UserDto) => `/v1/users/${user.id}`)
  @ApiOperation({ operationId: 'createUser', summary: 'Create a user', description: 'System administrators only.' })
  @Writes(UserDto, { status: 201, problems: ['email-taken'] })
  create(@Body() dto: CreateUserDto, @Ctx() context: RequestContext) {
    return this.users.create(dto, context);
  }

  @Get(':userId')
  @Requires(selfOrSystemAdmin)
  @WithEtag()
  @ApiOperation({
    operationId: 'getUser',
    summary: 'Get a user',
    description: 'Users can get their own account. System administrators can get any user.',
  })
  @Reads(UserDto, { tagged: true, problems: ['forbidden', 'user-not-found'] })
  get(@Param('userId') userId: string) {
    return this.users.get(userId);
  }

  @Post(':userId/restore')
  @Executes(restoreUser)
  @WithEtag()
  @ApiOperation({
    operationId: 'restoreUser',
    summary: 'Restore a deleted user',
    description:
      'Restores a user within 24 hours of deletion, with their password and roles. Sessions and API tokens are ' +
      'not restored, so the user must log in again. To find restorable users, use `GET /v1/users?deleted=true`. ' +
      'System administrators only.',
  })
  @ApiOptionalBody(RestoreUserDto)
  @Writes(UserDto, { problems: ['user-not-found', 'email-taken'] })
  restore(
    @Param('userId') userId: string,
    @OptionalBody(RestoreUserDto) { email }: { readonly email?: string },
    @Ctx() context: RequestContext,
  ) {
    return this.users.restore(userId, email, context);
  }
}
