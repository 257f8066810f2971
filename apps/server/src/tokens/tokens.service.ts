import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { hashApiToken, mintApiToken } from '../auth/api-token';
import type { Page, PageQuery } from '../common/http/page';
import { decodeCursor, toPage } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import { ConsensusService } from '../consensus/consensus.service';
import { requireUser } from '../users/user.rules';
import { createToken } from './commands/create-token.command';
import { revokeToken } from './commands/revoke-token.command';
import type { TokenView } from './token.rules';
import { toTokenView } from './token.rules';
import type { CreatedTokenDto, CreateTokenDto } from './tokens.dto';
import { defaultExpiryDays } from './tokens.dto';
import { tokens } from './tokens.table';

const dayMs = 24 * 3_600_000;

@Injectable()
export class TokensService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  list(userId: string, { limit, cursor }: PageQuery): Page<TokenView> {
    this.consensus.requireSupported(createToken);
    const { state } = this.consensus;
    requireUser(state, userId);
    const after = cursor === undefined ? undefined : decodeCursor(cursor, 1)[0];
    return toPage(
      state.of(tokens).list('byUser', [userId], { after }),
      { limit, maxBytes: this.settings.maxResponseBytes },
      toTokenView,
      ({ id }) => [id],
    );
  }

  async create(userId: string, dto: CreateTokenDto, context: RequestContext): Promise<CreatedTokenDto> {
    const { name, expiresInDays = defaultExpiryDays, projectId = null, role = null } = dto;
    const token = mintApiToken();
    const secret = { tokenId: randomUUID(), tokenHash: hashApiToken(token) };
    const payload = { userId, ...secret, name: name.trim(), projectId, role, ttlMs: expiresInDays * dayMs };
    const { result, repeated } = await this.consensus.execute(createToken, payload, context);
    return { ...result, ...(!repeated && { token }) };
  }

  async revoke(userId: string, tokenId: string, context: RequestContext): Promise<void> {
    await this.consensus.execute(revokeToken, { userId, tokenId }, context);
  }
}
