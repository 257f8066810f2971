import type { Browser } from 'playwright-core';
import { ConsoleUser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { DialogCrawl, type Scene } from '../../support/console/dialog-crawl/dialog-crawl';
import { type MarkedConsole, useMarkedConsole } from '../../support/console/dialog-crawl/marked-console';
import { launchChromium } from '../../support/docs/documentation-page';
import { aWorld, type World } from '../../support/node/world';
import { isNightly, sampleUnlessNightly } from '../../support/runner/cases';
import { createDialogFixture, type DialogFixture } from './dialog-scenes';
import { injectedElement } from './screens/markup-fixture';

const doesNotWrite = 'It does not write.';
const changesOnlyDraft = 'It changes only a draft in the browser.';

/** The dialogs that the crawl does not submit. For any other that it misses, add data or a scene to the fixture. */
const unprovenSites: Readonly<Record<string, string>> = {
  'editing/form/other-values.tsx Dialog 1': doesNotWrite,
  'editing/publishing/risk-dialog.tsx Dialog 1': 'It only answers a question. The dialog below it runs the request.',
  'screens/change-health/restore-values.tsx Dialog 1': 'It needs failing instances. Its form is that of the rollbacks.',
  'screens/cluster/cluster-screen.tsx ConfirmButton 1': 'It needs several nodes.',
  'screens/config/merge-dialog.tsx Dialog 1': changesOnlyDraft,
  'screens/config/restore-config.tsx ConfirmButton 1': changesOnlyDraft,
  'screens/drafts/draft-list.tsx ConfirmButton 1': changesOnlyDraft,
  'screens/drafts/publish-drafts.tsx ConfirmButton 1': changesOnlyDraft,
  'screens/import/export-configs-dialog.tsx FormDialog 1': doesNotWrite,
  'screens/import/import-button.tsx FormDialog 1': changesOnlyDraft,
  'screens/retention/erase-dialog.tsx Dialog 1': doesNotWrite,
  'screens/value-table/deleted-configs.tsx Dialog 1': doesNotWrite,
  'screens/value-table/table-dialogs.tsx Dialog 2': doesNotWrite,
  'shell/header.tsx ConfirmDialog 1': 'It signs out.',
  'shell/keyboard-shortcuts.tsx Dialog 1': doesNotWrite,
  'shell/session-expired-dialog.tsx Dialog 1': 'It signs in, and cannot be closed at all.',
};

/** These screens have all dialogs that return credentials, and some others of each kind. */
const sampledPaths = /^\/(account)?$|\/(api-key|webhooks.*|settings\/environments)$/;
const crawlTimeoutMs = 30 * 60_000;

describeConsole('every dialog of the console', () => {
  let world: World;
  let browser: Browser;
  let user: ConsoleUser;
  let fixture: DialogFixture;
  let marked: MarkedConsole;

  // The crawl presses the buttons of every row, so it needs a node without other tests' data.
  beforeAll(async () => {
    world = await aWorld({ WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
    fixture = await createDialogFixture(world);
    browser = await launchChromium();
    user = await ConsoleUser.signedIn(browser, world);
    marked = await useMarkedConsole(user.context);
  });
  afterAll(async () => {
    await browser?.close();
    marked?.remove();
    await fixture?.close();
    await world?.close();
  });

  function toScene(pattern: string): Scene {
    const valueOf = (_match: string, name: string): string => {
      const value = fixture.parameters[name];
      if (value === undefined) throw new Error(`The route ${pattern} needs a value for ${name} in the fixture.`);
      return value;
    };
    return { path: pattern.replaceAll(/\$(\w+)/g, valueOf) };
  }

  async function inspectDialog(): Promise<readonly string[]> {
    const rendersMarkup = (await user.page.locator(injectedElement).count()) > 0;
    const violations = isNightly ? await user.a11yViolationsOnAllDevices() : [];
    return [...violations, ...(rendersMarkup ? ['renders user-provided text as HTML'] : [])];
  }

  it(
    'sends one request, stays open until the response arrives, and shows its credentials until they are confirmed',
    async () => {
      const crawl = new DialogCrawl(user, inspectDialog);
      const scenes = [...(await crawl.start()).map(toScene), ...fixture.extraScenes];
      for (const scene of sampleUnlessNightly(scenes, ({ path }) => sampledPaths.test(path))) await crawl.crawl(scene);

      expect(crawl.faults).toEqual([]);
      // The browser logs each rejected write.
      expect(user.browserErrors.filter((error) => !error.startsWith('Failed to load resource'))).toEqual([]);
      expect(crawl.credentialOperations.filter((id) => !crawl.provenOperations.has(id))).toEqual([]);
      const missedSites = marked.sites.filter((site) => !crawl.provenSites.has(site));
      if (isNightly) expect(missedSites.sort()).toEqual(Object.keys(unprovenSites).sort());
    },
    crawlTimeoutMs,
  );
});
