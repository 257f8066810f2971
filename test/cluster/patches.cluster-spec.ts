import { replace } from '../support/changes/value-changes';
import { readHistories } from './change-requests/config-history';
import { replyText } from './clients/request';
import { createProject } from './clients/workload';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { sampleBySeed } from './seed';
import { hangTimeoutMs } from './timeout';

type Work = (cluster: ClusterOfProcesses) => Promise<void>;

/** A patch waits for all earlier ones, which takes long on a busy machine. */
const variables = { REQUEST_TIMEOUT: '60s' };

describe.each(
  sampleBySeed([
    { engine: 'Raft', withEngine: (work: Work) => withCluster({ size: 3, variables }, work) },
    { engine: 'a shared database', withEngine: (work: Work) => withReplicas(work, { variables }) },
  ]),
)('patches on three nodes with $engine', ({ withEngine }) => {
  it('lose no edit and need no retry when 64 clients patch one config through all nodes', () =>
    withEngine(async (cluster) => {
      const { admin, nodes } = cluster;
      const { projectId, schemaId } = await createProject(admin, 'patches', []);
      const fields = Array.from({ length: 64 }, (_, client) => `field${client}`);
      /** Each client counts its patches in its own field. */
      const counts = Object.fromEntries(fields.map((field) => [field, 0]));
      await admin.do('POST', `/v1/projects/${projectId}/configs`, { key: 'menu', schemaId, content: counts });

      // All clients continue until the slowest is done, so a node that keeps losing the race gets no quiet moment.
      const isDone = (): boolean => failures.length > 0 || Object.values(counts).every((count) => count >= 3);
      const failures: string[] = [];
      const patchesByNode = Object.fromEntries(nodes.map(({ id }) => [id, 0]));
      const runClient = async (field: string, { id, url }: ClusterNode): Promise<void> => {
        for (let value = 1; !isDone(); value++) {
          const patch = [{ op: 'test', path: `/${field}`, value: value - 1 }, replace(`/${field}`, value)];
          const body = { title: field, items: [{ projectId, key: 'menu', operation: 'patch', patch }] };
          const reply = await admin.send(url, 'POST', '/v1/changesets', { body, timeoutMs: hangTimeoutMs });
          patchesByNode[id] = (patchesByNode[id] ?? 0) + 1;
          if (reply.type === 'response' && reply.status === 201) counts[field] = value;
          else failures.push(`${id}: ${replyText(reply)}`);
        }
      };
      await Promise.all(fields.map((field, client) => runClient(field, nodes[client % nodes.length] as ClusterNode)));
      const total = Object.values(counts).reduce((sum, count) => sum + count);
      console.log(`patches: ${JSON.stringify(patchesByNode)}; ${(await cluster.leader()).id} is the leader`);

      expect(failures).toEqual([]);
      // With a much smaller share, a node's clients would run into the default timeout.
      expect(Math.min(...Object.values(patchesByNode))).toBeGreaterThan(total / 8);
      const { menu = [] } = await readHistories(admin, projectId, ['menu']);
      expect(menu).toHaveLength(1 + total);
      expect(menu.at(-1)).toEqual(counts);
      await cluster.waitForConvergence();
    }));
});
