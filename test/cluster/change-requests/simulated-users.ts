import { setTimeout as wait } from 'node:timers/promises';
import type { Random } from '../../sim/random';
import type { Administrator } from '../clients/administrator';
import type { TestedProject, Target } from '../clients/config-client';
import { type NodeResponse, type Reply, send } from '../clients/request';
import type { ClusterNode } from '../processes/cluster-node';
import type { ProtectionHistory } from './protection-checker';

/** Every deletion has this risk while a node is down. */
const accept = '?accept=deletes-followed-config';

interface SimulatedUser {
  readonly userId: string;
  readonly token: string;
}

interface RequestVersion {
  readonly id: string;
  readonly hash: string;
}

const password = 'a password that is long enough';
const userCount = 3;

/**
 * Simulated users who open, edit, approve and publish change requests for a protected project in random order, and try
 * every way to bypass protection. Each occasionally loses their role.
 */
export class SimulatedUsers {
  readonly faults: string[] = [];
  readonly #seenVersions: RequestVersion[] = [];
  #members: readonly SimulatedUser[] = [];
  #isStopped = false;
  #running: Promise<unknown> = Promise.resolve();
  #writeCount = 0;

  constructor(
    private readonly project: TestedProject,
    private readonly targets: () => readonly Target[],
    private readonly admin: Administrator,
    private readonly random: Random,
  ) {}

  /** Creates the configs and users, and then protects the project. */
  async start(): Promise<void> {
    const { projectId, schemaId, keys } = this.project;
    for (const key of keys)
      await this.admin.do('POST', `/v1/projects/${projectId}/configs`, { key, schemaId, content: { n: 0 } });
    const members: SimulatedUser[] = [];
    for (let n = 0; n < userCount; n++) {
      const email = `person-${n}@example.com`;
      const userId = String((await this.admin.do('POST', '/v1/users', { email, password }))['id']);
      const { accessToken } = await this.admin.do('POST', '/v1/auth/login', { email, password });
      members.push({ userId, token: String(accessToken) });
      await this.admin.do('POST', `/v1/projects/${projectId}/roles`, { userId, role: 'admin' });
    }
    this.#members = members;
    await this.admin.do('PUT', `/v1/projects/${projectId}/protection`, { approvals: 1 });
    this.#running = Promise.all([...members.map((member) => this.#work(member)), this.#changeRoles()]);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #work(user: SimulatedUser): Promise<void> {
    while (!this.#isStopped) {
      const kind = this.random.next();
      if (kind < 0.3) await this.#openRequest(user);
      else if (kind < 0.85) await this.#decide(user);
      else await this.#tryDirectChange(user);
      await wait(this.random.below(10));
    }
  }

  /** Revokes a role between an approval and the publication, which random steps alone rarely do. */
  async #changeRoles(): Promise<void> {
    while (!this.#isStopped) {
      await wait(100 + this.random.below(300));
      const [author, approver] = this.random.shuffle(this.#members) as [SimulatedUser, SimulatedUser];
      const { userId } = approver;
      const opened = await this.#openRequest(author);
      if (opened) await this.#send(approver, 'POST', `/v1/requests/${opened.id}/approve`, { hash: opened.hash });
      const path = `/v1/projects/${this.project.projectId}/roles`;
      await this.admin.do('DELETE', `${path}/${userId}`);
      if (opened) await this.#send(author, 'POST', `/v1/requests/${opened.id}/publish`, { hash: opened.hash });
      await wait(this.random.below(100));
      await this.admin.do('POST', path, { userId, role: 'admin' });
    }
  }

