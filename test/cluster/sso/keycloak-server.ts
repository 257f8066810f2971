import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { type ProviderAccount, providerClient } from '../../support/access/identity-provider';

/** Keycloak builds itself at its first start, which takes minutes on a busy machine. */
const startTimeoutMs = 720_000;

const version = '26.5.6';
const run = promisify(execFile);

/** A real Keycloak from Maven Central on loopback, configured as in docs/admin/sso.md. */
export class KeycloakServer {
  /** Changes take effect with `save`. */
  readonly accounts = new Map<string, ProviderAccount>();
  readonly issuer: string;

  private constructor(
    private readonly url: string,
    private readonly child: ChildProcess,
    private readonly directory: string,
  ) {
    this.issuer = `${url}/realms/company`;
  }

  static async start(publicUrl: string): Promise<KeycloakServer> {
    const directory = mkdtempSync(join(tmpdir(), 'keycloak-'));
    const artifact = `-Dartifact=org.keycloak:keycloak-quarkus-dist:${version}:tar.gz`;
    await run('mvn', ['-q', '-B', 'dependency:copy', artifact, `-DoutputDirectory=${directory}`], { cwd: directory });
    await run('tar', ['xzf', `keycloak-quarkus-dist-${version}.tar.gz`], { cwd: directory });
    const port = await freePort();
    const script = join(directory, `keycloak-${version}`, 'bin', 'kc.sh');
    const child = spawn(script, ['start-dev', '--http-host=127.0.0.1', `--http-port=${port}`], {
      env: { ...process.env, KC_BOOTSTRAP_ADMIN_USERNAME: 'admin', KC_BOOTSTRAP_ADMIN_PASSWORD: 'admin' },
      // In its own process group, so that `close` also reaches the JVM that the script starts.
      detached: true,
    });
    const server = new KeycloakServer(`http://127.0.0.1:${port}`, child, directory);
    try {
      let output = '';
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (part: Buffer) => (output += String(part)));
      await eventually(
        'Keycloak has started',
        (seen) => {
          if (child.exitCode !== null) throw new Error(`Keycloak exited:\n${output}`);
          return seen(output).includes('Listening on');
        },
        startTimeoutMs,
      );
      await server.#admin('POST', '', realm(publicUrl));
      return server;
    } catch (error) {
      await server.close();
      throw error;
    }
  }

  async close(): Promise<void> {
    if (this.child.pid !== undefined && this.child.exitCode === null) {
      process.kill(-this.child.pid, 'SIGKILL');
      await once(this.child, 'exit');
    }
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Creates the user from its entry in `accounts`. The email address is unverified, which is Keycloak's default. */
  async save(login: string): Promise<void> {
    const { email, groups } = this.accounts.get(login) ?? {};
    const credentials = [{ type: 'password', value: 'any' }];
    const user = { username: login, email, groups, firstName: 'Ada', lastName: 'Lovelace', enabled: true, credentials };
    await this.#admin('POST', '/company/users', user);
  }

  async remove(login: string): Promise<void> {
    await this.#admin('DELETE', await this.#pathOf(login));
  }

  async disable(login: string): Promise<void> {
    await this.#admin('PUT', await this.#pathOf(login), { enabled: false });
  }

  async leaveGroups(login: string): Promise<void> {
    const path = `${await this.#pathOf(login)}/groups`;
    for (const { id } of await this.#list(path)) await this.#admin('DELETE', `${path}/${id}`);
  }

  async revokeOfflineTokens(login: string): Promise<void> {
    await this.#admin('DELETE', `${await this.#pathOf(login)}/consents/${providerClient.id}`);
  }

  async #pathOf(login: string): Promise<string> {
    const [user] = await this.#list(`/company/users?exact=true&username=${login}`);
    return `/company/users/${user?.id}`;
  }

  async #list(path: string): Promise<readonly { readonly id: string }[]> {
    return JSON.parse(await this.#admin('GET', path)) as { readonly id: string }[];
  }

  async #admin(method: string, path: string, body?: object): Promise<string> {
    const login = await fetch(`${this.url}/realms/master/protocol/openid-connect/token`, {
      method: 'POST',
      body: new URLSearchParams({
        grant_type: 'password',
        client_id: 'admin-cli',
        username: 'admin',
        password: 'admin',
      }),
    });
    const { access_token: token } = (await login.json()) as { readonly access_token: string };
    const response = await fetch(`${this.url}/admin/realms${path}`, {
      method,
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      ...(body && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`Keycloak returned ${response.status} for ${method} ${path}: ${text}`);
    return text;
  }
}

const realm = (publicUrl: string): object => ({
  realm: 'company',
  enabled: true,
  groups: [{ name: 'operators' }],
  clients: [
    {
      clientId: providerClient.id,
      secret: providerClient.secret,
      redirectUris: [`${publicUrl}/console/session/callback`],
      protocolMappers: [
        {
          name: 'groups',
          protocol: 'openid-connect',
          protocolMapper: 'oidc-group-membership-mapper',
          config: { 'claim.name': 'groups', 'full.path': 'false', 'id.token.claim': 'true' },
        },
      ],
    },
  ],
});
