import { eventually } from '../support/eventually';
import { replace } from '../support/value-changes';
import { readEvents, readHistories } from './change-requests/config-history';
import { replyText } from './clients/request';
import { createProject } from './clients/workload';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';
import { hangTimeoutMs } from './timeout';

type Work = (cluster: ClusterOfProcesses) => Promise<void>;

/** A patch waits for all earlier ones, which takes long on a busy machine. */
const variables = { REQUEST_TIMEOUT: '60s' };

describe.each([
  { engine: 'Raft', withEngine: (work: Work) => withCluster({ size: 3, variables }, work) },
  { engine: 'a shared database', withEngine: (work: Work) => withReplicas(work, { variables }) },
])('patches on three nodes with $engine', ({ withEngine }) => {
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

  it('expire and are published once each, in that order, although the leader is killed', () =>
    withEngine(async (cluster) => {
      const { admin } = cluster;
      const { projectId, schemaId } = await createProject(admin, 'timed', []);
      const open = async (key: string, discount: number, times: object): Promise<string> => {
        const items = [{ projectId, key, operation: 'patch', patch: [replace('/discount', discount)] }];
        return String((await admin.do('POST', '/v1/requests', { title: key, items, ...times }))['id']);
      };
      const keys = Array.from({ length: 20 }, (_, n) => `menu-${n}`);
      const requests: { readonly temporary: string; readonly scheduled: string }[] = [];
      for (const key of keys) {
        await admin.do('POST', `/v1/projects/${projectId}/configs`, { key, schemaId, content: { discount: 10 } });
        // The shared database timestamps the log with its own clock, so this test waits in real time.
        const dueAt = new Date(Date.now() + 20_000).toISOString();
        requests.push({
          temporary: await open(key, 50, { until: dueAt }),
          scheduled: await open(key, 20, { publishAt: dueAt }),
        });
      }
      const isPublished = async (id = ''): Promise<boolean> => (await readEvents(admin, id)).includes('published');

      const leader = await cluster.leader();
      await eventually(() => isPublished(requests[0]?.scheduled));
      await leader.kill();
      await leader.start();
      await eventually(() => isPublished(requests.at(-1)?.scheduled));
      await cluster.waitForConvergence();

      const history = [10, 50, 10, 20].map((discount) => ({ discount }));
      expect(await readHistories(admin, projectId, keys)).toEqual(
        Object.fromEntries(keys.map((key) => [key, history])),
      );
      for (const { temporary, scheduled } of requests) {
        expect(await readEvents(admin, temporary)).toEqual(['opened', 'published', 'ended']);
        expect(await readEvents(admin, scheduled)).toEqual(['opened', 'published']);
      }
    }));
});
