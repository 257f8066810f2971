import { eventually } from '../support/common/eventually';
import { replyText, send } from './clients/request';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';

/** The drain outlasts the deadline of the request that waits for it. A busy machine must not cause an election. */
const variables = { REMOVAL_DRAIN_TIME: '12s', REQUEST_TIMEOUT: '10s', READ_WORKERS: '1', ELECTION_MS: '8000' };

describe('the removal of a running node', () => {
  it('first makes the node unready, while it still serves and closes its connections', () =>
    withCluster({ size: 3, variables }, async (cluster) => {
      const [removed, other] = (await cluster.followers()) as [ClusterNode, ClusterNode];
      const { apiKey } = await cluster.admin.do('POST', '/v1/projects', { name: 'shop' });
      const headers = { 'x-api-key': String(apiKey) };
      const read = () => send(removed.url, { method: 'GET', path: '/v1/read', headers, timeoutMs: 15_000 });
      expect(await read()).toMatchObject({ status: 200, headers: { connection: 'keep-alive' } });

      const path = `/v1/cluster/members/${removed.id}`;
      const removal = cluster.admin.send(other.url, 'DELETE', path, { timeoutMs: 60_000 });
      await eventually('it is not ready', async () => !(await removed.isReady()));
      const drained = { status: 200, headers: { connection: 'close' } };
      // The node and its read worker take turns to accept connections.
      for (let connection = 0; connection < 4; connection++) expect(await read()).toMatchObject(drained);
      expect(await other.isReady()).toBe(true);

      expect(replyText(await removal)).toMatch(/^200/);
      await eventually('it stops serving', () => removed.log.includes('was removed from its cluster'));
      expect(await read()).toMatchObject({ status: 503 });
    }));
});
