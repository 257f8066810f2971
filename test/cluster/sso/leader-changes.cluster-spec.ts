import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ConsoleSession, SsoSetup } from '../../support/access/sso-setup';
import { eventually } from '../../support/common/eventually';
import { MockProvider } from '../../support/access/mock-provider';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { providerProfiles } from '../../support/access/provider-profiles';
import { withReplicas } from '../database-engine/with-replicas';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from '../processes/cluster-of-processes';
import { sampleBySeed } from '../seed';

type Access = 'admin' | 'user' | 'none' | 'unknown';
type Run = (options: ClusterOptions, work: (cluster: ClusterOfProcesses) => Promise<void>) => Promise<void>;

const engines: readonly [string, Run][] = [
  ['Raft', withCluster],
  ['CONSENSUS=database', (options, work) => withReplicas(work, options)],
];

// Dex rotates refresh tokens and never returns `invalid_grant`, so both the token and the grace period must survive a
// leader change.
it.each(sampleBySeed(engines))(
  'with %s, a new leader continues the SSO checks where the old one stopped',
  async (_engine, run) => {
    const sso = await SsoSetup.with(() => MockProvider.start(providerProfiles.dex));
    const directory = temporaryDirectory();
    const clockFile = join(directory.path, 'clock');
    const setClock = (minutes: number): void => writeFileSync(clockFile, String(minutes * 60_000));
    setClock(0);
    const NODE_OPTIONS = `--require ${JSON.stringify(join(__dirname, '..', '..', 'support', 'preloads', 'adjustable-clock.cjs'))}`;
    const variables = { ...sso.variables, OIDC_ADMIN_GROUP: 'operators', NODE_OPTIONS, CLOCK_AHEAD_FILE: clockFile };

    async function apiTokenOf({ user, accessToken }: ConsoleSession): Promise<string> {
      const response = await fetch(`${sso.url}/v1/users/${user?.id}/tokens`, {
        method: 'POST',
        headers: { authorization: `Bearer ${accessToken}`, 'content-type': 'application/json', connection: 'close' },
        body: JSON.stringify({ name: 'CI' }),
      });
      return ((await response.json()) as { readonly token: string }).token;
    }

    try {
      await run({ size: 3, variables }, async (cluster) => {
        const accessOn = async (url: string, token: string): Promise<Access> => {
          const response = await fetch(`${url}/v1/auth/me`, { headers: { authorization: `Bearer ${token}` } });
          const { isAdmin } = (await response.json()) as { readonly isAdmin?: boolean };
          if (!response.ok) return response.status === 401 ? 'none' : 'unknown';
          return isAdmin ? 'admin' : 'user';
        };
        const waitForAccess = (token: string, access: Access): Promise<boolean> =>
          eventually(`the access on every node is ${access}`, async (seen) => {
            const accessByNode = await Promise.all(cluster.running.map(({ url }) => accessOn(url, token)));
            return seen(accessByNode).every((nodeAccess) => nodeAccess === access);
          });
        sso.serve(...cluster.nodes);
        const [removedUser, remainingUser] = [
          sso.anAccount({ groups: ['operators'] }),
          sso.anAccount({ groups: ['operators'] }),
        ];
        const leaverSession = await sso.newSession(removedUser.login);
        const leaverToken = await apiTokenOf(leaverSession);
        const stayerToken = await apiTokenOf(await sso.newSession(remainingUser.login));

        sso.provider.accounts.delete(removedUser.login);
        sso.provider.accounts.set(remainingUser.login, { email: remainingUser.email });
        setClock(11);
        await eventually('a check has failed', () =>
          cluster.nodes.some(({ log }) => log.includes('SSO account checks failed')),
        );
        await waitForAccess(stayerToken, 'user');
        await (await cluster.leader()).kill();
        await cluster.leader();

        setClock(17);
        await waitForAccess(leaverToken, 'none');
        await waitForAccess(leaverSession.accessToken, 'none');
        sso.provider.accounts.set(remainingUser.login, { email: remainingUser.email, groups: ['operators'] });
        setClock(30);
        await waitForAccess(stayerToken, 'admin');
      });
    } finally {
      await sso.close();
      directory.remove();
    }
  },
);
