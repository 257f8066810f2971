import { Body, Controller, Get, HttpCode, Post, Query, Req, Res } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import type { Response } from 'express';
import { NoStore } from '../../auth/auth.docs';
import type { ContextRequest } from '../../../common/http/request-context';
import { Public } from '../../../storage/consensus/access.decorators';
import { IsStringUpTo } from '../../../common/http/validation/bounds';
import { SsoSignInService } from './sso-sign-in.service';

class LinkAccountDto {
  @IsStringUpTo(128)
  readonly password: string;
}

/** The browser flow for SSO: two redirect routes, and one for linking an account. Not part of the public API. */
@ApiExcludeController()
@Public()
@Controller('console/session')
export class SsoSignInController {
  constructor(private readonly signIn: SsoSignInService) {}

  @Get('provider')
  @NoStore()
  start(@Query('to') to: unknown, @Req() request: ContextRequest, @Res() response: Response) {
    return this.signIn.start(to, request, response);
  }

  /** Takes no query DTO, because providers add their own parameters. */
  @Get('callback')
  @NoStore()
  callback(@Req() request: ContextRequest, @Res() response: Response) {
    return this.signIn.handleCallback(request, response);
  }

  /** Links the SSO account to the existing user with the same email address, who must enter their password. */
  @Post('link')
  @HttpCode(200)
  @NoStore()
  link(
    @Body() { password }: LinkAccountDto,
    @Req() request: ContextRequest,
    @Res({ passthrough: true }) response: Response,
  ) {
    return this.signIn.link(password, request, response);
  }
}
