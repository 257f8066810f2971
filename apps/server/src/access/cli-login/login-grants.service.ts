import { Inject, Injectable } from '@nestjs/common';
import { hash, randomBytes } from 'node:crypto';
import type { LoggedInDto } from '../auth/auth.dto';
import { AuthService, sessionTtlMs } from '../auth/auth.service';
import { mintRefreshToken } from '../auth/refresh-token';
import type { SessionClient } from '../auth/session-client.rules';
import { linearizable, type RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { StateView } from '../../storage/consensus/state/state';
import { refreshFamilies } from '../users/refresh-families.table';
import { grantLogin, grantTtlMs } from './commands/grant-login.command';
import { redeemLoginGrantV2 } from './commands/redeem-login-grant.command';
import type { LoginGrantEntity } from './login-grant.entity';
import type { GrantedLoginDto, GrantLoginDto, TakeLoginDto } from './login-grants.dto';
import { loginGrants } from './login-grants.table';

const sha256 = (text: string): string => hash('sha256', text, 'hex');
const codeLength = 15;

/** A grant must not start a session after a new password, or signing out everywhere, has ended the one that gave it. */
function hasOutlivedSessions(state: StateView, { userId, expiresAt }: LoginGrantEntity): boolean {
  const grantedAtMs = Date.parse(expiresAt) - grantTtlMs;
  const sessions = [...state.of(refreshFamilies).list('byUser', [userId])];
  return sessions.every(({ createdAt }) => Date.parse(createdAt) > grantedAtMs);
}

/** Browser-based login for `cg`: a user who is signed in to the console authorizes the CLI, so it needs no password. */
@Injectable()
export class LoginGrantsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly auth: AuthService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'refreshTokenTtlMs' | 'authRules'>,
  ) {}

  async grant({ code, machine, isLocal }: GrantLoginDto, context: RequestContext): Promise<GrantedLoginDto> {
    // `answer` is a confirmation value that the browser passes to the CLI, to prove that both run on one machine.
    const answer = isLocal ? randomBytes(16).toString('base64url') : null;
    const payload = { code, machine, answerHash: answer && sha256(answer) };
    const { expiresAt } = (await this.consensus.execute(grantLogin, payload, context)).result;
    return { answer, expiresAt };
  }

  /** The CLI polls until the login is authorized, so a missing grant is rejected without writing to the Raft log. */
  async exchange(
    { secret, answer }: TakeLoginDto,
    context: RequestContext,
    client: SessionClient,
  ): Promise<LoggedInDto> {
    await this.consensus.barrier(linearizable, context.deadline);
    const code = sha256(secret).slice(0, codeLength);
    const grant = this.consensus.state.of(loginGrants).get(code);
    if (!grant || hasOutlivedSessions(this.consensus.state, grant)) reject('login-not-granted');
    const token = mintRefreshToken();
    const { familyId, tokenHash } = token;
    const session = { familyId, tokenHash, ttlMs: sessionTtlMs(this.settings) };
    const payload = { code, answerHash: answer === undefined ? null : sha256(answer), ...session, client };
    const { userId } = (await this.consensus.execute(redeemLoginGrantV2, payload, context)).result;
    return this.auth.toLoginResponse(userId, token, context);
  }
}
