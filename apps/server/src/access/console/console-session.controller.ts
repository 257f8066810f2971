import { Body, Controller, Delete, Get, HttpCode, Post, Put, Req, Res } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import type { Response } from 'express';
import { NoStore } from '../auth/auth.docs';
import { LoginDto } from '../auth/auth.dto';
import type { ContextRequest } from '../../common/http/request-context';
import { Public } from '../../storage/consensus/access.decorators';
import { ConsoleSessionService } from './console-session.service';

/**
 * Session routes for the console. The refresh token stays in a cookie, and the page gets only access tokens. These
 * routes are not part of the public API, which never reads cookies.
 */
@ApiExcludeController()
@Public()
@Controller('console/session')
export class ConsoleSessionController {
  constructor(private readonly sessions: ConsoleSessionService) {}

  /** Returns the current session without renewing it. */
  @Get()
  @NoStore()
  show(@Req() request: ContextRequest) {
    return this.sessions.show(request);
  }

  @Post()
  @HttpCode(200)
  @NoStore()
  begin(@Body() dto: LoginDto, @Req() request: ContextRequest, @Res({ passthrough: true }) response: Response) {
    return this.sessions.begin(dto, request, response);
  }

  @Put()
  @NoStore()
  renew(@Req() request: ContextRequest, @Res({ passthrough: true }) response: Response) {
    return this.sessions.renew(request, response);
  }

  @Delete()
  @HttpCode(204)
  end(@Req() request: ContextRequest, @Res({ passthrough: true }) response: Response) {
    return this.sessions.end(request, response);
  }
}
