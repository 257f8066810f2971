import { FailureLimits } from '../limits/failure-limit';
import { RequestLimits } from '../limits/request-limits';
import { hash } from '@node-rs/bcrypt';
import { JwtService } from '@nestjs/jwt';
import { createHash } from 'node:crypto';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import { createUser } from '../users/commands/create-user.command';
import { updateUser } from '../users/commands/update-user.command';
import { refreshFamilies } from '../users/refresh-families.table';
import type { AuthRules } from '../../common/settings/login-settings';
import { AccessTokens } from './access-tokens';
import { AccessTokenSecrets } from './access-token-secrets';
import { AuthService } from './auth.service';
import { CredentialCheck } from '../users/credential-check';
import { PasswordHasher } from '../users/password-hasher';
import type { SecurityNotice, SecurityNotices } from '../users/security-notices';

const refreshTokenTtlMs = 60 * 60_000;
const email = 'Adam@Example.com ';
const password = 'correct horse';
/** Uses bcrypt's lowest cost, to keep tests with many failed logins fast. */
const cheapHash = hash(createHash('sha256').update(password).digest('base64'), 4);

interface ServiceOptions {
  readonly authRules?: AuthRules;
  readonly members?: number;
  readonly rateLimitAdmin?: number;
}

async function aService({ authRules = 'standard', members = 1, rateLimitAdmin }: ServiceOptions = {}) {
  const machine = aMachineWithUsers();
  machine.run(updateUser, { userId: 'adam', passwordHash: await cheapHash, ifMatch: null }, asRoot);
  const { consensus } = aConsensus(
    machine,
    Array.from({ length: members }, () => ({}) as never),
  );
  const secrets = new AccessTokenSecrets({
    jwtSecrets: [{ kid: 'k', secret: 's'.repeat(32) }],
    clusterSecrets: null,
    dataDir: '/nowhere',
  });
  const accessTokens = new AccessTokens(new JwtService({}), secrets, { accessTokenTtlMs: 60_000 });
  const sentNotices: SecurityNotice[] = [];
  const notices = { send: (notice: SecurityNotice) => void sentNotices.push(notice) } as SecurityNotices;
  const service = new AuthService(
    consensus,
    new CredentialCheck(consensus, new FailureLimits(), new PasswordHasher({ passwordPeppers: null })),
    accessTokens,
    notices,
    new RequestLimits(),
    { refreshTokenTtlMs, authRules, rateLimitAdmin: rateLimitAdmin ?? null, passwordLogin: 'everybody', oidcName: '' },
  );
  return { machine, service, sentNotices };
}

