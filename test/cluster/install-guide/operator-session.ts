import { readFileSync } from 'node:fs';
import { parseSessionSteps } from '../../support/documented-session';
import { findShellBlock, substitute } from './shell-blocks';
import type { InstalledCluster } from './installed-cluster';
import { runAsRoot } from './machine';
import type { Server } from './server';

const backupGuide = 'docs/operate/backup.md';
const clusterGuide = 'docs/operate/cluster.md';
const tutorial = 'docs/clients/http-tutorial.md';

/** A prefix that points one shell command at server n. */
const urlPrefix = (n: number): string => `URL=https://10.0.0.${n}:8443`;

/** Runs the manual's commands in the operator's shell. */
export class OperatorSession {
  constructor(private readonly servers: InstalledCluster) {}

  run(commands: string): Promise<string> {
    return this.servers.shell.run(commands);
  }

  makeSecrets(): Promise<string> {
    return this.run(findShellBlock('docs/operate/install.md', 'mkdir config-guardian-secrets'));
  }

  async logIn(): Promise<void> {
    await this.run(findShellBlock(tutorial, 'json() {'));
    await this.run(findShellBlock('docs/operate/install.md', 'log_in() {'));
    await this.run(findShellBlock(clusterGuide, 'members() {'));
    this.registerToken();
  }

  registerToken(): void {
    this.servers.leakScanner.register(this.servers.secret('token').replace('Authorization: Bearer ', ''));
  }

  /** Runs the HTTP tutorial against server 1, starting with the project. */
  async runTutorial(): Promise<void> {
    const prefixes = ['CREATED=', 'SCHEMA=', 'api /v1/projects/$PROJECT/configs -d \'{"key": "checkout"'];
    for (const prefix of prefixes) {
      const step = parseSessionSteps(readFileSync(tutorial, 'utf8')).find(({ commands }) =>
        commands.startsWith(prefix),
      );
      if (!step) throw new Error(`${tutorial} has no step that begins with ${prefix}`);
      await this.run(step.commands);
      if (prefix === 'CREATED=') this.servers.leakScanner.register(await this.run('echo $API_KEY'));
    }
  }

  read(): Promise<string> {
    return this.run(findShellBlock('docs/operate/install.md', 'api-key'));
  }

  /** Returns the config's port on server n, after setting it to `newPort` if that is given. */
  async port(n: number, newPort?: number): Promise<number> {
    const config = `${urlPrefix(n)} api /v1/projects/$PROJECT/configs/checkout`;
    if (newPort !== undefined)
      await this.run(
        `${config} --fail-with-body -X PUT -d '{"expectedVersion": '$(${config} | json version)', "content": {"port": ${newPort}}}'`,
      );
    const { content } = JSON.parse(await this.run(config)) as { content: { port: number } };
    return content.port;
  }

  /** All versions of the config on server n. */
  async history(n: number): Promise<unknown> {
    return JSON.parse(await this.run(`${urlPrefix(n)} api /v1/projects/$PROJECT/configs/checkout/revisions`));
  }

  members(n: number): Promise<string> {
    return this.run(
      substitute(findShellBlock(clusterGuide, 'api /v1/cluster | members'), { 'api ': `${urlPrefix(n)} api ` }),
    );
  }

  async member(n: number, id: string): Promise<Readonly<Record<string, unknown>> | undefined> {
    const { members } = JSON.parse(await this.run(`${urlPrefix(n)} api /v1/cluster`)) as {
      members: Record<string, unknown>[];
    };
    return members.find((member) => member['id'] === id);
  }

  remove(id: string): Promise<string> {
    return this.run(substitute(findShellBlock(clusterGuide, 'cluster/members/node-4 -X DELETE'), { 'node-4': id }));
  }

  /** This metric's lines on server n, or none if the server is down. */
  async metric(n: number, name: string): Promise<readonly string[]> {
    const metrics = await this.run(`curl -s --cacert api-ca.crt https://10.0.0.${n}:8443/metrics || true`);
    return metrics.split('\n').filter((line) => line.startsWith(name));
  }

  /** Saves a secret in the secrets directory, for servers that are added later. */
  async saveSecret(name: string, secret: string): Promise<void> {
    await this.run(`cat > ${name} <<'END'\n${secret}\nEND`);
  }

  changePassword(): Promise<string> {
    return this.run(findShellBlock('docs/security/rotation.md', 'admin-password.new'));
  }

  async changeApiKey(): Promise<void> {
    await this.run(findShellBlock('docs/security/rotation.md', 'api-key/regenerate'));
    this.servers.leakScanner.register(await this.run('echo $API_KEY'));
  }

  newAuthorities(): Promise<string> {
    return this.run(findShellBlock('docs/security/rotation.md', 'create_ca api && create_ca peer'));
  }

  /** Takes a backup, and returns the state hash that the command prints. */
  async backUp(): Promise<string> {
    return parseStateHash(await this.run(findShellBlock(backupGuide, 'NODE_EXTRA_CA_CERTS=')));
  }

  /** Restores the backup to an installed server that has never run. Returns the state hash that the command prints. */
  async restore(server: Server): Promise<string> {
    const folder = `${server.files}/root`;
    await runAsRoot(`umask 077; cp ${this.servers.machine.home}/config-guardian-secrets/backup.gz ${folder}`);
    const output = await server.run(findShellBlock(backupGuide, 'config-guardian restore $DATA_DIR'));
    await server.start();
    return parseStateHash(output);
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
