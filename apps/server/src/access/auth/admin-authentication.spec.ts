import { JwtService } from '@nestjs/jwt';
import type { Request } from 'express';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import { ssoFeature } from '../sso/sso.feature';
import { linkAccount } from '../sso/commands/link-account.command';
import type { JwtSecret } from '../../common/settings/settings';
import type { ContextRequest } from '../../common/http/request-context';
import { tokensFeature } from '../tokens/tokens.feature';
import { updateUser } from '../users/commands/update-user.command';
import { deleteUser } from '../users/commands/delete-user.command';
import type { AuthRules } from '../../common/settings/login-settings';
import { AdminAuthentication } from './admin-authentication';
import { AccessTokens, accessTokenOptions } from './access-tokens';
import { AccessTokenSecrets } from './access-token-secrets';
import { beginSession } from './commands/begin-session.command';
import { endSession } from './commands/end-session.command';
import { JwtStrategy } from './jwt.strategy';

const jwt = new JwtService({});
const oldSecret: JwtSecret = { kid: '2025', secret: 'o'.repeat(32) };
const currentSecret: JwtSecret = { kid: '2026', secret: 'n'.repeat(32) };

const secretsOf = (...jwtSecrets: readonly JwtSecret[]) =>
  new AccessTokenSecrets({ jwtSecrets, clusterSecrets: null, dataDir: '/nowhere' });
const tokensOf = (secrets: AccessTokenSecrets, accessTokenTtlMs = 900_000) =>
  new AccessTokens(jwt, secrets, { accessTokenTtlMs });
const bearer = (token: string) => ({ headers: { authorization: `Bearer ${token}` } }) as Request;

function aVerifier(...secrets: readonly JwtSecret[]) {
  return verifierWith('standard', ...secrets);
}

function verifierWith(authRules: AuthRules, ...secrets: readonly JwtSecret[]) {
  const machine = aMachineWithUsers(tokensFeature, ssoFeature);
  const { consensus } = aConsensus(machine);
  const authentication = new AdminAuthentication(new JwtStrategy(secretsOf(...secrets)), consensus, { authRules });
  const barrier = jest.spyOn(consensus, 'barrier');
  return {
    machine,
    barrier,
    authenticate: async (token: string) =>
      authentication.requireCaller(await authentication.verify(bearer(token))).actorId,
    authentication,
  };
}

const base64url = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');

