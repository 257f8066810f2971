import { eventually } from '../../support/common/eventually';
import { type NodeResponse, replyText, send } from '../clients/request';
import { createProject } from '../clients/workload';
import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { hangTimeoutMs } from '../timeout';

type Body = NodeResponse['body'];

interface Times {
  readonly publishAt?: string;
  readonly until?: string;
}

/** A project that requires one approval. The administrator opens change requests, and a reviewer approves them. */
export class ProtectedProject {
  /** The hash of each change request at the time it was opened. */
  readonly #hashes = new Map<string, unknown>();

  private constructor(
    private readonly cluster: ClusterOfProcesses,
    readonly id: string,
    private readonly schemaId: string,
    private readonly reviewerToken: string,
  ) {}

  static async create(cluster: ClusterOfProcesses): Promise<ProtectedProject> {
    const { admin } = cluster;
    const { projectId, schemaId } = await createProject(admin, 'protected', []);
    const credentials = { email: 'reviewer@example.com', password: 'a password that is long enough' };
    const { id: userId } = await admin.do('POST', '/v1/users', credentials);
    await admin.do('POST', `/v1/projects/${projectId}/roles`, { userId, role: 'admin' });
    await admin.do('PUT', `/v1/projects/${projectId}/protection`, { approvals: 1 });
    const { accessToken } = await admin.do('POST', '/v1/auth/login', credentials);
    return new ProtectedProject(cluster, projectId, schemaId, String(accessToken));
  }

  async create(key: string, content: object): Promise<void> {
    const id = await this.#open({ key, operation: 'create', schemaId: this.schemaId, content });
    await this.approve(id);
    await this.publish(id);
  }

  read(key: string): Promise<Body> {
    return this.cluster.admin.do('GET', `/v1/projects/${this.id}/configs/${key}`);
  }

  /** Opens a change request for the whole config, and returns its ID. */
  async open(key: string, content: object, times: Times = {}): Promise<string> {
    const { version: expectedVersion } = await this.read(key);
    return this.#open({ key, operation: 'update', content, expectedVersion }, times);
  }

  async openApproved(key: string, content: object, times: Times = {}): Promise<string> {
    const id = await this.open(key, content, times);
    await this.approve(id);
    return id;
  }

  async publishNew(key: string, content: object, times: Times = {}): Promise<string> {
    const id = await this.openApproved(key, content, times);
    await this.publish(id);
    return id;
  }

  async publishPatch(key: string, patch: readonly object[], times: Times = {}): Promise<string> {
    const id = await this.#open({ key, operation: 'patch', patch }, times);
    await this.approve(id);
    await this.publish(id);
    return id;
  }

  async approve(id: string, node?: ClusterNode): Promise<void> {
    await this.#asReviewer(node, 'POST', `/v1/requests/${id}/approve`, { hash: this.hashOf(id) });
  }

  async publish(id: string, node?: ClusterNode): Promise<void> {
    await this.#asReviewer(node, 'POST', `/v1/requests/${id}/publish`, { hash: this.hashOf(id) });
  }

  hashOf(id: string): unknown {
    return this.#hashes.get(id);
  }

  /** Returns the fields of all change requests that an upgrade must not change, as this node reports them. */
  async listRequests(node: ClusterNode): Promise<readonly Body[]> {
    const requests: Body[] = [];
    for (const id of this.#hashes.keys()) {
      const request = await this.#asReviewer(node, 'GET', `/v1/requests/${id}`);
      const { state, hash, approvals, approvalsNeeded, publishAt, until, isBehind } = request;
      requests.push({ id, state, hash, approvals, approvalsNeeded, publishAt, until, isBehind });
    }
    return requests;
  }

  /** Returns the total number of versions of all configs. */
  async countVersions(node: ClusterNode): Promise<number> {
    const { items } = await this.#asReviewer(node, 'GET', `/v1/projects/${this.id}/configs?limit=200`);
    return (items as readonly { readonly version: number }[]).reduce((sum, { version }) => sum + version, 0);
  }

  /** Returns the number of versions as soon as it exceeds `count`. */
  waitForVersionsAbove(node: ClusterNode, count: number): Promise<number> {
    return eventually('a config gets a new version', async () => {
      const current = await this.countVersions(node);
      return current > count && current;
    });
  }

  async #open(item: object, times: Times = {}): Promise<string> {
    const body = { title: 'Edit', items: [{ projectId: this.id, ...item }], ...times };
    const { id, hash } = await this.cluster.admin.do('POST', '/v1/requests', body);
    this.#hashes.set(String(id), hash);
    return String(id);
  }

  async #asReviewer(node: ClusterNode | undefined, method: string, path: string, body?: object): Promise<Body> {
    const { url } = node ?? (await this.cluster.leader());
    const headers = { authorization: `Bearer ${this.reviewerToken}` };
    const reply = await send(url, { method, path, body, headers, timeoutMs: hangTimeoutMs });
    if (reply.type === 'response' && reply.status < 300) return reply.body;
    throw new Error(`${method} ${path}: ${replyText(reply)}`);
  }
}
