import { readFileSync } from 'node:fs';
import { sessionOf } from '../../support/documented-session';
import { commandsIn, instead } from './guide';
import type { NewcomerCluster } from './newcomer-cluster';
import { root } from './machine';
import type { Server } from './server';

const backups = 'docs/operate/backup.md';
const cluster = 'docs/operate/cluster.md';
const guide = 'docs/clients/http-tutorial.md';

/** A prefix that points one shell command at server n. */
const at = (n: number): string => `URL=https://10.0.0.${n}:8443`;

/** Runs the manual's commands in the operator's shell. */
export class Session {
  constructor(private readonly servers: NewcomerCluster) {}

  type(commands: string): Promise<string> {
    return this.servers.shell.run(commands);
  }

  makeSecrets(): Promise<string> {
    return this.type(commandsIn('docs/operate/install.md', 'mkdir config-guardian-secrets'));
  }

  async logIn(): Promise<void> {
    await this.type(commandsIn(guide, 'json() {'));
    await this.type(commandsIn('docs/operate/install.md', 'log_in() {'));
    await this.type(commandsIn(cluster, 'members() {'));
    this.knowToken();
  }

  knowToken(): void {
    this.servers.shown.know(this.servers.secret('token').replace('Authorization: Bearer ', ''));
  }

  /** Runs the HTTP tutorial against server 1, starting with the project. */
  async firstSession(): Promise<void> {
    const beginnings = ['CREATED=', 'SCHEMA=', 'api /v1/projects/$PROJECT/configs -d \'{"key": "checkout"'];
    for (const beginning of beginnings) {
      const step = sessionOf(readFileSync(guide, 'utf8')).find(({ commands }) => commands.startsWith(beginning));
      if (!step) throw new Error(`${guide} has no step that begins with ${beginning}`);
      await this.type(step.commands);
      if (beginning === 'CREATED=') this.servers.shown.know(await this.type('echo $API_KEY'));
    }
  }

  read(): Promise<string> {
    return this.type(commandsIn('docs/operate/install.md', 'api-key'));
  }

  /** Returns the config's port on server n, after setting it to `changed` if given. */
  async port(n: number, changed?: number): Promise<number> {
    const config = `${at(n)} api /v1/projects/$PROJECT/configs/checkout`;
    if (changed !== undefined)
      await this.type(
        `${config} --fail-with-body -X PUT -d '{"expectedVersion": '$(${config} | json version)', "content": {"port": ${changed}}}'`,
      );
    const { content } = JSON.parse(await this.type(config)) as { content: { port: number } };
    return content.port;
  }

  /** All versions of the config on server n. */
  async history(n: number): Promise<unknown> {
    return JSON.parse(await this.type(`${at(n)} api /v1/projects/$PROJECT/configs/checkout/revisions`));
  }

  members(n: number): Promise<string> {
    return this.type(instead(commandsIn(cluster, 'api /v1/cluster | members'), { 'api ': `${at(n)} api ` }));
  }

  async member(n: number, id: string): Promise<Readonly<Record<string, unknown>> | undefined> {
    const { members } = JSON.parse(await this.type(`${at(n)} api /v1/cluster`)) as {
      members: Record<string, unknown>[];
    };
    return members.find((member) => member['id'] === id);
  }

  remove(id: string): Promise<string> {
    return this.type(instead(commandsIn(cluster, 'cluster/members/node-4 -X DELETE'), { 'node-4': id }));
  }

  /** This metric's lines on server n, or none if the server is down. */
  async metric(n: number, name: string): Promise<readonly string[]> {
    const metrics = await this.type(`curl -s --cacert api-ca.crt https://10.0.0.${n}:8443/metrics || true`);
    return metrics.split('\n').filter((line) => line.startsWith(name));
  }

  /** Saves a secret in the secrets directory, for servers that are added later. */
  async keep(name: string, secret: string): Promise<void> {
    await this.type(`cat > ${name} <<'END'\n${secret}\nEND`);
  }

  changePassword(): Promise<string> {
    return this.type(commandsIn('docs/security/rotation.md', 'admin-password.new'));
  }

  async changeApiKey(): Promise<void> {
    await this.type(commandsIn('docs/security/rotation.md', 'api-key/regenerate'));
    this.servers.shown.know(await this.type('echo $API_KEY'));
  }

  newAuthorities(): Promise<string> {
    return this.type(commandsIn('docs/security/rotation.md', 'authority api && authority peer'));
  }

  /** Takes a backup, and returns the state hash that the command prints. */
  async backUp(): Promise<string> {
    return hashIn(await this.type(commandsIn(backups, 'NODE_EXTRA_CA_CERTS=')));
  }

  /** Restores the backup to an installed server that has never run. Returns the state hash that the command prints. */
  async restore(server: Server): Promise<string> {
    const folder = `${server.files}/root`;
    await root(`umask 077; cp ${this.servers.machine.home}/config-guardian-secrets/backup.gz ${folder}`);
    const printed = await server.run(commandsIn(backups, 'config-guardian restore $DATA_DIR'));
    await server.start();
    return hashIn(printed);
  }

  /** Recovers a lost quorum on this server. Returns the output of the dry run and of the real run. */
  async recover(server: Server): Promise<readonly [dryRun: string, recovery: string]> {
    await server.stop();
    const commands = commandsIn(backups, 'recover() (');
    return [await server.run(commands), await server.run(commands.replace(/^recover$/m, 'recover --yes'))];
  }
}

function hashIn(printed: string): string {
  const [, hash] = /state hash {2}([0-9a-f]{64})/.exec(printed) ?? [];
  if (hash === undefined) throw new Error(`no state hash in\n${printed}`);
  return hash;
}
