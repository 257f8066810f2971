import { Body, Controller, HttpCode, Post, Req } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { Created } from '../../common/http/response.interceptor';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { ContextRequest, RequestContext } from '../../common/http/request-context';
import { Executes, Public } from '../../storage/consensus/access.decorators';
import { createErasableUser } from '../users/commands/create-user.command';
import { CreateUserDto, UserDto } from '../users/users.dto';
import { UsersService } from '../users/users.service';
import { CredentialProblems, NoStore } from './auth.docs';
import { LoggedInDto, LoginDto, RefreshTokenDto, TokenPairDto } from './auth.dto';
import { AuthService } from './auth.service';
import { describeProgram, machineHeaderDocs } from './session-client';

@ApiTags('Authentication')
@Controller('v1/auth')
export class AuthController {
  constructor(
    private readonly auth: AuthService,
    private readonly users: UsersService,
  ) {}

  @Post('login')
  @Public()
  @HttpCode(200)
  @NoStore()
  @ApiOperation({
    operationId: 'login',
    summary: 'Log in',
    description:
      'Exchanges an email address and password for an access token and a refresh token. Failed attempts are rate ' +
      `limited per account, per IP address, and per combination of the two. ${machineHeaderDocs}`,
  })
  @ApiResponse({ status: 200, type: LoggedInDto, description: 'OK' })
  @CredentialProblems('invalid-credentials', 'forbidden')
  login(@Body() dto: LoginDto, @Req() { context, headers }: ContextRequest) {
    return this.auth.login(dto, context, describeProgram(headers));
  }

  @Post('refresh')
  @Public()
  @HttpCode(200)
  @NoStore()
  @ApiOperation({
    operationId: 'refreshTokens',
    summary: 'Refresh tokens',
    description:
      'Exchanges a refresh token for a new token pair. Each refresh token can be used once. Reusing one ends the ' +
      'session, because the token may have been stolen.',
  })
  @ApiResponse({ status: 200, type: TokenPairDto, description: 'OK' })
  @CredentialProblems('unauthenticated', 'token-expired', 'token-reused')
  refresh(@Body() { refreshToken }: RefreshTokenDto, @Ctx() context: RequestContext) {
    return this.auth.refresh(refreshToken, context);
  }

  @Post('logout')
  @Public()
  @HttpCode(204)
  @ApiOperation({
    operationId: 'logout',
    summary: 'Log out',
    description: 'Ends the session that the refresh token belongs to. Succeeds even if the session has already ended.',
  })
  @ApiResponse({ status: 204, description: 'Done' })
  @CredentialProblems()
  logout(@Body() { refreshToken }: RefreshTokenDto, @Ctx() context: RequestContext) {
    return this.auth.logout(refreshToken, context);
  }

  @Post('register')
  @ApiBearerAuth()
  @Executes(createErasableUser)
  @Created((user: UserDto) => `/v1/users/${user.id}`)
  @ApiOperation({
    operationId: 'registerUser',
    summary: 'Create a user',
    description: 'An alias for POST /v1/users. System administrators only.',
  })
  @Writes(UserDto, { status: 201, problems: ['email-taken'] })
  register(@Body() dto: CreateUserDto, @Ctx() context: RequestContext) {
    return this.users.create(dto, context);
  }
}
