import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { hashApiToken, mintApiToken, mintScopedToken } from '../auth/api-token';
import { decodeCursor, type Page, type PageQuery, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService, type Executed } from '../../storage/consensus/consensus.service';
import { requireUser } from '../users/user.rules';
import { createAuditToken } from './commands/create-audit-token.command';
import { createBackupToken } from './commands/create-backup-token.command';
import { createManageToken } from './commands/create-manage-token.command';
import { createToken } from './commands/create-token.command';
import { revokeToken } from './commands/revoke-token.command';
import { type TokenView, toTokenView } from './token.rules';
import { type CreatedTokenDto, type CreateTokenDto, defaultExpiryDays, type TokenDto } from './tokens.dto';
import { tokens } from './tokens.table';

const dayMs = 24 * 3_600_000;

const toTokenDto = (token: TokenView): TokenDto => ({ ...token, scope: token.scope ?? null });

@Injectable()
export class TokensService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  list(userId: string, { limit, cursor }: PageQuery): Page<TokenDto> {
    const { state } = this.consensus;
    requireUser(state, userId);
    const after = cursor === undefined ? undefined : decodeCursor(cursor, 1)[0];
    return toPage(
      state.withDeleted(tokens).list('byUser', [userId], { after }),
      { limit, maxBytes: this.settings.maxResponseBytes },
      (token) => toTokenDto(toTokenView(token)),
      ({ id }) => [id],
    );
  }

  async create(userId: string, dto: CreateTokenDto, context: RequestContext): Promise<CreatedTokenDto> {
    const { name, expiresInDays = defaultExpiryDays, projectId = null, role = null, scope } = dto;
    const isExclusive = scope !== undefined && scope !== 'manage';
    if (isExclusive && (projectId !== null || role !== null))
      reject('validation-failed', {
        errors: [{ pointer: '/scope', message: 'cannot be combined with projectId or role' }],
      });
    if (scope === 'manage' && role !== null && role !== 'admin')
      reject('validation-failed', {
        errors: [{ pointer: '/role', message: 'must be admin, or be omitted, for a manage token' }],
      });
    const token = isExclusive ? mintScopedToken(scope) : mintApiToken();
    const secret = { tokenId: randomUUID(), tokenHash: hashApiToken(token) };
    const payload = { userId, ...secret, name: name.trim(), ttlMs: expiresInDays * dayMs };
    const execute = (): Promise<Executed<TokenView>> => {
      if (scope === 'backup') return this.consensus.execute(createBackupToken, payload, context);
      if (scope === 'audit') return this.consensus.execute(createAuditToken, payload, context);
      if (scope === 'manage') return this.consensus.execute(createManageToken, { ...payload, projectId }, context);
      return this.consensus.execute(createToken, { ...payload, projectId, role }, context);
    };
    const { result, repeated } = await execute();
    return { ...toTokenDto(result), ...(!repeated && { token }) };
  }

  async revoke(userId: string, tokenId: string, context: RequestContext): Promise<void> {
    await this.consensus.execute(revokeToken, { userId, tokenId }, context);
  }
}