describe('login', () => {
  it('returns a token pair and the user, without the password hash', async () => {
    const { service } = await aService();
    const response = await service.login({ email, password }, aContext());
    expect(response).toMatchObject({
      tokenType: 'Bearer',
      expiresIn: 60,
      user: { id: 'adam', email: 'adam@example.com' },
    });
    expect(Object.keys(response.user)).not.toContain('passwordHash');
  });

  it('sets the actor for the access log on login and on refresh', async () => {
    const { service } = await aService();
    const [login, refresh] = [aContext(), aContext()];
    const { refreshToken } = await service.login({ email, password }, login);
    await service.refresh(refreshToken, refresh);
    expect([login.actorId, refresh.actorId]).toEqual(['adam', 'adam']);
  });

  it('returns the same error for a wrong password and an unknown email address, and writes no log entry', async () => {
    const { machine, service } = await aService();
    const { index } = machine;
    const rejection = { code: 'invalid-credentials', detail: {} };
    await expect(service.login({ email, password: 'wrong' }, aContext())).rejects.toMatchObject(rejection);
    await expect(service.login({ email: 'nobody@example.com', password }, aContext())).rejects.toMatchObject(rejection);
    expect(machine.index).toBe(index);
  });

  it('shares a per-user rate limit with refreshes, and a limited refresh token stays valid', async () => {
    const { machine, service } = await aService({ rateLimitAdmin: 3 });
    const { refreshToken: first } = await service.login({ email, password }, aContext());
    const { refreshToken } = await service.refresh(first, aContext());
    await service.login({ email, password }, aContext());
    const { index } = machine;
    await expect(service.refresh(refreshToken, aContext())).rejects.toMatchObject({ code: 'rate-limited' });
    await expect(service.login({ email, password }, aContext())).rejects.toMatchObject({ code: 'rate-limited' });
    expect(machine.index).toBe(index);
    jest.spyOn(performance, 'now').mockReturnValue(performance.now() + 61_000);
    await service.refresh(refreshToken, aContext());
    jest.restoreAllMocks();
  });

  const failLogin = (service: AuthService, address: string) =>
    service.login({ email, password: 'wrong' }, aContext({ address })).catch((error) => error.code);

  it('locks an account for an IP address after ten failures, even with the right password', async () => {
    const { service } = await aService();
    const codes = await Promise.all(Array.from({ length: 12 }, () => failLogin(service, '198.51.100.1')));
    expect(codes.filter((code) => code === 'invalid-credentials')).toHaveLength(10);
    expect(codes.filter((code) => code === 'rate-limited')).toHaveLength(2);
    const blocked = service.login({ email, password }, aContext({ address: '198.51.100.1' }));
    await expect(blocked).rejects.toMatchObject({
      code: 'rate-limited',
      detail: { detail: expect.stringMatching(/Try again in \d+ minutes\.$/), retryAfterSeconds: expect.any(Number) },
    });
  });

  it('lets the owner log in from another address while one address is locked out', async () => {
    const { service } = await aService();
    for (let n = 0; n < 50; n += 1) await failLogin(service, '198.51.100.1');
    const ownerContext = aContext({ address: '192.0.2.1' });
    await expect(service.login({ email, password }, ownerContext)).resolves.toMatchObject({ user: { id: 'adam' } });
  });

  it('locks an account for all addresses after fifty failures in an hour, despite successful logins in between', async () => {
    const { service } = await aService();
    const codes: string[] = [];
    for (let n = 0; n < 52; n += 1) {
      if (n % 20 === 10 && n < 50) await service.login({ email, password }, aContext({ address: '192.0.2.1' }));
      codes.push(await failLogin(service, `198.51.100.${n}`));
    }
    expect(codes.filter((code) => code === 'invalid-credentials')).toHaveLength(50);
    expect(codes.slice(50)).toEqual(['rate-limited', 'rate-limited']);
    const blocked = service.login({ email, password }, aContext({ address: '192.0.2.1' }));
    await expect(blocked).rejects.toMatchObject({ code: 'rate-limited' });
  });

  it('divides the limit of fifty among the nodes, which share no counters without Redis', async () => {
    const { service } = await aService({ members: 5 });
    const codes: string[] = [];
    for (let n = 0; n < 11; n += 1) codes.push(await failLogin(service, `198.51.100.${n}`));
    expect(codes).toEqual([...Array<string>(10).fill('invalid-credentials'), 'rate-limited']);
  });

  it('resets the failure count after a successful login', async () => {
    const { service } = await aService();
    const failOnce = () => service.login({ email, password: 'wrong' }, aContext()).catch((error) => error.code);
    for (let n = 0; n < 9; n += 1) await failOnce();
    await service.login({ email, password }, aContext());
    for (let n = 0; n < 9; n += 1) await expect(failOnce()).resolves.toBe('invalid-credentials');
    await expect(service.login({ email, password }, aContext())).resolves.toMatchObject({ user: { id: 'adam' } });
  });

  it('accepts many concurrent valid logins', async () => {
    const { machine, service } = await aService();
    await Promise.all(Array.from({ length: 40 }, () => service.login({ email, password }, aContext())));
    expect(machine.state.of(refreshFamilies).size).toBe(40);
  });

  it('does not count successful logins against an address', async () => {
    const { service } = await aService();
    for (let n = 0; n < 101; n += 1) await service.login({ email, password }, aContext());
    const rejection = { code: 'invalid-credentials' };
    await expect(service.login({ email, password: 'wrong' }, aContext())).rejects.toMatchObject(rejection);
  });

  it('locks out a network after a hundred failures, without affecting other networks', async () => {
    const { machine, service } = await aService();
    const passwordHash = await cheapHash;
    for (let n = 0; n < 12; n += 1) {
      const user = { userId: `user-${n}`, email: `user-${n}@example.com`, name: null, passwordHash, isAdmin: false };
      machine.run(createUser, user, asRoot);
    }
    const codes: string[] = [];
    for (let n = 0; n < 102; n += 1) {
      const context = aContext({ address: `2001:db8::${n.toString(16)}` });
      // Cycle through the accounts, so that no per-account limit is reached.
      const guess = { email: `user-${n % 12}@example.com`, password: 'wrong' };
      codes.push(await service.login(guess, context).catch((error) => error.code));
    }
    expect(codes.slice(0, 100)).toEqual(new Array(100).fill('invalid-credentials'));
    expect(codes.slice(100)).toEqual(['rate-limited', 'rate-limited']);
    await expect(service.login({ email, password }, aContext({ address: '2001:db8::1' }))).rejects.toMatchObject({
      code: 'rate-limited',
    });
    await expect(service.login({ email, password }, aContext({ address: '2001:db8:0:1::1' }))).resolves.toBeDefined();
  });
});

