import { Inject, Injectable } from '@nestjs/common';
import { JwtService } from '@nestjs/jwt';
import { randomUUID } from 'node:crypto';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { AccessTokenSecrets } from './access-token-secrets';

/** The algorithm and claims that every access token is signed and verified with. */
export const accessTokenOptions = {
  algorithm: 'HS256',
  issuer: 'config-guardian',
  audience: 'config-guardian-api',
} as const;

export interface AccessToken {
  readonly accessToken: string;
  /** Lifetime in seconds. */
  readonly expiresIn: number;
}

/** The session that a token belongs to. A token never outlives its session. */
export interface TokenSession {
  readonly familyId: string;
  readonly ttlMs: number;
}

/**
 * Signs access tokens. The claims are sub (user ID), sid (session ID), iat, exp and jti. Permissions are not in the
 * token; they are read from the replicated state.
 */
@Injectable()
export class AccessTokens {
  constructor(
    private readonly jwt: JwtService,
    private readonly secrets: AccessTokenSecrets,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'accessTokenTtlMs'>,
  ) {}

  issue(userId: string, session: TokenSession): AccessToken {
    const { kid, secret } = this.secrets.signing;
    const ttlMs = Math.min(this.settings.accessTokenTtlMs, session.ttlMs);
    const expiresIn = Math.max(1, Math.floor(ttlMs / 1000));
    const accessToken = this.jwt.sign(
      // During a rolling upgrade, nodes of 0.9.0 check the session only if the token has the claim `bound`.
      { sid: session.familyId, bound: true },
      { ...accessTokenOptions, secret, keyid: kid, subject: userId, jwtid: randomUUID(), expiresIn },
    );
    return { accessToken, expiresIn };
  }
}
