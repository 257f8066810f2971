import { randomBytes, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { eventually } from '../../support/common/eventually';
import { queryOnce } from '../../support/postgres/postgres-directory';
import type { Administrator } from '../clients/administrator';
import { send, trust } from '../clients/request';
import type { RetryingReader } from '../clients/retrying-reader';
import type { RetryingWriter } from '../clients/retrying-writer';
import type { PasswordPostgres } from '../processes/password-postgres';

const guide = readFileSync('docs/security/rotation.md', 'utf8').replaceAll(/^ *```[^]*?^ *```$/gm, '');

export const aSecret = (): string => randomBytes(24).toString('base64url');

interface Certificate {
  readonly cert: string;
  readonly key: string;
}

/** A certificate authority. */
export interface Authority {
  readonly ca: string;
  issue(host: string): Certificate | Promise<Certificate>;
}

/** A node that reads all its secrets from files. */
export interface RotatedNode {
  readonly id: string;
  readonly url: string;
  readonly log: string;
  stop(): Promise<void>;
  /** Resolves when it is ready. */
  start(): Promise<void>;
}

export interface RotatedCluster<Node extends RotatedNode> {
  readonly admin: Administrator;
  readonly nodes: readonly Node[];
  caughtUp(nodes: readonly Node[]): Promise<void>;
}

/** Replaces a node's secret files. */
export interface SecretFileWriter {
  put(nodeId: string, name: string, text: string): unknown;
}

/** The old and new value of each secret. JWT secrets and peppers have the form `kid:secret`. */
export interface SharedSecrets {
  readonly tokens: readonly [string, string];
  readonly cluster: readonly [string, string];
  readonly peppers: readonly [string, string];
}

/** Returns the guide's SQL statement that starts with this prefix, with the password filled in. */
function documentedSql(prefix: string, password = ''): string {
  const snippets = [...guide.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code.replace(/\s+/g, ' '));
  const sql = snippets.find((code) => code.startsWith(prefix));
  if (sql === undefined) throw new Error(`the guide has no ${prefix}`);
  return sql.replace("'...'", `'${password}'`);
}

/** Follows the rotation guide while clients keep sending requests. */
export class Rotation<Node extends RotatedNode> {
  constructor(
    private readonly cluster: RotatedCluster<Node>,
    private readonly files: SecretFileWriter,
    private readonly clients: readonly (RetryingWriter | RetryingReader)[],
  ) {}

  async put(name: string, text: string): Promise<void> {
    for (const { id } of this.cluster.nodes) await this.files.put(id, name, text);
  }

  /** Restarts the nodes one by one, and calls `after` after each restart. */
  async rollingRestart(after: () => Promise<unknown> = () => Promise.resolve()): Promise<void> {
    for (const node of this.cluster.nodes) {
      await this.restart(node);
      await after();
    }
  }

  async restart(node: Node): Promise<void> {
    await this.waitForClients();
    await node.stop();
    await node.start();
    await this.cluster.caughtUp(this.cluster.nodes);
  }

  /** Waits until every client has received another response. */
  async waitForClients(): Promise<void> {
    await Promise.all(this.clients.map((client) => client.next()));
  }

  /** Rotates the shared secrets together. The old pepper stays, because password hashes still use it. */
  async rotateSharedSecrets({ tokens, cluster, peppers }: SharedSecrets): Promise<void> {
    const { admin } = this.cluster;
    const first = await admin.newTokens();
    const writeFiles = async (order: readonly (0 | 1)[]): Promise<void> => {
      await this.put('jwt-secrets', order.map((n) => tokens[n]).join());
      await this.put('cluster-secret', order.map((n) => cluster[n]).join());
      await this.put('password-peppers', (order.length > 1 ? order : ([1, 0] as const)).map((n) => peppers[n]).join());
    };
    await writeFiles([0, 1]);
    // Every node must accept every other node's tokens, because the writers send each token to all nodes.
    await this.rollingRestart(() => admin.logIn());
    await writeFiles([1, 0]);
    await this.rollingRestart(() => admin.logIn());
    for (const node of this.cluster.nodes) expect(await this.#acceptsToken(node, first.accessToken)).toBe(true);
    // The first token has not expired, so its rejection proves that the old secret is gone.
    await admin.logIn();
    await writeFiles([1]);
    await this.rollingRestart();
    for (const node of this.cluster.nodes) expect(await this.#acceptsToken(node, first.accessToken)).toBe(false);
    const renewed = await admin.do('POST', '/v1/auth/refresh', { refreshToken: first.refreshToken });
    for (const node of this.cluster.nodes)
      expect(await this.#acceptsToken(node, String(renewed['accessToken']))).toBe(true);
  }

  /** Switches to a second database role, and back to the first. */
  async rotateDatabaseRole(node: Node, database: PasswordPostgres, old: string): Promise<void> {
    const [passwordB, newPasswordA] = [aSecret(), aSecret()];
    await database.administer(documentedSql('CREATE ROLE cg_b', passwordB));
    await database.administer(documentedSql('ALTER ROLE cg_b SET role'));
    await this.#restartWith(node, database.url('cg_b', passwordB));
    await database.administer(documentedSql('ALTER ROLE cg_a NOLOGIN'));
    expect(await canConnect(database.url('cg_a', old))).toBe(false);
    await this.#expectOwnedByFirstRole(database);

    await database.administer(documentedSql('ALTER ROLE cg_a LOGIN', newPasswordA));
    await this.#restartWith(node, database.url('cg_a', newPasswordA));
    await database.administer(documentedSql('DROP ROLE cg_b'));
    expect(await canConnect(database.url('cg_b', passwordB))).toBe(false);
    await this.#expectOwnedByFirstRole(database);
  }

  /** Replaces the password without a second role. */
  async rotateDatabasePassword(node: Node, database: PasswordPostgres, old: string): Promise<void> {
    const fresh = aSecret();
    await this.files.put(node.id, 'database-url', database.url('cg_a', fresh));
    await database.administer(documentedSql('ALTER ROLE cg_a PASSWORD', fresh));
    await this.restart(node);
    expect(await canConnect(database.url('cg_a', old))).toBe(false);
  }

  /** Issues new API certificates from the same CA. */
  async renewApiCertificates(authority: Authority): Promise<void> {
    for (const node of this.cluster.nodes) await this.#installApiCertificate(node, authority);
  }

  async changeApiAuthority(old: Authority, fresh: Authority): Promise<void> {
    trust(old.ca, fresh.ca);
    await this.renewApiCertificates(fresh);
    trust(fresh.ca);
    await this.waitForClients();
  }

  async renewPeerCertificates(authority: Authority): Promise<void> {
    await this.#waitForReload(async () => {
      for (const node of this.cluster.nodes) await this.#putPair(node, 'peer', authority);
    });
  }

  async changePeerAuthority(old: Authority, fresh: Authority): Promise<void> {
    await this.#waitForReload(() => this.put('peer-ca.crt', old.ca + fresh.ca));
    await this.renewPeerCertificates(fresh);
    await this.#waitForReload(() => this.put('peer-ca.crt', fresh.ca));
  }

  /** Installs a new certificate from this CA, and waits until the node serves it. */
  async #installApiCertificate(node: Node, authority: Authority): Promise<void> {
    const cert = await this.#putPair(node, 'api', authority);
    const expected = new X509Certificate(cert).fingerprint256;
    await eventually(`${node.id} serves its new certificate`, async () => (await servedFingerprint(node)) === expected);
    await this.waitForClients();
  }

  async #putPair({ id, url }: Node, use: 'api' | 'peer', authority: Authority): Promise<string> {
    const { cert, key } = await authority.issue(new URL(url).hostname);
    await this.files.put(id, `${use}.crt`, cert);
    await this.files.put(id, `${use}.key`, key);
    return cert;
  }

  /** Changes the files, and waits until every node has logged the reload. */
  async #waitForReload(writeFiles: () => Promise<void>): Promise<void> {
    const line = 'RAFT_TLS_CERT: loaded a new certificate';
    const count = ({ log }: Node): number => log.split(line).length;
    const before = this.cluster.nodes.map((node) => ({ node, lines: count(node) }));
    await writeFiles();
    for (const { node, lines } of before)
      await eventually(`${node.id} reloads its certificate`, () => count(node) > lines);
    await this.waitForClients();
  }

  async #restartWith(node: Node, databaseUrl: string): Promise<void> {
    await this.files.put(node.id, 'database-url', databaseUrl);
    await this.restart(node);
  }

  async #acceptsToken(node: Node, token: string): Promise<boolean> {
    const headers = { authorization: `Bearer ${token}` };
    const reply = await send(node.url, { method: 'GET', path: '/v1/auth/me', headers, timeoutMs: 5_000 });
    if (reply.type !== 'response' || ![200, 401].includes(reply.status)) throw new Error(JSON.stringify(reply));
    return reply.status === 200;
  }

  async #expectOwnedByFirstRole(database: PasswordPostgres): Promise<void> {
    const owners = await database.query("SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'");
    expect(owners).toEqual([{ tableowner: 'cg_a' }]);
  }
}

const canConnect = (url: string): Promise<boolean> =>
  queryOnce(url, 'SELECT 1').then(
    () => true,
    () => false,
  );

/** The fingerprint of the certificate that the node serves to a new connection. */
function servedFingerprint({ url }: RotatedNode): Promise<string> {
  const { hostname: host, port } = new URL(url);
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port: Number(port), rejectUnauthorized: false }, () => {
      resolve(socket.getPeerCertificate().fingerprint256);
      socket.destroy();
    });
    socket.once('error', reject);
  });
}
