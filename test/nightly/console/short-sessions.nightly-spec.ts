import { ConsoleUser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { launchChromium } from '../../support/docs/documentation-page';
import { MockProvider } from '../../support/access/mock-provider';
import { providerProfiles } from '../../support/access/provider-profiles';
import { SsoWorld } from '../../support/access/sso-world';

describeConsole('the console with an identity provider that issues no refresh tokens', () => {
  it('warns admins, renews the session between screens, and marks suspended users', async () => {
    const sso = await SsoWorld.start(() =>
      MockProvider.start({ ...providerProfiles.okta, issuesRefreshToken: () => false }),
    );
    const browser = await launchChromium();
    try {
      const user = await ConsoleUser.with(browser, sso.sso.url);
      const { page } = user;
      const idle = await sso.aUser();
      const { login } = sso.sso.anAccount({ groups: ['operators'] });
      const authenticate = async (): Promise<void> => {
        await page.getByLabel('User', { exact: true }).fill(login);
        await Promise.all([page.waitForEvent('load'), page.getByLabel('User', { exact: true }).press('Enter')]);
      };
      await user.open('/schemas');
      await page.getByRole('link', { name: 'Sign in with Example' }).click();
      await authenticate();
      await authenticate();
      await page.getByText('There is no refresh token from Example for 2 users').waitFor();

      await sso.advanceClock(8);
      await page.reload();
      await page.getByRole('link', { name: 'Settings', exact: true }).click();
      await authenticate();
      await page.getByRole('heading', { name: 'Users', exact: true }).waitFor();

      await sso.advanceClock(10);
      await page.reload();
      await page.getByRole('row', { name: idle.email }).getByText('suspended').waitFor();
      await page.getByText('There is no refresh token from Example for 1 user,').waitFor();
      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    } finally {
      await browser.close();
      await sso.close();
    }
  });
});
