import { Inject, Injectable } from '@nestjs/common';
import { JwtService } from '@nestjs/jwt';
import { randomUUID } from 'node:crypto';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { AccessTokenSecrets } from './access-token-secrets';

/** The algorithm and claims that every access token is signed and verified with. */
export const accessTokenTerms = {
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
export interface LoginOfToken {
  readonly familyId: string;
  readonly ttlMs: number;
  /** Whether ending the session invalidates the token before it expires. */
  readonly isBound?: boolean;
}

/**
 * Signs access tokens. The claims are sub (user ID), sid (session ID), bound (invalid once the session ends), iat, exp
 * and jti. Permissions are not in the token; they are read from the replicated state.
 */
@Injectable()
export class AccessTokens {
  constructor(
    private readonly jwt: JwtService,
    private readonly secrets: AccessTokenSecrets,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'accessTokenTtlMs'>,
  ) {}

  issue(userId: string, login?: LoginOfToken): AccessToken {
    const { kid, secret } = this.secrets.signing;
    const ttlMs = Math.min(this.environment.accessTokenTtlMs, login?.ttlMs ?? Infinity);
    const expiresIn = Math.max(1, Math.floor(ttlMs / 1000));
    const accessToken = this.jwt.sign(
      { ...(login && { sid: login.familyId }), ...(login?.isBound && { bound: true }) },
      { ...accessTokenTerms, secret, keyid: kid, subject: userId, jwtid: randomUUID(), expiresIn },
    );
    return { accessToken, expiresIn };
  }
}