describe('session lifetime', () => {
  const hourMs = 3_600_000;
  afterEach(() => jest.useRealTimers());

  it('is 30 minutes idle and twelve hours in total with AUTH_RULES=strict', async () => {
    const { machine, service } = await aService({ authRules: 'strict' });
    const login = await service.login({ email, password }, aContext());
    const [family] = machine.state.of(refreshFamilies).all();
    expect(Date.parse(family?.expiresAt ?? '') - Date.parse(family?.createdAt ?? '')).toBe(hourMs / 2);
    const startedAt = Date.parse(family?.createdAt ?? '');
    jest.useFakeTimers({ now: startedAt, doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });
    let { refreshToken } = login;
    for (let times = 1; times <= 24; times += 1) {
      jest.setSystemTime(startedAt + times * 29 * 60_000);
      ({ refreshToken } = await service.refresh(refreshToken, aContext()));
    }
    jest.setSystemTime(startedAt + 12 * hourMs - 20_000);
    const last = await service.refresh(refreshToken, aContext());
    expect(last.expiresIn).toBe(20);
    jest.setSystemTime(startedAt + 12 * hourMs);
    await expect(service.refresh(last.refreshToken, aContext())).rejects.toMatchObject({ code: 'token-expired' });
  });

  it('is due for renewal in a browser once the lifetime of an access token has passed', async () => {
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });
    const { service } = await aService();
    const { refreshToken, expiresIn } = await service.login({ email, password }, aContext());
    expect(await service.resume(refreshToken, aContext())).toMatchObject({ isRenewalDue: false });
    jest.setSystemTime(Date.now() + expiresIn * 1000);
    expect(await service.resume(refreshToken, aContext())).toMatchObject({ isRenewalDue: true });
  });

  it('is the refresh token lifetime with AUTH_RULES=standard', async () => {
    const { machine, service } = await aService();
    await service.login({ email, password }, aContext());
    const [family] = machine.state.of(refreshFamilies).all();
    expect(Date.parse(family?.expiresAt ?? '') - Date.parse(family?.createdAt ?? '')).toBe(refreshTokenTtlMs);
  });
});

describe('refresh', () => {
  it('rotates the token pair, and ends the session and notifies the user if a token is reused', async () => {
    const { service, sentNotices } = await aService();
    const first = await service.login({ email, password }, aContext());
    const second = await service.refresh(first.refreshToken, aContext());
    const third = await service.refresh(second.refreshToken, aContext());
    expect(new Set([first, second, third].map(({ refreshToken }) => refreshToken)).size).toBe(3);
    await expect(service.refresh(first.refreshToken, aContext())).rejects.toMatchObject({ code: 'token-reused' });
    await expect(service.refresh(third.refreshToken, aContext())).rejects.toMatchObject({ code: 'unauthenticated' });
    const notice = { kind: 'refresh-token-reused', userId: 'adam', email: 'adam@example.com', actorId: null };
    expect(sentNotices).toEqual([{ ...notice, requestId: expect.any(String) }]);
  });

  it('accepts one of two concurrent refreshes and treats the other as token reuse', async () => {
    const { machine, service } = await aService();
    const { refreshToken } = await service.login({ email, password }, aContext());
    const outcomes = await Promise.all(
      [1, 2].map(() =>
        service.refresh(refreshToken, aContext()).then(
          () => 'ok',
          (error) => error.code,
        ),
      ),
    );
    expect(outcomes.sort()).toEqual(['ok', 'token-reused']);
    expect(machine.state.of(refreshFamilies).size).toBe(0);
  });

  it('rejects an unknown token without writing a log entry', async () => {
    const { machine, service } = await aService();
    const { index } = machine;
    for (const token of ['', 'nonsense', `${'a'.repeat(22)}.${'b'.repeat(43)}`])
      await expect(service.refresh(token, aContext())).rejects.toMatchObject({ code: 'unauthenticated' });
    expect(machine.index).toBe(index);
  });
});

describe('logout', () => {
  it('ends the session with any of its refresh tokens, and ignores unknown tokens', async () => {
    const { machine, service } = await aService();
    const first = await service.login({ email, password }, aContext());
    const second = await service.refresh(first.refreshToken, aContext());
    await service.logout(first.refreshToken, aContext());
    await expect(service.refresh(second.refreshToken, aContext())).rejects.toMatchObject({ code: 'unauthenticated' });
    const { index } = machine;
    await service.logout(second.refreshToken, aContext());
    await service.logout('nonsense', aContext());
    expect(machine.index).toBe(index);
  });
});