describe('an access token', () => {
  it('contains the subject, expiry, token ID and signing key ID', () => {
    const { accessToken, expiresIn } = tokensOf(secretsOf(currentSecret, oldSecret)).issue('adam');
    const { header, payload } = jwt.decode(accessToken, { complete: true }) as { header: object; payload: never };
    const { iat, exp, jti, ...claims } = payload as { iat: number; exp: number; jti: string };
    expect(header).toEqual({ alg: 'HS256', typ: 'JWT', kid: '2026' });
    expect(claims).toEqual({ sub: 'adam', iss: 'config-guardian', aud: 'config-guardian-api' });
    expect(exp - iat).toBe(900);
    expect(expiresIn).toBe(900);
    expect(jti).toHaveLength(36);
  });

  it('authenticates its user', async () => {
    const { authenticate } = aVerifier(currentSecret);
    await expect(authenticate(tokensOf(secretsOf(currentSecret)).issue('adam').accessToken)).resolves.toBe('adam');
  });

  it('stays valid after a rotation while its secret is still listed', async () => {
    const { accessToken } = tokensOf(secretsOf(oldSecret)).issue('adam');
    await expect(aVerifier(currentSecret, oldSecret).authenticate(accessToken)).resolves.toBe('adam');
    await expect(aVerifier(currentSecret).authenticate(accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it('is rejected with token-expired after it expires', async () => {
    const signing = { ...accessTokenOptions, secret: currentSecret.secret, keyid: currentSecret.kid, subject: 'adam' };
    const expired = jwt.sign({ exp: Math.floor(Date.now() / 1000) - 1 }, signing);
    await expect(aVerifier(currentSecret).authenticate(expired)).rejects.toMatchObject({ code: 'token-expired' });
  });

  it('is rejected as soon as its user is deleted', async () => {
    const { machine, authenticate } = aVerifier(currentSecret);
    const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam');
    machine.run(deleteUser, { userId: 'adam', ifMatch: null }, asRoot);
    await expect(authenticate(accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it('is cached after verification, but still rejected after expiry or user deletion', async () => {
    const { machine, authenticate } = aVerifier(currentSecret);
    const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam');
    await authenticate(accessToken);
    const verify = jest.spyOn(JwtStrategy.prototype, 'validate');
    await expect(authenticate(accessToken)).resolves.toBe('adam');
    expect(verify).not.toHaveBeenCalled();
    await expect(authenticate(`${accessToken}x`)).rejects.toMatchObject({ code: 'unauthenticated' });
    const now = jest.spyOn(Date, 'now').mockReturnValue(Date.now() + 900_000);
    await expect(authenticate(accessToken)).rejects.toMatchObject({ code: 'token-expired' });
    now.mockRestore();
    machine.run(deleteUser, { userId: 'adam', ifMatch: null }, asRoot);
    await expect(authenticate(accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
    verify.mockRestore();
  });

  const claims = { sub: 'adam', iss: accessTokenOptions.issuer, aud: accessTokenOptions.audience, exp: 4_000_000_000 };
  const signed = (payload: object, options: object = {}) =>
    jwt.sign(payload, { secret: currentSecret.secret, keyid: currentSecret.kid, ...options });
  const forgedTokens: readonly (readonly [string, string])[] = [
    ['a known kid but the wrong secret', signed(claims, { secret: 'x'.repeat(32) })],
    ['an unknown kid', signed(claims, { keyid: 'other' })],
    ['no kid', jwt.sign(claims, { secret: currentSecret.secret })],
    ['the kid __proto__', signed(claims, { keyid: '__proto__' })],
    ['another algorithm', signed(claims, { algorithm: 'HS512' })],
    ['no signature', `${base64url({ alg: 'none', typ: 'JWT', kid: currentSecret.kid })}.${base64url(claims)}.`],
    ['another issuer', signed({ ...claims, iss: 'other' })],
    ['another audience', signed({ ...claims, aud: 'other' })],
    ['no subject', signed({ ...claims, sub: undefined })],
    [
      'a numeric subject',
      `${base64url({ alg: 'HS256', kid: currentSecret.kid })}.${base64url({ ...claims, sub: 7 })}.x`,
    ],
    ['no token', 'no-token'],
    ['a null header', `${Buffer.from('null').toString('base64url')}.e30.x`],
  ];

  it.each(forgedTokens)('is rejected with %s', async (_label, token) => {
    await expect(aVerifier(currentSecret).authenticate(token)).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it.each(forgedTokens.slice(0, 2))('hints at mismatched JWT_SECRETS if it has %s', async (_label, token) => {
    await expect(aVerifier(currentSecret).authenticate(token)).rejects.toThrow(/the nodes have different JWT_SECRETS/);
  });

  it('is accepted only in the Authorization header', async () => {
    const { authentication } = aVerifier(currentSecret);
    const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam');
    const request = { headers: {}, query: { access_token: accessToken }, body: { access_token: accessToken } };
    await expect(authentication.verify(request as unknown as Request)).rejects.toMatchObject({
      code: 'unauthenticated',
    });
  });
});

describe('a browser access token', () => {
  it('is revoked as soon as its session ends, unlike an unbound token', async () => {
    const { machine, authenticate } = aVerifier(currentSecret);
    const session = { familyId: 'family', ttlMs: 900_000 };
    const tokens = tokensOf(secretsOf(currentSecret));
    const [browserToken, cliToken] = [
      tokens.issue('adam', { ...session, isBound: true }),
      tokens.issue('adam', session),
    ];
    const sessionPayload = { ...session, userId: 'adam', tokenHash: 'x', checkedPasswordHash: 'adam-hash' };
    machine.run(beginSession, sessionPayload);
    await expect(authenticate(browserToken.accessToken)).resolves.toBe('adam');
    machine.run(endSession, { familyId: 'family' });
    await expect(authenticate(browserToken.accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
    await expect(authenticate(cliToken.accessToken)).resolves.toBe('adam');
  });
});

it("revokes an SSO user's access token when the session ends, even outside the browser", async () => {
  const { machine, authenticate } = verifierWith('standard', currentSecret);
  const session = { familyId: 'family', userId: 'adam', tokenHash: 'x', ttlMs: 900_000 };
  const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam', session);
  const account = { issuer: 'https://login.example.com', subject: 'adam', userId: 'adam' };
  machine.run(linkAccount, { ...account, checkedPasswordHash: 'adam-hash', nextPasswordHash: 'random-hash' });
  machine.run(beginSession, { ...session, checkedPasswordHash: 'random-hash' });
  await expect(authenticate(accessToken)).resolves.toBe('adam');
  machine.run(endSession, { familyId: 'family' });
  await expect(authenticate(accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
});

describe('an access token with AUTH_RULES=strict', () => {
  const session = { familyId: 'family', ttlMs: 900_000 };
  const sessionPayload = {
    familyId: 'family',
    userId: 'adam',
    tokenHash: 'x',
    checkedPasswordHash: 'adam-hash',
    ttlMs: 1000,
  };
  const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam', session);
  const unauthenticated = { code: 'unauthenticated' };

  it('is revoked as soon as its session ends', async () => {
    const { machine, authenticate } = verifierWith('strict', currentSecret);
    await expect(authenticate(accessToken)).rejects.toMatchObject(unauthenticated);
    machine.run(beginSession, sessionPayload);
    await expect(authenticate(accessToken)).resolves.toBe('adam');
    machine.run(endSession, { familyId: 'family' });
    await expect(authenticate(accessToken)).rejects.toMatchObject(unauthenticated);
  });

  it('is revoked by a password change', async () => {
    const { machine, authenticate } = verifierWith('strict', currentSecret);
    machine.run(beginSession, sessionPayload);
    machine.run(updateUser, { userId: 'adam', passwordHash: 'another', ifMatch: null }, asRoot);
    await expect(authenticate(accessToken)).rejects.toMatchObject(unauthenticated);
  });

  it('is rejected if it has no session', async () => {
    const { authenticate } = verifierWith('strict', currentSecret);
    const { accessToken: sessionlessToken } = tokensOf(secretsOf(currentSecret)).issue('adam');
    await expect(authenticate(sessionlessToken)).rejects.toMatchObject(unauthenticated);
  });

  it('waits for the read barrier before an unknown session is rejected', async () => {
    const { machine, authentication, barrier } = verifierWith('strict', currentSecret);
    barrier.mockImplementation(() => {
      machine.run(beginSession, sessionPayload);
      return Promise.resolve(machine.index);
    });
    const request = { ...bearer(accessToken), context: aContext() } as unknown as ContextRequest;
    await expect(authentication.admit(request)).resolves.toBeUndefined();
    expect(barrier).toHaveBeenCalledTimes(1);
  });

  it('expires no later than its session', () => {
    expect(tokensOf(secretsOf(currentSecret)).issue('adam', { ...session, ttlMs: 7_500 }).expiresIn).toBe(7);
  });
});

describe('the access token secret', () => {
  it('is generated once if none is configured, and is readable only by its owner', () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'jwt-secret-'));
    try {
      const first = new AccessTokenSecrets({ jwtSecrets: null, clusterSecrets: null, dataDir });
      const second = new AccessTokenSecrets({ jwtSecrets: null, clusterSecrets: null, dataDir });
      expect(first.signing.secret.length).toBeGreaterThanOrEqual(43);
      expect(second.signing).toEqual(first.signing);
      expect(statSync(join(dataDir, 'jwt-secret')).mode & 0o777).toBe(0o600);
    } finally {
      rmSync(dataDir, { recursive: true });
    }
  });
});
