import { Body, Controller, HttpCode, Post, Req } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { CredentialProblems, NoStore } from '../auth/auth.docs';
import { LoggedInDto } from '../auth/auth.dto';
import { describeProgram, machineHeaderDocs } from '../auth/session-client';
import { Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { ContextRequest, RequestContext } from '../../common/http/request-context';
import { Executes, Public } from '../../storage/consensus/access.decorators';
import { grantLogin } from './commands/grant-login.command';
import { GrantedLoginDto, GrantLoginDto, TakeLoginDto } from './login-grants.dto';
import { LoginGrantsService } from './login-grants.service';

@ApiTags('Authentication')
@Controller('v1/auth')
export class LoginGrantsController {
  constructor(private readonly grants: LoginGrantsService) {}

  @Post('grants')
  @ApiBearerAuth()
  @NoStore()
  @Executes(grantLogin)
  @ApiOperation({
    operationId: 'grantLogin',
    summary: 'Authorize a CLI login',
    description:
      'Authorizes a client to log in as you. The console calls this when you confirm a `cg login`. The grant ' +
      'expires after five minutes and can be used once.',
  })
  @Writes(GrantedLoginDto, { takesIfMatch: false, problems: ['code-used'] })
  grant(@Body() dto: GrantLoginDto, @Ctx() context: RequestContext) {
    return this.grants.grant(dto, context);
  }

  @Post('exchange')
  @Public()
  @HttpCode(200)
  @NoStore()
  @ApiOperation({
    operationId: 'takeLogin',
    summary: 'Exchange a login grant for tokens',
    description:
      'Returns tokens for the user who authorized the login. Poll this endpoint until the user has entered the ' +
      `code, or call it once the browser has returned \`answer\`. ${machineHeaderDocs}`,
  })
  @ApiResponse({ status: 200, type: LoggedInDto, description: 'OK' })
  @CredentialProblems('login-not-granted')
  exchange(@Body() dto: TakeLoginDto, @Req() { context, headers }: ContextRequest) {
    return this.grants.exchange(dto, context, describeProgram(headers));
  }
}
