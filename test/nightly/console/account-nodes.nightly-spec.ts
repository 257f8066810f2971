import type { Browser } from 'playwright-core';
import { SsoSetup } from '../../support/access/sso-setup';
import { ConsoleUser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { launchChromium } from '../../support/docs/documentation-page';
import type { NodeProcess } from '../../support/node/node-process';
import { signInAtProvider, blockExternalRequests } from '../../support/access/provider-pages';
import { SharedReplicas } from '../../support/node/shared-replicas';

describeConsole('console SSO across several nodes', () => {
  let sso: SsoSetup;
  let browser: Browser;
  beforeAll(async () => {
    [sso, browser] = await Promise.all([SsoSetup.start(), launchChromium()]);
  });
  afterAll(async () => {
    await browser?.close();
    await sso?.close();
  });

  /** Opens the page, signs in, and waits for the heading. */
  async function signIn(login: string, heading: string, path: string, beforeCallback?: () => void): Promise<void> {
    const user = await ConsoleUser.with(browser, sso.url);
    await blockExternalRequests(user.page);
    await user.open(path);
    await signInAtProvider(user.page, login, beforeCallback);
    await user.page.getByText(heading, { exact: true }).first().waitFor();
    await user.close();
  }

  it("completes on a different node, and maps the user's current groups to roles", async () => {
    const replicas = await SharedReplicas.start(2, sso.variables);
    try {
      const [one, other] = replicas.nodes as [NodeProcess, NodeProcess];
      const [client] = replicas.clients as [(typeof replicas.clients)[number]];
      const { id } = await client.call<{ id: string }>('POST', '/v1/projects', { name: 'shop' });
      await client.call('POST', `/v1/projects/${id}/group-roles`, { group: 'developers', role: 'editor' });
      const { login, email } = sso.anAccount({ groups: ['developers'] });
      sso.serve(one);
      await signIn(login, 'shop', `/projects/${id}/members`, () => sso.serve(other));
      sso.provider.accounts.set(login, { email, groups: ['others'] });
      await signIn(login, 'Project not found', `/projects/${id}/members`, () => sso.serve(one));
      sso.provider.accounts.set(login, { email, groups: ['developers'] });
      await signIn(login, 'shop', `/projects/${id}/members`);
    } finally {
      await replicas.close();
    }
  });
});