  /** Builds a change for a random config, based on its current version. */
  async #anItem(user: SimulatedUser): Promise<object | undefined> {
    const key = this.random.pick(this.project.keys) ?? '';
    const path = `/v1/projects/${this.project.projectId}/configs/${key}`;
    const response = await this.#send(user, 'GET', path);
    const { projectId, schemaId } = this.project;
    if (response?.status === 404)
      return { projectId, key, operation: 'create', schemaId, content: { n: ++this.#writeCount } };
    if (response?.status !== 200) return undefined;
    const expectedVersion = response.body['version'];
    if (this.random.happens(0.15)) return { projectId, key, operation: 'delete', expectedVersion };
    return { projectId, key, operation: 'update', expectedVersion, content: { n: ++this.#writeCount } };
  }

  async #openRequest(user: SimulatedUser): Promise<RequestVersion | undefined> {
    const item = await this.#anItem(user);
    return (
      item &&
      this.#remember(await this.#send(user, 'POST', `/v1/requests${accept}`, { title: 'one more', items: [item] }))
    );
  }

  /** Acts on a change request using a previously seen hash, which may be outdated. */
  async #decide(user: SimulatedUser): Promise<void> {
    const requestVersion = this.random.pick(this.#seenVersions.slice(-12));
    if (!requestVersion) return;
    const path = `/v1/requests/${requestVersion.id}`;
    const kind = this.random.next();
    if (kind < 0.2) {
      const item = await this.#anItem(user);
      const edit = { title: 'edited', items: [item], hash: requestVersion.hash };
      if (item) this.#remember(await this.#send(user, 'PUT', `${path}${accept}`, edit));
      return;
    }
    const decision = kind < 0.6 ? 'approve' : kind < 0.95 ? 'publish' : 'reject';
    // Publishing always uses a freshly read hash.
    const current = decision === 'publish' ? this.#remember(await this.#send(user, 'GET', path)) : requestVersion;
    const action = decision === 'publish' ? `publish${accept}` : decision;
    if (current) await this.#send(user, 'POST', `${path}/${action}`, { hash: current.hash });
  }

  async #tryDirectChange(user: SimulatedUser): Promise<void> {
    const item = (await this.#anItem(user)) as Readonly<Record<string, unknown>> | undefined;
    if (!item) return;
    const { key, operation, expectedVersion, content, schemaId } = item;
    const configs = `/v1/projects/${this.project.projectId}/configs`;
    const emergency = this.random.happens(0.1) ? { emergency: 'Production is down.' } : {};
    const previousVersion = Number(expectedVersion) - 1;
    if (this.random.happens(0.3))
      await this.#send(user, 'POST', `/v1/changesets${accept}`, { title: 'alone', items: [item] });
    else if (operation === 'create') await this.#send(user, 'POST', configs, { key, schemaId, content, ...emergency });
    else if (operation === 'delete') await this.#send(user, 'DELETE', `${configs}/${String(key)}${accept}`);
    else if (this.random.happens(0.5) && previousVersion > 0)
      await this.#send(user, 'POST', `${configs}/${String(key)}/rollback`, {
        targetVersion: previousVersion,
        expectedVersion,
      });
    else await this.#send(user, 'PUT', `${configs}/${String(key)}`, { content, expectedVersion, ...emergency });
  }

  #remember(response: NodeResponse | undefined): RequestVersion | undefined {
    const { id, hash } = response?.body ?? {};
    if (typeof id !== 'string' || typeof hash !== 'string') return undefined;
    this.#seenVersions.push({ id, hash });
    return { id, hash };
  }

  async #send(
    { token }: SimulatedUser,
    method: string,
    path: string,
    body?: object,
  ): Promise<NodeResponse | undefined> {
    const url = this.random.pick(this.targets())?.url ?? '';
    const headers = { authorization: `Bearer ${token}` };
    const reply: Reply = await send(url, { method, path, body, headers, timeoutMs: 5_000 });
    if (reply.type !== 'response') return undefined;
    if (reply.status === 500) this.faults.push(`${method} ${path}: ${JSON.stringify(reply.body)}`);
    return reply;
  }
}

/** Reads the stored history of the protected project. */
export async function readProtectionHistory(node: ClusterNode, projectId: string): Promise<ProtectionHistory> {
  const [protection] = await node.query(
    `SELECT min(index)::float8 AS index FROM audit_records WHERE command LIKE 'protection.set@%' AND project_id = '${projectId}'`,
  );
  const versions = await node.query(
    `SELECT key, version, CASE WHEN content IS NULL THEN NULL ELSE schema_id || content END AS value, mod_index::float8 AS index
      FROM config_revisions WHERE project_id = '${projectId}' ORDER BY mod_index`,
  );
  const events = await node.query(
    `SELECT request_id AS "requestId", type, actor_id AS "actorId", index::float8 AS index
      FROM request_events WHERE project_id = '${projectId}' ORDER BY index`,
  );
  const roles = await node.query(
    `SELECT subject_id AS "userId", command LIKE 'role.grant@%' AS "isMember", index::float8 AS index FROM audit_records
      WHERE project_id = '${projectId}' AND command LIKE 'role.%' AND outcome = 'applied' ORDER BY index`,
  );
  return { since: Number(protection?.['index']), versions, events, roles } as unknown as ProtectionHistory;
}
