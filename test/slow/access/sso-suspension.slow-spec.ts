import { ModuleRef } from '@nestjs/core';
import { PinoLogger } from 'nestjs-pino';
import { createHash, randomBytes } from 'node:crypto';
import { AccountCheck } from '../../../apps/server/src/access/sso/account-check';
import { AccountCheckScheduler } from '../../../apps/server/src/access/sso/account-check-scheduler';
import { SsoModule } from '../../../apps/server/src/access/sso/sso.module';
import { SsoService } from '../../../apps/server/src/access/sso/sso.service';
import { refuseAccount } from '../../../apps/server/src/access/sso/commands/refuse-account.command';
import { signIn } from '../../../apps/server/src/access/sso/commands/sign-in.command';
import { providerSessions } from '../../../apps/server/src/access/sso/provider-sessions.table';
import { Rejected } from '../../../apps/server/src/common/problems/rejected';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { eventually } from '../../support/common/eventually';
import { Mailer } from '../../support/access/mailer';
import { MockProvider } from '../../support/access/mock-provider';
import { expectProblem } from '../../support/http/problem';
import { type OAuthError, type ProviderProfile, providerProfiles } from '../../support/access/provider-profiles';
import { fullAccess, minuteMs, noAccess, type SsoUser, SsoWorld } from '../../support/access/sso-world';

let sso: SsoWorld<MockProvider>;
let consensus: ConsensusService;
const mailer = new Mailer();
const unavailable: OAuthError = { status: 503, error: 'temporarily_unavailable' };

function useProvider(profile: ProviderProfile): void {
  beforeAll(async () => {
    const settings = { SECURITY_NOTICES_URL: noticesUrl };
    sso = await SsoWorld.start(() => MockProvider.start(profile), settings);
    consensus = sso.world.app.get(ConsensusService);
  });
  afterEach(() => {
    sso.provider.fault = () => undefined;
    sso.provider.outage = undefined;
    jest.restoreAllMocks();
  });
  afterAll(() => sso?.close());
}

let noticesUrl: string;
beforeAll(async () => (noticesUrl = await mailer.url()));
afterAll(() => mailer.close());

function failFor(users: readonly SsoUser[], endpoint: 'token' | 'userinfo', error: OAuthError): void {
  sso.provider.fault = (called, subject) =>
    called === endpoint && users.some(({ login }) => login === subject) ? error : undefined;
}

