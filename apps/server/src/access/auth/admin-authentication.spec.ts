import { JwtService } from '@nestjs/jwt';
import type { Request } from 'express';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aConsensus } from '../../../../../test/support/storage/consensus';
import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import type { JwtSecret } from '../../common/settings/settings';
import { tokensFeature } from '../tokens/tokens.feature';
import { updateUser } from '../users/commands/update-user.command';
import { deleteUser } from '../users/commands/delete-user.command';
import { resetPassword } from '../users/commands/reset-password.command';
import { AdminAuthentication } from './admin-authentication';
import { AccessTokens, accessTokenOptions } from './access-tokens';
import { AccessTokenSecrets } from './access-token-secrets';
import { beginSession } from './commands/begin-session.command';
import { endSession } from './commands/end-session.command';
import { renewSession } from './commands/renew-session.command';
import { JwtStrategy } from './jwt.strategy';

const jwt = new JwtService({});
const oldSecret: JwtSecret = { kid: '2025', secret: 'o'.repeat(32) };
const currentSecret: JwtSecret = { kid: '2026', secret: 'n'.repeat(32) };

const secretsOf = (...jwtSecrets: readonly JwtSecret[]) =>
  new AccessTokenSecrets({ jwtSecrets, clusterSecrets: null, dataDir: '/nowhere' });
const tokensOf = (secrets: AccessTokenSecrets, accessTokenTtlMs = 900_000) =>
  new AccessTokens(jwt, secrets, { accessTokenTtlMs });
const bearer = (token: string) => ({ headers: { authorization: `Bearer ${token}` } }) as Request;

const session = { familyId: 'family', ttlMs: 900_000 };
const sessionPayload = { ...session, userId: 'adam', tokenHash: 'x', checkedPasswordHash: 'adam-hash' };

/** A node on which adam has the session `family`. */
function aVerifier(...secrets: readonly JwtSecret[]) {
  const machine = aMachineWithUsers(tokensFeature);
  machine.run(beginSession, sessionPayload);
  const { consensus } = aConsensus(machine);
  const authentication = new AdminAuthentication(new JwtStrategy(secretsOf(...secrets)), consensus);
  return {
    machine,
    authenticate: async (token: string) =>
      authentication.requireCaller(await authentication.verify(bearer(token))).actorId,
    authentication,
  };
}

const base64url = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');

describe('an access token', () => {
  it('contains the subject, session, expiry, token ID and signing key ID', () => {
    const { accessToken, expiresIn } = tokensOf(secretsOf(currentSecret, oldSecret)).issue('adam', session);
    const { header, payload } = jwt.decode(accessToken, { complete: true }) as { header: object; payload: never };
    const { iat, exp, jti, ...claims } = payload as { iat: number; exp: number; jti: string };
    expect(header).toEqual({ alg: 'HS256', typ: 'JWT', kid: '2026' });
    expect(claims).toEqual({
      sub: 'adam',
      sid: 'family',
      bound: true,
      iss: 'config-guardian',
      aud: 'config-guardian-api',
    });
    expect(exp - iat).toBe(900);
    expect(expiresIn).toBe(900);
    expect(jti).toHaveLength(36);
  });

  it('authenticates its user', async () => {
    const { authenticate } = aVerifier(currentSecret);
    await expect(authenticate(tokensOf(secretsOf(currentSecret)).issue('adam', session).accessToken)).resolves.toBe(
      'adam',
    );
  });

  it('stays valid after a rotation while its secret is still listed', async () => {
    const { accessToken } = tokensOf(secretsOf(oldSecret)).issue('adam', session);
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
    const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam', session);
    machine.run(deleteUser, { userId: 'adam', ifMatch: null }, asRoot);
    await expect(authenticate(accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it('is cached after verification, but still rejected after expiry or user deletion', async () => {
    const { machine, authenticate } = aVerifier(currentSecret);
    const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam', session);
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

  const claims = {
    sub: 'adam',
    sid: 'family',
    iss: accessTokenOptions.issuer,
    aud: accessTokenOptions.audience,
    exp: 4_000_000_000,
  };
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
    ['no session', signed({ ...claims, sid: undefined })],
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
    const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam', session);
    const request = { headers: {}, query: { access_token: accessToken }, body: { access_token: accessToken } };
    await expect(authentication.verify(request as unknown as Request)).rejects.toMatchObject({
      code: 'unauthenticated',
    });
  });
});

describe("an access token's session", () => {
  const { accessToken } = tokensOf(secretsOf(currentSecret)).issue('adam', session);
  const endings: Readonly<Record<string, (machine: MachineWithLog) => unknown>> = {
    'a logout': (machine) => machine.run(endSession, { familyId: 'family' }),
    'a reused refresh token': (machine) =>
      machine.run(renewSession, { ...session, presentedHash: 'used', nextHash: 'next' }),
    'a new password': (machine) =>
      machine.run(updateUser, { userId: 'adam', passwordHash: 'new', ifMatch: null }, asRoot),
    'reset-password': (machine) =>
      machine.run(resetPassword, { userId: 'adam', passwordHash: 'new', nodeId: 'node-1' }),
  };

  it.each(Object.entries(endings))('takes the token with it when %s ends it', async (_label, end) => {
    const { machine, authenticate } = aVerifier(currentSecret);
    await expect(authenticate(accessToken)).resolves.toBe('adam');
    end(machine);
    await expect(authenticate(accessToken)).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it('also limits a token without the claim bound, as a node of 0.9.0 issues it to cg', async () => {
    const { machine, authenticate } = aVerifier(currentSecret);
    const signing = { ...accessTokenOptions, secret: currentSecret.secret, keyid: currentSecret.kid, subject: 'adam' };
    const released = jwt.sign({ sid: 'family' }, { ...signing, expiresIn: 900 });
    await expect(authenticate(released)).resolves.toBe('adam');
    machine.run(endSession, { familyId: 'family' });
    await expect(authenticate(released)).rejects.toMatchObject({ code: 'unauthenticated' });
  });

  it("limits the token's lifetime", () => {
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
