import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { Administrator } from '../clients/administrator';
import { trust } from '../clients/request';
import { type ClusterStatus, describeDifference, statusIn } from '../processes/cluster-status';
import type { Authority, RotatedCluster } from '../rotation/rotation';
import { Machine } from './machine';
import { OperatorShell } from './operator-shell';
import { joinSetting, Server } from './server';
import { LeakScanner } from './leak-scanner';

/** A cluster that is installed by following the manual: its simulated servers and the operator's shell. */
export class InstalledCluster implements RotatedCluster<Server> {
  readonly machine = new Machine();
  readonly shell = new OperatorShell(this.machine.home, (commands) =>
    commands.replaceAll('10.0.0.', this.machine.network).replaceAll('/opt/config-guardian', this.machine.opt),
  );
  readonly leakScanner = new LeakScanner(this.machine.directory);
  readonly admin = new Administrator(
    () => this.nodes.filter(({ isRunning }) => isRunning).map(({ url }) => url),
    () => this.secret('admin-password'),
  );
  nodes: readonly Server[] = [];
  readonly #all: Server[] = [];

  /** Reads a file from the secrets directory. */
  secret(name: string): string {
    return readFileSync(join(this.machine.home, 'config-guardian-secrets', name), 'utf8').trim();
  }

  /** Registers the current secrets with the leak scanner, and trusts the API's CA. */
  registerSecrets(): void {
    const shared = ['cluster-secret', 'admin-password', 'jwt-secrets', 'password-peppers', 'secrets-keys'];
    this.leakScanner.register(...shared.flatMap((name) => this.secret(name).split(',')));
    for (const { number } of this.nodes) this.#registerKeys(number);
    trust(this.secret('api-ca.crt'));
  }

  /** Installs and configures server n, without starting it. */
  async server(n: number, members?: string): Promise<Server> {
    const server = new Server(this.machine, n);
    this.#all.push(server);
    this.#registerKeys(n);
    await server.install();
    await server.configure(members);
    return server;
  }

  /** Installs server n, configured to join the cluster of server `member`. */
  joiningServer(n: number, member: number): Promise<Server> {
    return this.server(n, joinSetting(member));
  }

  async status(node: Server): Promise<ClusterStatus | undefined> {
    const reply = await this.admin.send(node.url, 'GET', '/v1/cluster?consistency=local');
    return reply.type === 'response' && reply.status === 200 ? statusIn(reply) : undefined;
  }

  async caughtUp(nodes: readonly Server[]): Promise<void> {
    await eventually(`${nodes.map(({ id }) => id).join()} have the same state`, async () => {
      const statuses = (await Promise.all(nodes.map((node) => this.status(node)))).filter((one) => one !== undefined);
      return statuses.length === nodes.length && describeDifference(statuses) === undefined;
    });
  }

  /** The CA that is currently in the secrets directory. */
  authority(use: 'api' | 'peer'): Authority {
    return {
      ca: `${this.secret(`${use}-ca.crt`)}\n`,
      issue: async (host) => {
        const n = Number(host.split('.').at(-1));
        await this.shell.run(`issue ${n}`);
        this.#registerKeys(n);
        const [cert, key] = [`${use}.crt`, `${use}.key`].map((name) => `${this.secret(`server-${n}/${name}`)}\n`);
        return { cert: cert!, key: key! };
      },
    };
  }

  async put(nodeId: string, name: string, text: string): Promise<void> {
    await this.nodes.find(({ id }) => id === nodeId)!.put(name, text);
  }

  async close(): Promise<void> {
    this.shell.close();
    this.leakScanner.close();
    await Promise.all(this.#all.map((server) => server.stop().catch(() => undefined)));
    await this.machine.close();
  }

  /** Registers one line of each private key with the leak scanner. The second line is unique to the key. */
  #registerKeys(n: number): void {
    for (const use of ['api', 'peer'])
      this.leakScanner.register(this.secret(`server-${n}/${use}.key`).split('\n')[2] ?? '');
  }
}
