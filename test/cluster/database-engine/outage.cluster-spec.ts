import { type Reply, send } from '../clients/request';
import { createProject } from '../clients/workload';
import { withReplicas } from './with-replicas';

/** A long request timeout, so that the server gives up before the client does. */
const timeoutMs = 60_000;

describe('replicas whose PostgreSQL is unavailable', () => {
  it('serve local reads, reject linearizable reads, and recover after a failover', () =>
    withReplicas(
      async (cluster, pair) => {
        const { projectId, apiKey, schemaId } = await createProject(cluster.admin, 'away', ['kept']);
        const path = `/v1/projects/${projectId}/configs`;
        await cluster.admin.do('POST', path, { key: 'kept', schemaId, content: { port: 1 } });
        await cluster.waitForConvergence();
        const read = (query: string): Promise<readonly Reply[]> =>
          Promise.all(
            cluster.nodes.flatMap(({ url }) => [
              send(url, { method: 'GET', path: `/v1/read/${apiKey}/kept${query}`, timeoutMs }),
              cluster.admin.send(url, 'GET', `${path}/kept${query}`, { timeoutMs }),
            ]),
          );
        const statuses = (replies: readonly Reply[]): readonly unknown[] =>
          replies.map((reply) => (reply.type === 'response' ? reply.status : reply.type));

        await pair.primary.kill();
        const localReplies = await read('?consistency=local');
        expect(statuses(localReplies)).toEqual(Array(6).fill(200));
        expect(localReplies.map((reply) => JSON.stringify(reply))).toEqual(
          Array(6).fill(expect.stringContaining('"port":1')),
        );
        expect(new Set(statuses(await read('')))).toEqual(new Set([503]));

        await pair.failOver();
        await cluster.admin.do('PUT', `${path}/kept`, { expectedVersion: 1, content: { port: 2 } });
        expect(statuses(await read(''))).toEqual(Array(6).fill(200));
      },
      { variables: { REQUEST_TIMEOUT: '2s' } },
    ));
});
