import type { Browser } from 'playwright-core';
import { adminEmail, adminPassword } from '../../cluster/clients/administrator';
import { createProject } from '../../cluster/clients/workload';
import { type ClusterOfProcesses, withCluster } from '../../cluster/processes/cluster-of-processes';
import { ConsoleUser, field, publish } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { launchChromium } from '../../support/docs/documentation-page';
import { eventually } from '../../support/common/eventually';

const key = 'typed';
const admin = { email: adminEmail, password: adminPassword };
/** Slow enough for the outages to happen between two keystrokes. */
const pace = { delay: 40 };
// A busy machine needs minutes for three nodes and a browser.
jest.setTimeout(900_000);

describeConsole('typing in the console of a three-node cluster', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());

  const versions = async ({ admin: client }: ClusterOfProcesses, projectId: string): Promise<readonly unknown[]> => {
    const { items } = await client.do('GET', `/v1/projects/${projectId}/configs/${key}/revisions`);
    return (items as readonly { content: { text: string } }[]).map(({ content }) => content.text);
  };

  it('loses no keystrokes through a node restart, a leader change and loss of quorum', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const { projectId, schemaId } = await createProject(cluster.admin, 'outages', [key]);
      const body = { key, schemaId, content: { text: '' } };
      await cluster.admin.do('POST', `/v1/projects/${projectId}/configs`, body);
      const userNode = await cluster.leader();
      const user = await ConsoleUser.with(browser, userNode.url);
      const { page } = user;
      await user.signIn(admin, `/projects/${projectId}/configs/${key}`);
      const text = field(page, 'text');
      const unreachableBanner = page.getByText('This node is not responding');
      await text.waitFor();

      await Promise.all([text.pressSequentially('the node stops, ', pace), userNode.kill()]);
      await unreachableBanner.waitFor();
      await Promise.all([text.pressSequentially('and comes back; ', pace), userNode.start()]);
      await unreachableBanner.waitFor({ state: 'detached' });
      const leader = await cluster.leader();
      const next = cluster.nodes.find((node) => node !== userNode && node !== leader);
      await Promise.all([
        text.pressSequentially('another one leads; ', pace),
        // Leadership may have changed on its own in the meantime.
        eventually('leadership has moved', async () => {
          if ((await cluster.leaderNow()) === next) return true;
          const transfer = cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: next?.id });
          return transfer.then(() => true as const).catch(() => undefined);
        }),
      ]);
      expect(await text.inputValue()).toBe('the node stops, and comes back; another one leads; ');

      // Kill the leader just as it receives the write.
      await page.getByRole('button', { name: 'Review' }).click();
      await Promise.all([next?.kill(), page.getByRole('button', { name: 'Publish', exact: true }).click()]);
      await page.getByText('Version 2 published').waitFor();
      await text.fill('and on');
      await publish(page);

      // The killed node stays down, so killing the third leaves the user's node without a quorum.
      const third = cluster.nodes.find((node) => node !== userNode && node !== next);
      await third?.kill();
      const noQuorumBanner = page.getByText('cannot reach a quorum');
      await noQuorumBanner.waitFor();
      await text.fill('typed alone');
      await page.getByText('The node is not accepting changes right now').first().waitFor();
      expect(await page.getByRole('button', { name: 'Review' }).isDisabled()).toBe(true);
      await page.reload();
      await page.getByText('Version 3 by').waitFor();
      await noQuorumBanner.waitFor();
      expect(await text.inputValue()).toBe('typed alone');
      await page.getByRole('tab', { name: 'History' }).click();
      await page.getByRole('checkbox', { name: 'Version 1' }).waitFor();
      await page.getByRole('tab', { name: 'Form' }).click();

      await third?.start();
      await publish(page);
      expect(await versions(cluster, projectId)).toEqual([
        'typed alone',
        'and on',
        'the node stops, and comes back; another one leads; ',
        '',
      ]);
      // The browser logs every request that failed during an outage.
      expect(user.browserErrors.filter((each) => !each.startsWith('Failed to load resource'))).toEqual([]);
      await user.close();
    }));
});
