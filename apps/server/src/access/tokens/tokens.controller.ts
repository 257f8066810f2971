import { Body, Controller, Delete, Get, Header, Param, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { CreatedAt } from '../../common/http/response.interceptor';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { PageQuery } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { Executes, Requires } from '../../storage/consensus/access.decorators';
import { selfOrSystemAdmin } from '../users/users.permissions';
import { createToken } from './commands/create-token.command';
import { revokeToken } from './commands/revoke-token.command';
import { CreatedTokenDto, CreateTokenDto, TokenDto } from './tokens.dto';
import { TokensService } from './tokens.service';

@ApiTags('API tokens')
@ApiBearerAuth()
@Controller('v1/users/:userId/tokens')
export class TokensController {
  constructor(private readonly tokens: TokensService) {}

  @Get()
  @Requires(selfOrSystemAdmin)
  @ApiOperation({
    operationId: 'listTokens',
    summary: "List a user's API tokens",
    description:
      'Returns metadata only, never the token values. Expired tokens stay listed for 30 days. Available to the ' +
      'token owner and system administrators.',
  })
  @Reads(PageOf(TokenDto), { list: true, problems: ['forbidden', 'user-not-found'] })
  list(@Param('userId') userId: string, @Query() query: PageQuery) {
    return this.tokens.list(userId, query);
  }

  @Post()
  @Executes(createToken)
  @CreatedAt(({ userId, id }: TokenDto) => `/v1/users/${userId}/tokens/${id}`)
  @Header('Cache-Control', 'no-store')
  @ApiOperation({
    operationId: 'createToken',
    summary: 'Create an API token',
    description:
      'An API token lets automation read and change configs, schemas, environments and changesets, with at most ' +
      'your own permissions. Send it as `Authorization: Bearer cgt_...`. The token is returned only once. You ' +
      'can create tokens only for yourself.',
  })
  @Writes(CreatedTokenDto, {
    status: 201,
    problems: ['project-not-found', 'name-taken', 'too-many-tokens'],
  })
  create(@Param('userId') userId: string, @Body() dto: CreateTokenDto, @Ctx() context: RequestContext) {
    return this.tokens.create(userId, dto, context);
  }

  @Delete(':tokenId')
  @Executes(revokeToken)
  @ApiOperation({
    operationId: 'revokeToken',
    summary: 'Revoke an API token',
    description: 'Takes effect immediately on all nodes. Available to the token owner and system administrators.',
  })
  @Writes(null, { status: 204, problems: ['token-not-found'] })
  revoke(@Param('userId') userId: string, @Param('tokenId') tokenId: string, @Ctx() context: RequestContext) {
    return this.tokens.revoke(userId, tokenId, context);
  }
}
