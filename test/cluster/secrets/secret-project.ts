import { eventually } from '../../support/common/eventually';
import { type NodeResponse, replyText, send } from '../clients/request';
import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';

/** A project with one config that uses a secret and one that does not. */
export class SecretProject {
  private constructor(
    private readonly cluster: ClusterOfProcesses,
    readonly id: string,
    readonly apiKey: string,
  ) {}

  static async create(cluster: ClusterOfProcesses): Promise<SecretProject> {
    const { admin } = cluster;
    const { id, apiKey } = (await admin.do('POST', '/v1/projects', { name: 'shop' })) as Record<
      'id' | 'apiKey',
      string
    >;
    const { id: schemaId } = await admin.do('POST', '/v1/schemas', { name: 'anything', content: {} });
    await admin.do('PUT', `/v1/projects/${id}/secrets/password`, { value: 'first' });
    for (const [key, content] of Object.entries({ db: { $secret: 'password' }, flags: 1 }))
      await admin.do('POST', `/v1/projects/${id}/configs`, { key, schemaId, content });
    return new SecretProject(cluster, id, apiKey);
  }

  /** Stores the secret through one node. Retries while the cluster has no leader. */
  put(node: ClusterNode, value: string): Promise<NodeResponse> {
    return eventually(`${node.id} accepts or rejects the secret`, async (seen) => {
      const path = `/v1/projects/${this.id}/secrets/password`;
      const reply = await this.cluster.admin.send(node.url, 'PUT', path, { body: { value } });
      seen(replyText(reply));
      return reply.type === 'response' && isFinal(reply) && reply;
    });
  }

  /** Returns the value that a service gets from the node, or the problem code. */
  async read(node: ClusterNode): Promise<unknown> {
    const { body } = await eventually(`${node.id} serves or rejects the read`, async () => {
      const reply = await send(node.url, { method: 'GET', path: `/v1/read/${this.apiKey}/db`, timeoutMs: 10_000 });
      return reply.type === 'response' && isFinal(reply) && reply;
    });
    return body['content'] ?? body['code'];
  }
}

const isFinal = ({ status, body }: NodeResponse): boolean => status < 500 || body['code'] === 'secrets-key-missing';

/** Waits until the encryption check in /ready contains this text and all other checks pass. Returns the HTTP status. */
export function untilKeyCheck(node: ClusterNode, text: string): Promise<number> {
  return eventually(`/ready of ${node.id} reports ${text}`, async (seen) => {
    const reply = await send(node.url, { method: 'GET', path: '/ready', timeoutMs: 2_000 });
    seen(replyText(reply));
    if (reply.type !== 'response') return undefined;
    const { encryption, ...others } = (reply.body['checks'] ?? {}) as Record<string, Record<string, string>>;
    const areOthersOk = Object.values(others).every(({ status }) => status === 'ok');
    return areOthersOk && encryption?.['detail']?.includes(text) === true && reply.status;
  });
}
