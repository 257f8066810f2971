import { Body, Controller, Get, HttpCode, Post, Query, Req, Res } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import { IsString, MaxLength } from 'class-validator';
import type { Response } from 'express';
import { NoStore } from '../auth/auth.docs';
import type { ContextRequest } from '../common/http/request-context';
import { Public } from '../consensus/access.decorators';
import { ProviderSessions } from './provider-sessions';

class LinkDto {
  @IsString()
  @MaxLength(128)
  readonly password: string;
}

/** The browser flow for SSO: two redirect routes, and one for linking an account. Not part of the public API. */
@ApiExcludeController()
@Public()
@Controller('console/session')
export class ProviderSessionController {
  constructor(private readonly sessions: ProviderSessions) {}

  @Get('provider')
  @NoStore()
  leave(@Query('to') to: unknown, @Req() request: ContextRequest, @Res() response: Response) {
    return this.sessions.leave(to, request, response);
  }

  /** Takes no query DTO, because providers add their own parameters. */
  @Get('callback')
  @NoStore()
  comeBack(@Req() request: ContextRequest, @Res() response: Response) {
    return this.sessions.comeBack(request, response);
  }

  /** Links the SSO account to the existing user with the same email address, who must enter their password. */
  @Post('link')
  @HttpCode(200)
  @NoStore()
  link(@Body() { password }: LinkDto, @Req() request: ContextRequest, @Res({ passthrough: true }) response: Response) {
    return this.sessions.link(password, request, response);
  }
}
