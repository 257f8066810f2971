import type { Browser } from 'playwright-core';
import { sampleUnlessNightly } from '../../../support/runner/cases';
import { ConsoleUser } from '../../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../../support/console/console-suite';
import type { World } from '../../../support/node/world';
import { createMarkupFixture, injectedElement, markup, type MarkupFixture } from './markup-fixture';

type Screen = readonly [name: string, path: (ids: MarkupFixture) => string, expectedText: string];

describeConsole('every screen of the console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let fixture: MarkupFixture;

  setUpConsole((setup) => ({ world, browser, user } = setup));
  beforeAll(async () => {
    fixture = await createMarkupFixture(world);
  });

  /** Each screen with a text that appears once it has loaded: user-provided text, if it shows any. */
  const screens: readonly Screen[] = [
    ['projects', () => '/', markup],
    ['configs', ({ projectId }) => `/projects/${projectId}/configs`, markup],
    ['a config as a form', ({ projectId, key }) => `/projects/${projectId}/configs/${key}`, markup],
    ['a config as JSON', ({ projectId, key }) => `/projects/${projectId}/configs/${key}?tab=json`, markup],
    ['its history', ({ projectId, key }) => `/projects/${projectId}/configs/${key}?tab=history`, markup],
    ['two versions', ({ projectId, key }) => `/projects/${projectId}/configs/${key}?tab=history&from=1&to=2`, markup],
    ['its services', ({ projectId, key }) => `/projects/${projectId}/configs/${key}?tab=used-by`, markup],
    [
      'a new config',
      ({ projectId }) => `/projects/${projectId}/new-config`,
      'The name that services use to read the config',
    ],
    ['activity', ({ projectId }) => `/projects/${projectId}/activity`, markup],
    ['all activity', () => '/activity', markup],
    ['a comparison', ({ projectId }) => `/projects/${projectId}/compare?left=${projectId}&right=${projectId}`, markup],
    ['a search', ({ key }) => `/search?q=${key}`, 'Secrets are not searched'],
    ['drafts', ({ projectId }) => `/projects/${projectId}/changes`, markup],
    ['all drafts', () => '/drafts', 'No drafts'],
    ['change requests', ({ projectId }) => `/projects/${projectId}/requests`, markup],
    ['a change request', ({ projectId, requestId }) => `/projects/${projectId}/requests/${requestId}`, markup],
    ['a change request being edited', ({ requestId }) => `/requests/${requestId}?edit=true`, markup],
    ['no rollouts', ({ projectId }) => `/projects/${projectId}/requests/rollouts`, 'No rollouts yet'],
    ['all change requests', () => '/requests', markup],
    ['protection', ({ projectId }) => `/projects/${projectId}/protection`, 'Required approvals'],
    ['delegation', ({ projectId }) => `/projects/${projectId}/delegation`, 'Editors can create configs'],
    ['retention', ({ projectId }) => `/projects/${projectId}/retention`, 'Prune old versions'],
    [
      'differences between environments',
      ({ projectId }) => `/projects/${projectId}/configs?differing=true`,
      'Override',
    ],
    ['configs of an environment', ({ environmentId }) => `/projects/${environmentId}/configs`, markup],
    ['secrets', ({ projectId }) => `/projects/${projectId}/secrets`, 'planted-secret'],
    [
      'secrets of an environment',
      ({ environmentId }) => `/projects/${environmentId}/secrets`,
      'Missing in this environment',
    ],
    ['general settings', ({ projectId }) => `/projects/${projectId}/settings`, 'After a rename'],
    ['environment settings', ({ projectId }) => `/projects/${projectId}/settings/environments`, markup],
    ['deleting a project', ({ projectId }) => `/projects/${projectId}/settings/delete`, markup],
    ['access', ({ projectId }) => `/projects/${projectId}/members`, '<b data-planted>'],
    ['API keys', ({ projectId }) => `/projects/${projectId}/api-key`, 'Rotate key'],
    ['webhooks', ({ projectId }) => `/projects/${projectId}/webhooks`, markup],
    ['a webhook', ({ projectId, webhookId }) => `/projects/${projectId}/webhooks/${webhookId}`, 'No deliveries yet'],
    ['the audit log', ({ projectId }) => `/projects/${projectId}/audit`, markup],
    ['schemas', () => '/schemas', markup],
    ['a schema', ({ schemaId }) => `/schemas/${schemaId}`, markup],
    ['a new schema', () => '/new-schema', 'The port that the service listens on'],
    ['users', () => '/users', markup],
    ['a user', ({ userId }) => `/users/${userId}`, markup],
    ['teams', () => '/teams', markup],
    ['a team', ({ teamId }) => `/teams/${teamId}`, markup],
    ['the system audit log', () => '/audit', markup],
    ['the access review', () => '/access-review', markup],
    ['cluster', () => '/cluster', 'healthy'],
    ['sessions and tokens', () => '/account', markup],
    ['`cg login`', () => `/cg?machine=${encodeURIComponent(markup)}`, markup],
    ['the sign-in tab', () => '/signed-in', 'You can close this tab'],
    ['an unknown page', () => '/nowhere', 'Page not found'],
  ];

  it('sign-in: is accessible and fits a phone', async () => {
    const stranger = await ConsoleUser.with(browser, world.url);
    await stranger.open('/');
    await stranger.page.getByLabel('Email').waitFor();
    expect(await stranger.a11yViolationsOnAllDevices()).toEqual([]);
    await stranger.close();
  });

  async function show([, path, expectedText]: Screen): Promise<void> {
    await user.navigate(path(fixture));
    await user.page.getByRole('main').getByText(expectedText).first().waitFor();
  }

  /** A UUID, two periods, an unformatted date or a 12-hour time. */
  const unreadableText = /.{0,40}(?:[0-9a-f]{8}-[0-9a-f]{4}-|(?<!\.)\.\.(?![./])|\d{4}-\d\d-\d\d|\d\s[AP]M\b).{0,40}/g;

  /** Code is left out, because a command or a value may contain an ID. */
  const readProse = (): Promise<string> =>
    user.page.evaluate(`{
      const main = document.querySelector('main').cloneNode(true);
      for (const code of main.querySelectorAll('code, pre, .code')) code.replaceWith('CODE');
      main.textContent;
    }`);

  /** Returns the content type. `fetch` resolves the URL against the current route, as the browser does for an icon. */
  const loadIcon = (): Promise<string | null> =>
    user.page.evaluate(`fetch(document.querySelector('link[rel=icon]').getAttribute('href'))
      .then((response) => response.headers.get('Content-Type'))`);

  it.each(screens)('%s: escapes user-provided text, is readable and has the icon', async (...screen) => {
    await show(screen);

    expect(await user.page.locator(injectedElement).count()).toBe(0);
    expect((await readProse()).match(unreadableText)).toBeNull();
    expect(await loadIcon()).toContain('image/svg+xml');
    expect(user.browserErrors).toEqual([]);
  });

  const sample = ['projects', 'configs', 'a config as a form', 'a change request'];

  it.each(sampleUnlessNightly(screens, ([name]) => sample.includes(name)))(
    '%s: is accessible and fits a phone',
    async (...screen) => {
      await show(screen);

      expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    },
  );
});
