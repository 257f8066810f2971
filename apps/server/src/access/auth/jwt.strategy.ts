import { Injectable } from '@nestjs/common';
import { PassportStrategy } from '@nestjs/passport';
import { Strategy } from 'passport-jwt';
import { AccessTokenSecrets } from './access-token-secrets';
import { accessTokenOptions } from './access-tokens';
import type { VerifiedToken } from './verified-tokens';
import type { IncomingMessage } from 'node:http';

export const unknownSecretMessage = 'the token is signed with an unknown secret';

/** Verifies `Authorization: Bearer <access token>` with the secret identified by the token's `kid`. */
@Injectable()
export class JwtStrategy extends PassportStrategy(Strategy, 'jwt') {
  constructor(secrets: AccessTokenSecrets) {
    const { algorithm, issuer, audience } = accessTokenOptions;
    super({
      jwtFromRequest: bearerToken,
      algorithms: [algorithm],
      issuer,
      audience,
      secretOrKeyProvider: (_request, token: string, done) => {
        const secret = secrets.find(kidOf(token));
        if (secret === undefined) done(new Error(unknownSecretMessage));
        // passport-jwt passes the key through unchanged, but its types do not allow a KeyObject.
        else done(null, secret as unknown as Buffer);
      },
    });
  }

  /** Only parses the claims. The caller checks in the state that the user and session still exist. */
  validate({ sub, sid, exp }: Readonly<Record<string, unknown>>): VerifiedToken | false {
    if (typeof sub !== 'string' || typeof sid !== 'string') return false;
    return { userId: sub, familyId: sid, expiresAt: typeof exp === 'number' ? exp : 0 };
  }
}

function kidOf(token: string): string {
  try {
    const header: unknown = JSON.parse(Buffer.from(token.split('.', 1)[0] ?? '', 'base64url').toString('utf8'));
    const kid = typeof header === 'object' && header !== null && 'kid' in header ? header.kid : undefined;
    return typeof kid === 'string' ? kid : '';
  } catch {
    return '';
  }
}

const scheme = 'bearer ';
/** Our access tokens are about 400 characters long. */
const maxHeaderLength = 4096;

/**
 * Returns the token from `Authorization: Bearer <token>`, or null. Replaces the passport-jwt extractor, which takes
 * quadratic time.
 */
export function bearerToken({ headers }: Pick<IncomingMessage, 'headers'>): string | null {
  const { authorization = '' } = headers;
  if (authorization.length > maxHeaderLength) return null;
  if (authorization.slice(0, scheme.length).toLowerCase() !== scheme) return null;
  const token = authorization.slice(scheme.length).trim();
  return token === '' ? null : token;
}
