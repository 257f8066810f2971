import { join } from 'node:path';
import { CompanyAccounts } from '../support/company-accounts';
import { NodeProcess } from '../support/node-process';
import { PlainBrowser } from '../support/plain-browser';
import { temporaryDirectory } from '../support/postgres-directory';
import { adminEmail, adminPassword } from '../support/remote-world';
import { SharedReplicas } from '../support/shared-replicas';

let company: CompanyAccounts;
beforeAll(async () => (company = await CompanyAccounts.start()));
afterAll(() => company?.close());

describe('SSO sign-in', () => {
  it('can be completed by any node, and logs neither codes nor tokens', async () => {
    const replicas = await SharedReplicas.start(2, { ...company.variables, LOG_LEVEL: 'trace' });
    try {
      const [one, other] = replicas.nodes as [NodeProcess, NodeProcess];
      const browser = new PlainBrowser();
      const { login, email } = company.aPerson();
      company.serve(one);
      const back = await company.comeBack(browser, login);
      company.serve(other);
      expect((await company.arrive(browser, back)).href).toBe(`${company.url}/console/`);
      company.serve(one);
      const { user, accessToken } = await company.sessionOf(browser);
      expect(user).toMatchObject({ email });
      const logs = replicas.nodes.map(({ output }) => output);
      expect(logs[0]).toContain('/console/session/provider');
      expect(logs[1]).toContain('/console/session/callback');
      const { searchParams } = new URL(back);
      const secrets = [
        searchParams.get('code'),
        searchParams.get('state'),
        accessToken,
        ...company.provider.refreshTokens,
      ];
      expect(secrets.length).toBeGreaterThan(3);
      expect(secrets.filter((secret) => !secret || logs.join('\n').includes(secret))).toEqual([]);
    } finally {
      await replicas.close();
    }
  });

  it.each([-5, 5])("works when the node's clock is off by %i minutes", async (minutes) => {
    const directory = temporaryDirectory();
    const variables = { ...company.variables, ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
    const node = await NodeProcess.onTestServer(
      join(directory.path, 'data'),
      { ...variables, CLOCK_AHEAD_MS: String(minutes * 60_000) },
      join(__dirname, '..', 'support', 'clock-ahead.cjs'),
    );
    try {
      await node.start();
      company.serve(node);
      const { login, email } = company.aPerson();
      expect((await company.loginOf(login)).user).toMatchObject({ email });
    } finally {
      await node.kill();
      directory.remove();
    }
  });
});
