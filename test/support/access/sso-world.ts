import { createHash, randomBytes } from 'node:crypto';
import { AccountCheckScheduler } from '../../../apps/server/src/access/sso/account-check-scheduler';
import { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { type ConsoleSession, SsoSetup, type TestProvider } from './sso-setup';
import type { ProviderAccount } from './identity-provider';
import { aWorld, unique, type World } from '../node/world';

export const minuteMs = 60_000;

interface Credential {
  readonly accessToken: string;
}

/** A signed-in SSO user with every kind of credential. */
export interface SsoUser {
  readonly login: string;
  readonly email: string;
  readonly id: string;
  readonly console: ConsoleSession;
  readonly cli: Credential;
  readonly apiToken: Credential;
}

/** The results of `accessOf` when all of a user's credentials work, and when none do. */
export const fullAccess = { console: 200, cli: 200, apiToken: 200 };
export const noAccess = { console: 401, cli: 401, apiToken: 401 };

/** A node with SSO, its identity provider, and a clock that the test advances. Members of `operators` are admins. */
export class SsoWorld<Provider extends TestProvider> {
  private constructor(
    readonly sso: SsoSetup<Provider>,
    readonly world: World,
  ) {}

  static async start<Provider extends TestProvider>(
    startProvider: (publicUrl: string) => Promise<Provider>,
    variables: Readonly<Record<string, string>> = {},
  ): Promise<SsoWorld<Provider>> {
    const sso = await SsoSetup.with(startProvider);
    const world = await aWorld({ ...sso.variables, OIDC_ADMIN_GROUP: 'operators', ...variables });
    sso.serve(world);
    return new SsoWorld(sso, world);
  }

  get provider(): Provider {
    return this.sso.provider;
  }

  async close(): Promise<void> {
    await this.world.close();
    await this.sso.close();
  }

  aUser(account?: ProviderAccount): Promise<SsoUser> {
    return this.signIn(this.sso.anAccount(account));
  }

  /** Signs in to the console, uses that session to log in `cg`, and creates an API token. */
  async signIn({ login, email }: Pick<SsoUser, 'login' | 'email'>): Promise<SsoUser> {
    const { world } = this;
    const session = await this.sso.newSession(login);
    if (!session.user) throw new Error(`${login} could not sign in`);
    const { id } = session.user;
    const secret = randomBytes(32).toString('base64url');
    const code = createHash('sha256').update(secret).digest('hex').slice(0, 15);
    await world.as(session, 'post', '/v1/auth/grants').send({ code, machine: 'laptop' }).expect(200);
    const cli = await world.http('post', '/v1/auth/exchange').send({ secret }).expect(200);
    const name = unique('ci');
    const token = await world.as(session, 'post', `/v1/users/${id}/tokens`).send({ name }).expect(201);
    return { login, email, id, console: session, cli: cli.body, apiToken: { accessToken: token.body.token } };
  }

  /** Returns the HTTP status that each of the user's credentials gets. */
  async accessOf(user: SsoUser): Promise<typeof fullAccess> {
    const status = async (credential: Credential): Promise<number> =>
      (await this.world.as(credential, 'get', '/v1/auth/me')).status;
    return { console: await status(user.console), cli: await status(user.cli), apiToken: await status(user.apiToken) };
  }

  async isAdmin({ apiToken }: SsoUser): Promise<boolean> {
    return (await this.world.as(apiToken, 'get', '/v1/auth/me').expect(200)).body.isAdmin;
  }

  /** Advances the clock in steps, letting the leader finish the due checks after each step. */
  async advanceClock(minutes: number, stepMinutes = 1): Promise<void> {
    const { clock } = this.world.app.get(ConsensusNode);
    const scheduler = this.world.app.get(AccountCheckScheduler);
    for (let elapsed = 0; elapsed < minutes; elapsed += stepMinutes) {
      await scheduler.checkDueAccounts();
      clock.follow(clock.now + stepMinutes * minuteMs);
      await scheduler.checkDueAccounts();
    }
  }
}
