import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { send } from '../clients/request';
import { findShellBlock, substitute } from './shell-blocks';
import { asRoot, killProcessesOf, type Machine, runAsRoot } from './machine';
import { parseService, startScript, parseVariables } from './systemd-service';

const installGuide = 'docs/operate/install.md';

/** A simulated server with its own account, address, files and service. */
export class Server {
  readonly id: string;
  readonly url: string;
  readonly account: string;
  /** The directory that stands in for the server's root file system. */
  readonly files: string;
  readonly logFile: string;
  readonly #pidFile: string;
  #child: ChildProcess | undefined;

  constructor(
    readonly machine: Machine,
    readonly number: number,
  ) {
    this.id = `node-${number}`;
    this.url = `https://${machine.network}${number}:8443`;
    this.account = machine.account(number);
    this.files = join(machine.directory, `server-${number}`);
    this.logFile = join(machine.directory, `server-${number}.log`);
    this.#pidFile = join(this.files, 'run', 'pid');
    for (const path of ['etc/systemd/system', 'root', 'run', 'var/lib'])
      mkdirSync(join(this.files, path), { recursive: true, mode: 0o755 });
  }

  get isRunning(): boolean {
    return this.#child !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** A PATH on which every account can find `node`. */
  get #path(): string {
    return `${dirname(this.machine.node)}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`;
  }

  get log(): string {
    return existsSync(this.logFile) ? readFileSync(this.logFile, 'utf8') : '';
  }

  /** Rewrites the paths, account and addresses in the commands for this server. */
  localize(commands: string): string {
    return commands
      .replaceAll(/(?<![\w.])\/(?:etc|var\/lib)\/config-guardian|\/etc\/systemd\/system|\/run\/credentials/g, (path) =>
        join(this.files, path),
      )
      .replaceAll('/opt/config-guardian', this.machine.opt)
      .replaceAll(/(?<![\w/.-])config-guardian(?![\w/.-])/g, this.account)
      .replaceAll('10.0.0.', this.machine.network);
  }

  /** Runs the commands as root on this server, skipping npm and systemctl lines. */
  run(commands: string): Promise<string> {
    const lines = this.localize(commands)
      .split('\n')
      .filter((line) => !/^(?:npm|systemctl) /.test(line));
    return runAsRoot([`export PATH=${this.#path}`, ...lines].join('\n'), { cwd: join(this.files, 'root') });
  }

  /** Like `run`, but stops the service before the commands and launches it after them, if they say so. */
  async runWithService(commands: string): Promise<string> {
    if (/^systemctl (?:stop|restart) /m.test(commands)) await this.stop();
    const output = await this.run(commands);
    if (/^systemctl (?:start|restart|enable --now) /m.test(commands)) await this.launch();
    return output;
  }

  /** Copies files from the operator's secrets directory to root's home directory, as `scp` would. */
  async receive(...names: readonly string[]): Promise<void> {
    const cwd = join(this.machine.home, 'config-guardian-secrets');
    await runAsRoot(`umask 077; cp -r --no-preserve=ownership ${names.join(' ')} ${this.files}/root`, { cwd });
  }

  async install(): Promise<void> {
    await this.run(findShellBlock(installGuide, 'useradd --system'));
  }

  /** Configures the server from its `server-N` directory. `members` replaces the documented MEMBERS line. */
  async configure(members?: string): Promise<void> {
    await this.receive(`server-${this.number}`);
    const commands = findShellBlock(installGuide, 'cd server-$N').replace('N=1\n', `N=${this.number}\n`);
    await this.run(members === undefined ? commands : commands.replace(/^MEMBERS=.*\n/m, members));
  }

  /** Starts the service, and waits until it is ready. */
  async start(): Promise<void> {
    await this.launch();
    await this.untilReady();
  }

  async launch(): Promise<void> {
    const etc = join(this.files, 'etc');
    const unit = join(etc, 'systemd', 'system', 'config-guardian.service');
    const dropIns = existsSync(`${unit}.d`) ? readdirSync(`${unit}.d`).map((name) => join(`${unit}.d`, name)) : [];
    const texts = [unit, ...dropIns].map((path) => readFileSync(path, 'utf8'));
    const service = parseService(texts, (text) => this.localize(text));
    const fileVariables = parseVariables((await runAsRoot(`cat ${service.environmentFile}`)).split('\n'));
    const script = startScript(service, { PATH: this.#path, ...fileVariables }, this.#pidFile);
    const [program = 'bash', ...args] = [...asRoot, 'bash', '-euo', 'pipefail', '-c', script];
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    this.#child = child;
    const file = createWriteStream(this.logFile, { flags: 'a', mode: 0o600 });
    for (const stream of [child.stdout, child.stderr]) stream.pipe(file, { end: false });
    child.once('close', (code, signal) => file.end(`--- ended: ${code ?? signal}\n`));
  }

  async untilReady(): Promise<void> {
    await eventually(`${this.id} is ready`, async (seen) => {
      const log = seen(this.log.split('\n').slice(-40).join('\n'));
      if (!this.isRunning) throw new Error(`${this.id} did not become ready:\n${log}`);
      const reply = await send(this.url, { method: 'GET', path: '/ready', timeoutMs: 2_000 });
      return reply.type === 'response' && reply.status === 200;
    });
  }

  /** Stops the service as `systemctl stop` does. */
  async stop(): Promise<void> {
    if (!this.isRunning || !this.#child) return;
    const ended = once(this.#child, 'exit');
    await runAsRoot(`kill -TERM ${this.processId}`);
    await ended;
  }

  /** Simulates losing the server and its disk: kills its processes, and deletes its files and account. */
  async lose(): Promise<void> {
    await killProcessesOf(this.account);
    await runAsRoot(`rm -rf ${this.files} && userdel ${this.account}`);
  }

  get processId(): number {
    return Number(readFileSync(this.#pidFile, 'utf8'));
  }

  /** Replaces a file in /etc/config-guardian by renaming a new one over it, as the manual recommends. */
  async put(name: string, text: string): Promise<void> {
    const path = join(this.files, 'etc', 'config-guardian', name);
    await runAsRoot(
      `umask 077; cat > ${path}.new; chown --reference=${path} ${path}.new; chmod --reference=${path} ${path}.new; mv ${path}.new ${path}`,
      { input: text },
    );
  }
}

/** The documented MEMBERS line for a server that joins an existing cluster. */
export const joinSetting = (member: number): string =>
  substitute(findShellBlock(installGuide, 'MEMBERS=CLUSTER_JOIN='), {
    '10.0.0.1:7400,10.0.0.2:7400,10.0.0.3:7400': `10.0.0.${member}:7400`,
  });