describe('with rotating refresh tokens, and groups in userinfo', () => {
  useProvider({ ...providerProfiles.gitlab, scopes: providerProfiles.okta.scopes });

  it('suspends the API tokens of a user whose refresh token expired, until the next sign-in', async () => {
    const user = await sso.aUser({ groups: ['operators'] });
    sso.provider.expireRefreshTokens(user.login);
    await sso.advanceClock(20);
    const rejection = expectProblem(await sso.world.as(user.apiToken, 'get', '/v1/projects'), 401, 'unauthenticated');
    expect(rejection.detail).toContain('sign in with SSO again');
    const response = await sso.world.asAdmin('get', `/v1/users/${user.id}`).expect(200);
    expect(response.body.suspendedAt).toEqual(expect.any(String));
    expect(await mailer.waitForNotices(user.id, 1)).toMatchObject([{ kind: 'account-suspended', email: user.email }]);

    await sso.advanceClock(30 * 24 * 60, 10 * 24 * 60);
    await sso.sso.newSession(user.login);
    expect(await sso.accessOf(user)).toEqual({ ...noAccess, apiToken: 200 });
    expect(await sso.isAdmin(user)).toBe(true);
  });

  it('keeps the rotated refresh token and the groups each time userinfo is briefly unavailable', async () => {
    const user = await sso.aUser({ groups: ['operators'] });
    for (let faults = 0; faults < 2; faults++) {
      failFor([user], 'userinfo', unavailable);
      await sso.advanceClock(12);
      expect([await sso.accessOf(user), await sso.isAdmin(user)]).toEqual([fullAccess, true]);
      sso.provider.fault = () => undefined;
      await sso.advanceClock(1);
    }
  });

  it('removes the groups when userinfo stays unavailable, and restores them at the next successful check', async () => {
    const [removed, stayer] = [await sso.aUser({ groups: ['operators'] }), await sso.aUser({ groups: ['operators'] })];
    sso.provider.accounts.set(removed.login, { email: removed.email });
    failFor([removed, stayer], 'userinfo', unavailable);
    await sso.advanceClock(17);
    for (const user of [removed, stayer])
      expect([await sso.accessOf(user), await sso.isAdmin(user)]).toEqual([fullAccess, false]);
    sso.provider.fault = () => undefined;
    await sso.advanceClock(2);
    expect([await sso.isAdmin(removed), await sso.isAdmin(stayer)]).toEqual([false, true]);
  });

  it('keeps the rotated refresh token when the cluster cannot store it at the first attempt', async () => {
    const user = await sso.aUser();
    const execute = consensus.executeAsSystem.bind(consensus);
    let hasFailed = false;
    jest.spyOn(consensus, 'executeAsSystem').mockImplementation((command, payload) => {
      if (hasFailed || !('userId' in payload) || payload.userId !== user.id) return execute(command, payload);
      hasFailed = true;
      return Promise.reject(new Rejected('no-leader'));
    });
    await sso.advanceClock(40);
    expect([hasFailed, await sso.accessOf(user)]).toEqual([true, fullAccess]);
  });

  it('suspends a user whom only userinfo rejects', async () => {
    const user = await sso.aUser();
    failFor([user], 'userinfo', { status: 401, error: 'invalid_token' });
    await sso.advanceClock(20);
    expect(await sso.accessOf(user)).toEqual(noAccess);
  });

  it.each([
    { status: 500, error: 'unknown_error' },
    { status: 429, error: 'too_many_requests' },
  ])('suspends no users during an outage with status $status', async (error) => {
    const user = await sso.aUser();
    sso.provider.fault = () => error;
    await sso.advanceClock(120, 10);
    sso.provider.fault = () => undefined;
    await sso.advanceClock(2);
    expect(await sso.accessOf(user)).toEqual(fullAccess);
  });

  it('tolerates errors for a few minutes, and resumes API tokens once a longer fault is over', async () => {
    const [brief, long] = [await sso.aUser(), await sso.aUser()];
    const error = { status: 401, error: 'invalid_client' };
    failFor([brief, long], 'token', error);
    await sso.advanceClock(13);
    failFor([long], 'token', error);
    await sso.advanceClock(7);
    expect([await sso.accessOf(brief), await sso.accessOf(long)]).toEqual([fullAccess, noAccess]);
    sso.provider.fault = () => undefined;
    await sso.advanceClock(11);
    expect(await sso.accessOf(long)).toEqual({ ...noAccess, apiToken: 200 });
  });

  it('discards a refresh token that has failed for a week', async () => {
    const user = await sso.aUser();
    const storedToken = (): string | undefined => consensus.state.of(providerSessions).get(user.id)?.token;
    failFor([user], 'token', providerProfiles.dex.expiredTokenError);
    await sso.advanceClock(20);
    expect(storedToken()).not.toBe('');
    await sso.advanceClock(8 * 24 * 60, 4 * 24 * 60);
    expect([storedToken(), await sso.accessOf(user)]).toEqual(['', noAccess]);
  });

  it('suspends a user whose refresh token cannot be decrypted, until the key is back', async () => {
    const user = await sso.aUser();
    const warn = jest.spyOn(PinoLogger.prototype, 'warn');
    const decryptSpy = jest.spyOn(SsoService.prototype, 'decryptToken').mockReturnValue(undefined);
    await sso.advanceClock(20);
    expect(await sso.accessOf(user)).toEqual(noAccess);
    expect(JSON.stringify(warn.mock.calls)).toContain('SECRETS_KEYS');
    decryptSpy.mockRestore();
    await sso.advanceClock(11);
    expect((await sso.accessOf(user)).apiToken).toBe(200);
  });

  it('does not suspend a user whose refresh token cannot be decrypted during an outage', async () => {
    const user = await sso.aUser();
    jest.spyOn(SsoService.prototype, 'decryptToken').mockReturnValue(undefined);
    sso.provider.outage = unavailable;
    await sso.advanceClock(30, 5);
    expect(await sso.accessOf(user)).toEqual(fullAccess);
  });

  it("does not publish a removed user's scheduled change, and no longer counts their approval", async () => {
    const { world } = sso;
    const [leaver, stayer] = [await sso.aUser({ groups: ['operators'] }), await sso.aUser({ groups: ['operators'] })];
    const project = await world.aProject();
    const schema = await world.aSchema();
    const schedule = async (author: SsoUser, minutes: number): Promise<{ id: string; hash: string }> => {
      const { key } = await world.aConfig(project, schema);
      const items = [{ projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 }];
      const request = { title: 'Later', items, publishAt: new Date(consensus.now + minutes * minuteMs).toISOString() };
      return (await world.as(author.console, 'post', '/v1/requests').send(request).expect(201)).body;
    };
    const read = async ({ id }: { id: string }) => (await world.asAdmin('get', `/v1/requests/${id}`).expect(200)).body;
    const [leaverRequest, stayerRequest] = [await schedule(leaver, 21), await schedule(stayer, 21)];
    const approved = await schedule(stayer, 600);
    const approval = { hash: approved.hash };
    await world.as(leaver.console, 'post', `/v1/requests/${approved.id}/approve`).send(approval).expect(200);
    const { approvals: before } = await read(approved);

    sso.provider.accounts.delete(leaver.login);
    await sso.advanceClock(22);
    const isSettled = async (request: { id: string }): Promise<boolean> =>
      ['published', 'failed'].includes((await read(request)).state);
    await eventually(async () => (await isSettled(leaverRequest)) && isSettled(stayerRequest));
    expect(await read(leaverRequest)).toMatchObject({ state: 'failed', problem: expect.stringContaining('suspended') });
    expect(await read(stayerRequest)).toMatchObject({ state: 'published' });
    expect([before.length, (await read(approved)).approvals.length]).toEqual([1, 0]);
  });

  it('does not let cg redeem a login that was granted just before the suspension', async () => {
    const user = await sso.aUser();
    sso.provider.accounts.delete(user.login);
    await sso.advanceClock(9);
    const secret = randomBytes(32).toString('base64url');
    const code = createHash('sha256').update(secret).digest('hex').slice(0, 15);
    await sso.world.as(user.console, 'post', '/v1/auth/grants').send({ code, machine: 'laptop' }).expect(200);
    await sso.advanceClock(2);
    expectProblem(await sso.world.http('post', '/v1/auth/exchange').send({ secret }), 403, 'login-not-granted');
  });

  describe('state from 0.3.0, or from a backup', () => {
    it('suspends the API tokens of a user whom 0.3.0 had rejected, and never deletes them', async () => {
      const user = await sso.aUser();
      const askedAt = consensus.state.of(providerSessions).get(user.id)?.askedAt ?? '';
      await consensus.executeAsSystem(refuseAccount, { userId: user.id, askedAt, withTokens: false });
      await sso.advanceClock(20);
      expect(await sso.accessOf(user)).toEqual(noAccess);
      await sso.advanceClock(8 * 24 * 60, 4 * 24 * 60);
      await sso.sso.newSession(user.login);
      expect((await sso.accessOf(user)).apiToken).toBe(200);
    });

    async function aUserWithoutRefreshToken(): Promise<SsoUser> {
      const execute = consensus.execute.bind(consensus);
      const executeSpy = jest
        .spyOn(consensus, 'execute')
        .mockImplementation((command, payload, context) =>
          execute(command, command.type === signIn.type ? { ...payload, token: null } : payload, context),
        );
      const user = await sso.aUser();
      executeSpy.mockRestore();
      return user;
    }

    it('suspends an account without a stored refresh token only after an outage is over', async () => {
      const user = await aUserWithoutRefreshToken();
      await sso.advanceClock(2);
      sso.provider.outage = unavailable;
      await sso.advanceClock(60, 10);
      expect(await sso.accessOf(user)).toEqual(fullAccess);
      sso.provider.outage = undefined;
      await sso.advanceClock(2);
      expect(await sso.accessOf(user)).toEqual(noAccess);
    });
  });

  it('checks the other accounts on time while more keep failing than are checked at once', async () => {
    const failing = new Set<string>();
    for (let count = 0; count < 10; count++) {
      const { login } = sso.sso.anAccount();
      failing.add(login);
      await sso.sso.newSession(login);
    }
    const leaver = await sso.aUser();
    sso.provider.fault = (_endpoint, subject) => (failing.has(subject) ? unavailable : undefined);
    sso.provider.accounts.delete(leaver.login);
    await sso.advanceClock(20, 2);
    expect((await sso.accessOf(leaver)).console).toBe(401);
  });
});

