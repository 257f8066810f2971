import { findShellBlock, substitute } from './shell-blocks';
import type { InstalledCluster } from './installed-cluster';
import type { Server } from './server';

const backupGuide = 'docs/operate/backup.md';
const clusterGuide = 'docs/operate/cluster.md';
const rotationGuide = 'docs/security/rotation.md';

/** Runs `cg` with the session on server n. The manual's commands use the default profile, on server 1. */
const cgOn = (n: number): string => (n === 1 ? 'cg' : `cg --profile server-${n}`);

/** Runs the manual's commands in the operator's shell. */
export class OperatorSession {
  constructor(private readonly servers: InstalledCluster) {}

  run(commands: string): Promise<string> {
    return this.servers.shell.run(commands);
  }

  makeSecrets(): Promise<string> {
    return this.run(findShellBlock('docs/operate/install.md', 'mkdir config-guardian-secrets'));
  }

  async logIn(n = 1): Promise<void> {
    await this.run('PATH=/opt/config-guardian/bin:$PATH');
    const commands = findShellBlock('docs/operate/install.md', 'cg login');
    await this.run(substitute(commands, { 'cg ': `${cgOn(n)} `, '10.0.0.1': `10.0.0.${n}` }));
    const tokens = await this.run(`grep -rhoP --include=logins.json 'Token": ?"\\K[^"]+' ~`);
    this.servers.leakScanner.register(...tokens.trim().split('\n'));
  }

  async createConfig(): Promise<void> {
    await this.run(`cg project create shop > api-key; cg set checkout '{"port": 8080}' --infer-schema`);
    await this.run(`printf red-and-dry | cg secret set db-password`);
    await this.run(`cg schema create database '{"properties": {"password": {"type": "string"}}}'`);
    await this.run(`cg set database '{"password": {"$secret": "db-password"}}' --schema database`);
    this.servers.leakScanner.register(this.servers.secret('api-key'));
  }

  /** Reads a config from server n, as a service does. */
  read(n: number, key: 'checkout' | 'database'): Promise<string> {
    return this.run(
      `sed 's/^/X-API-Key: /' api-key | curl -s --cacert api-ca.crt -H @- 'https://10.0.0.${n}:8443/v1/read/${key}?raw=true'`,
    );
  }

  /** Returns the config's port on server n, after setting it to `newPort` if that is given. */
  async port(n: number, newPort?: number): Promise<number> {
    if (newPort !== undefined) await this.run(`${cgOn(n)} set 'checkout#/port' ${newPort}`);
    return Number(await this.run(`${cgOn(n)} get 'checkout#/port'`));
  }

  /** All versions of the config on server n. */
  history(n: number): Promise<string> {
    return this.run(`${cgOn(n)} history checkout -o json`);
  }

  verifyAuditLog(n: number): Promise<string> {
    return this.run(substitute(findShellBlock('docs/admin/audit-log.md', 'cg audit verify'), { cg: cgOn(n) }));
  }

  /** The output of `cg cluster status` on server n, followed by the exit code unless that is 0. */
  status(n: number): Promise<string> {
    return this.run(`${cgOn(n)} cluster status 2>&1 || echo "exit code $?"`);
  }

  /** Runs the guide's command, which names node-4 for `add` and `promote`, and node-2 for `remove`. */
  changeCluster(action: 'add' | 'promote' | 'remove', flags = ''): Promise<string> {
    return this.run(`${findShellBlock(clusterGuide, `cg cluster ${action}`).trim()} ${flags}`);
  }

  /** This metric's lines on server n, or none if the server is down. */
  async metric(n: number, name: string): Promise<readonly string[]> {
    const metrics = await this.run(`curl -s --cacert api-ca.crt https://10.0.0.${n}:8443/metrics || true`);
    return metrics.split('\n').filter((line) => line.startsWith(name));
  }

  /** Runs the rotation guide's block that contains this text, and then its rolling restart. */
  async rotateSharedSecrets(step: string): Promise<void> {
    await this.run(findShellBlock(rotationGuide, 'add_new() {'));
    await this.run(findShellBlock(rotationGuide, step));
    this.servers.registerSecrets();
    const commands = findShellBlock(rotationGuide, 'systemctl restart');
    const [, files = ''] = /^FILES='(.*)'$/m.exec(commands) ?? [];
    for (const server of this.servers.nodes) {
      await server.receive(...files.split(' '));
      await server.runWithService(commands);
      await server.untilReady();
    }
  }

  /** The distinct lists of encryption keys that the status on server n reports as in use. */
  async keysInUse(n: number): Promise<readonly string[]> {
    const status = await this.run(`${cgOn(n)} cluster status -o json || true`);
    const lists = [...status.matchAll(/Keys in use: ([^.]*)\./g)].map(([, list = '']) => list.replaceAll('\\"', ''));
    return [...new Set(lists)];
  }

  changePassword(n: number): Promise<string> {
    return this.run(substitute(findShellBlock(rotationGuide, 'admin-password.new'), { 'cg ': `${cgOn(n)} ` }));
  }

  async changeApiKey(n: number): Promise<void> {
    await this.run(substitute(findShellBlock(rotationGuide, 'cg project new-key'), { 'cg ': `${cgOn(n)} ` }));
    this.servers.leakScanner.register(this.servers.secret('api-key'));
  }

  newAuthorities(): Promise<string> {
    return this.run(findShellBlock(rotationGuide, 'create_ca api && create_ca peer'));
  }

  /** Takes a backup from server n, and returns the state hash that the command prints. */
  async backUp(n: number): Promise<string> {
    const commands = substitute(findShellBlock(backupGuide, 'NODE_EXTRA_CA_CERTS='), { '10.0.0.1': `10.0.0.${n}` });
    await this.run('rm -f backup.gz');
    return parseStateHash(await this.run(commands));
  }

  /** Restores the backup to a server without data. Returns the state hash that the command prints. */
  async restore(server: Server): Promise<string> {
    await server.receive('backup.gz');
    const output = await server.runWithService(findShellBlock(backupGuide, 'config-guardian restore $DATA_DIR'));
    await server.untilReady();
    return parseStateHash(output);
  }

  /** Gives the server an empty database, and launches it. */
  async replaceDatabase(server: Server): Promise<void> {
    await server.runWithService(findShellBlock(backupGuide, 'mv /var/lib/config-guardian/postgres'));
  }

  async moveDataAway(server: Server): Promise<void> {
    await server.runWithService(findShellBlock(backupGuide, 'config-guardian.lost'));
  }

  /** Recovers a lost quorum on this server. Returns the output of the dry run and of the real run. */
  async recover(server: Server): Promise<readonly [dryRun: string, recovery: string]> {
    await server.stop();
    const commands = findShellBlock(backupGuide, 'recover() (');
    return [await server.run(commands), await server.run(commands.replace(/^recover$/m, 'recover --yes'))];
  }
}

function parseStateHash(output: string): string {
  const [, hash] = /state hash {2}([0-9a-f]{64})/.exec(output) ?? [];
  if (hash === undefined) throw new Error(`no state hash in\n${output}`);
  return hash;
}
