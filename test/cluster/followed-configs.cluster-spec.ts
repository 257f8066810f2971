import { connect } from '../../libs/client/src';
import { eventually } from '../support/common/eventually';
import { codeOf, replyText } from './clients/request';
import { createProject } from './clients/workload';
import { withCluster } from './processes/cluster-of-processes';

const keys = ['read', 'unread', 'later'];

it('a deletion considers the instances of other nodes, and a node that cannot be asked', () =>
  withCluster({ size: 3, variablesOf: () => ({ CHANGE_HEALTH: 'false' }) }, async ({ admin, nodes }) => {
    const [first, second, third] = [nodes[0]!, nodes[1]!, nodes[2]!];
    const { projectId, schemaId, apiKey } = await createProject(admin, 'shop', keys);
    const configs = `/v1/projects/${projectId}/configs`;
    for (const key of keys) await admin.do('POST', configs, { key, schemaId, content: { n: 1 } });
    const waitForDeletion = (key: string, outcome: RegExp): Promise<unknown> =>
      eventually(`the deletion of ${key} gets ${outcome}`, async (seen) => {
        const reply = await admin.send(first.url, 'DELETE', `${configs}/${key}`, { timeoutMs: 15_000 });
        if (reply.type !== 'response') return false;
        const text = reply.status === 204 ? 'deleted' : `${codeOf(reply)} ${JSON.stringify(reply.body)}`;
        seen(replyText(reply));
        return outcome.test(text);
      });

    const service = await connect({ urls: second.url, apiKey, app: 'shop' });
    try {
      service.get('read');
      await eventually('its stream', async () => {
        const { items } = await admin.do('GET', `/v1/projects/${projectId}/instances`);
        return (items as readonly unknown[]).length === 1;
      });
      await waitForDeletion('read', /^risky-change .*is followed by 1 running instance of shop/);
      await waitForDeletion('unread', /^deleted$/);
    } finally {
      await service.close();
    }

    await third.kill();
    await waitForDeletion('later', /^risky-change .*unreachable or has just started: node-3/);
    await third.start();
    await waitForDeletion('later', /^risky-change .*unreachable or has just started: node-3/);
  }));
