import type { Page } from 'playwright-core';
import { adminEmail, adminPassword } from '../../cluster/clients/administrator';
import type { ClusterNode } from '../../cluster/processes/cluster-node';
import { withCluster } from '../../cluster/processes/cluster-of-processes';
import { eventually } from '../../support/common/eventually';
import { ConsoleUser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { launchChromium } from '../../support/docs/documentation-page';

// A busy machine needs minutes for three nodes and a browser.
jest.setTimeout(600_000);

/** Waits until the row of each node has the expected status, and this many nodes are shown as the leader. */
async function expectRows(page: Page, statuses: readonly string[], leaderCount: number): Promise<void> {
  await eventually(`the nodes are ${statuses.join(', ')}`, async (seen) => {
    const rows = seen(await page.locator('tbody tr').allInnerTexts()).toSorted();
    const leaders = rows.filter((row) => /^\s*leader\s*$/im.test(row.replaceAll('\t', '\n')));
    return leaders.length === leaderCount && statuses.every((status, index) => rows[index]?.includes(status));
  });
}

describeConsole('the cluster screen of three nodes', () => {
  it('follows a follower, the leader and its own node as each stops and comes back, without a reload', async () => {
    await using browser = await launchChromium();
    await withCluster({ size: 3 }, async (cluster) => {
      const [ownNode, follower] = (await cluster.followers()) as [ClusterNode, ClusterNode];
      const user = await ConsoleUser.with(browser, ownNode.url);
      const { page } = user;
      await user.signIn({ email: adminEmail, password: adminPassword }, '/cluster');
      let loadCount = 0;
      page.on('load', () => loadCount++);
      const expectDown = (down?: ClusterNode): Promise<void> =>
        expectRows(
          page,
          cluster.nodes.map((node) => (node === down ? 'unreachable' : 'healthy')),
          1,
        );
      await expectDown(undefined);

      await follower.kill();
      await expectDown(follower);
      await follower.start();
      await expectDown(undefined);

      // An election on a busy machine may have made the page's own node the leader.
      const leader = await eventually('another node is the leader', async () => {
        const current = await cluster.leader();
        if (current !== ownNode) return current;
        await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: follower.id }).catch(() => undefined);
        return undefined;
      });
      await leader.kill();
      await expectDown(leader);
      await leader.start();
      await expectDown(undefined);

      await ownNode.kill();
      await expectRows(page, ['unknown', 'unknown', 'unknown'], 0);
      const banner = page.getByText('This node is not responding');
      await banner.waitFor();
      expect(await page.getByRole('button', { name: 'Make leader' }).count()).toBe(0);
      await ownNode.start();
      await expectDown(undefined);
      await banner.waitFor({ state: 'detached' });
      expect(loadCount).toBe(0);
    });
  });
});
