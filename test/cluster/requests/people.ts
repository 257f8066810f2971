import { setTimeout as wait } from 'node:timers/promises';
import type { Chance } from '../../sim/chance';
import type { Administrator } from '../clients/administrator';
import type { ConfigPlace, Target } from '../clients/config-client';
import type { Answer, Reply } from '../clients/request';
import { send } from '../clients/request';
import type { ClusterNode } from '../processes/cluster-node';
import type { Trail } from './agreed-changes';

interface Person {
  readonly userId: string;
  readonly token: string;
}

interface Seen {
  readonly id: string;
  readonly hash: string;
}

const password = 'a password that is long enough';
const people = 3;

/**
 * Simulated users who open, edit, approve and publish change requests for a protected project in random order, and try
 * every way to bypass protection. Each occasionally loses their role.
 */
export class People {
  readonly faults: string[] = [];
  readonly #hashes: Seen[] = [];
  #members: readonly Person[] = [];
  #isStopped = false;
  #running: Promise<unknown> = Promise.resolve();
  #written = 0;

  constructor(
    private readonly place: ConfigPlace,
    private readonly targets: () => readonly Target[],
    private readonly admin: Administrator,
    private readonly chance: Chance,
  ) {}

  /** Creates the configs and users, and then protects the project. */
  async start(): Promise<void> {
    const { projectId, schemaId, keys } = this.place;
    for (const key of keys)
      await this.admin.do('POST', `/v1/projects/${projectId}/configs`, { key, schemaId, content: { n: 0 } });
    const members: Person[] = [];
    for (let n = 0; n < people; n++) {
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

  async #work(person: Person): Promise<void> {
    while (!this.#isStopped) {
      const kind = this.chance.next();
      if (kind < 0.3) await this.#ask(person);
      else if (kind < 0.85) await this.#decide(person);
      else await this.#tryAlone(person);
      await wait(this.chance.below(10));
    }
  }

  async #changeRoles(): Promise<void> {
    while (!this.#isStopped) {
      await wait(100 + this.chance.below(300));
      const { userId } = this.chance.pick(this.#members) as Person;
      const path = `/v1/projects/${this.place.projectId}/roles`;
      await this.admin.do('DELETE', `${path}/${userId}`);
      await wait(this.chance.below(100));
      await this.admin.do('POST', path, { userId, role: 'admin' });
    }
  }

  /** Builds a change for a random config, based on its current version. */
  async #anItem(person: Person): Promise<object | undefined> {
    const key = this.chance.pick(this.place.keys) ?? '';
    const path = `/v1/projects/${this.place.projectId}/configs/${key}`;
    const found = await this.#send(person, 'GET', path);
    const { projectId, schemaId } = this.place;
    if (found?.status === 404)
      return { projectId, key, operation: 'create', schemaId, content: { n: ++this.#written } };
    if (found?.status !== 200) return undefined;
    const expectedVersion = found.body['version'];
    if (this.chance.happens(0.15)) return { projectId, key, operation: 'delete', expectedVersion };
    return { projectId, key, operation: 'update', expectedVersion, content: { n: ++this.#written } };
  }

  async #ask(person: Person): Promise<void> {
    const item = await this.#anItem(person);
    if (item) this.#note(await this.#send(person, 'POST', '/v1/requests', { title: 'one more', items: [item] }));
  }

  /** Acts on a change request using a previously seen hash, which may be outdated. */
  async #decide(person: Person): Promise<void> {
    const seen = this.chance.pick(this.#hashes.slice(-12));
    if (!seen) return;
    const path = `/v1/requests/${seen.id}`;
    const kind = this.chance.next();
    if (kind < 0.2) {
      const item = await this.#anItem(person);
      if (item) this.#note(await this.#send(person, 'PUT', path, { title: 'edited', items: [item] }));
      return;
    }
    const decision = kind < 0.6 ? 'approve' : kind < 0.95 ? 'publish' : 'reject';
    // Publishing always uses a freshly read hash.
    const now = decision === 'publish' ? this.#note(await this.#send(person, 'GET', path)) : seen;
    if (now) await this.#send(person, 'POST', `${path}/${decision}`, { hash: now.hash });
  }

  async #tryAlone(person: Person): Promise<void> {
    const item = (await this.#anItem(person)) as Readonly<Record<string, unknown>> | undefined;
    if (!item) return;
    const { key, operation, expectedVersion, content, schemaId } = item;
    const configs = `/v1/projects/${this.place.projectId}/configs`;
    const urgent = this.chance.happens(0.1) ? { emergency: 'Production is down.' } : {};
    const last = Number(expectedVersion) - 1;
    if (this.chance.happens(0.3)) await this.#send(person, 'POST', '/v1/changesets', { title: 'alone', items: [item] });
    else if (operation === 'create') await this.#send(person, 'POST', configs, { key, schemaId, content, ...urgent });
    else if (operation === 'delete') await this.#send(person, 'DELETE', `${configs}/${String(key)}`);
    else if (this.chance.happens(0.5) && last > 0)
      await this.#send(person, 'POST', `${configs}/${String(key)}/rollback`, { targetVersion: last, expectedVersion });
    else await this.#send(person, 'PUT', `${configs}/${String(key)}`, { content, expectedVersion, ...urgent });
  }

  #note(answer: Answer | undefined): Seen | undefined {
    const { id, hash } = answer?.body ?? {};
    if (typeof id !== 'string' || typeof hash !== 'string') return undefined;
    this.#hashes.push({ id, hash });
    return { id, hash };
  }

  async #send({ token }: Person, method: string, path: string, body?: object): Promise<Answer | undefined> {
    const url = this.chance.pick(this.targets())?.url ?? '';
    const headers = { authorization: `Bearer ${token}` };
    const reply: Reply = await send(url, { method, path, body, headers, timeoutMs: 5_000 });
    if (reply.type !== 'answer') return undefined;
    if (reply.status === 500) this.faults.push(`${method} ${path}: ${JSON.stringify(reply.body)}`);
    return reply;
  }
}

/** Reads the stored history of the protected project. */
export async function trailOf(node: ClusterNode, projectId: string): Promise<Trail> {
  const [protection] = await node.query(
    `SELECT min(index)::float8 AS index FROM audit_records WHERE command = 'protection.set@1' AND project_id = '${projectId}'`,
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
  return { since: Number(protection?.['index']), versions, events, roles } as unknown as Trail;
}