describe('with worst-case timing', () => {
  useProvider({ ...providerProfiles.gitlab, scopes: providerProfiles.okta.scopes });

  it('suspends an account within 20 minutes if it is the only one that keeps getting 503', async () => {
    // The other account has just been confirmed when the failures begin.
    const healthy = await sso.aUser();
    await sso.advanceClock(1);
    const failing = await sso.aUser();
    failFor([failing], 'token', unavailable);
    await sso.advanceClock(20);
    expect([await sso.accessOf(failing), await sso.accessOf(healthy)]).toEqual([noAccess, fullAccess]);
  });

  it('removes unreadable groups within 20 minutes although the leader changes', async () => {
    const user = await sso.aUser({ groups: ['operators'] });
    failFor([user], 'userinfo', unavailable);
    await sso.advanceClock(14);
    expect(await sso.isAdmin(user)).toBe(true);
    // A new leader has the replicated state, and nothing that the old one kept in memory.
    const { app } = sso.world;
    const module = app.select(SsoModule).get(ModuleRef, { strict: true });
    const [check, renewals] = [await module.create(AccountCheck), await module.create(AccountCheckScheduler)];
    jest.spyOn(app.get(AccountCheck), 'run').mockImplementation(check.run.bind(check));
    jest
      .spyOn(app.get(AccountCheckScheduler), 'checkDueAccounts')
      .mockImplementation(() => renewals.checkDueAccounts());
    await sso.advanceClock(6);
    expect([await sso.accessOf(user), await sso.isAdmin(user)]).toEqual([fullAccess, false]);
  });
});
