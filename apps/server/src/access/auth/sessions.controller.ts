import { Body, Controller, Get, HttpCode, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { PageQuery } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { Executes, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../users/users.permissions';
import { CredentialProblems } from './auth.docs';
import { EndSessionsDto, SessionDto } from './sessions.dto';
import { SessionsService } from './sessions.service';

@ApiTags('Authentication')
@ApiBearerAuth()
@Controller('v1/auth/sessions')
export class SessionsController {
  constructor(private readonly sessions: SessionsService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'listSessions',
    summary: 'List your sessions',
    description: 'Returns your active sessions.',
  })
  @Reads(PageOf(SessionDto), { list: true, problems: ['forbidden'] })
  list(@Query() query: PageQuery, @Ctx() context: RequestContext) {
    return this.sessions.list(query, context);
  }

  @Post('end')
  @Executes({ requires: anyUser })
  @HttpCode(204)
  @ApiOperation({
    operationId: 'endSessions',
    summary: 'End your sessions',
    description:
      'Ends one or all of your sessions. Requires your password unless you sign in with SSO. Succeeds even if the ' +
      'session has already ended.',
  })
  @ApiResponse({ status: 204, description: 'Done' })
  @CredentialProblems('unauthenticated', 'token-expired', 'forbidden', 'invalid-credentials')
  end(@Body() dto: EndSessionsDto, @Ctx() context: RequestContext) {
    return this.sessions.end(dto, context);
  }
}
