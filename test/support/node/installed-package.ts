import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { eventually } from '../common/eventually';
import { freePort } from '../common/free-port';

const execFileAsync = promisify(execFile);

/** An empty folder in which a user installs the package and starts a node, using the Node.js that runs the tests. */
export class InstalledPackage {
  readonly folder = mkdtempSync(join(tmpdir(), 'config-guardian-installed-'));
  url = '';
  #npx: ChildProcess | undefined;
  #output = '';

  /** The node's output so far. */
  get output(): string {
    return this.#output;
  }

  /** Runs a command in the folder, and returns its combined stdout and stderr. */
  async run(command: string): Promise<string> {
    const options = { cwd: this.folder, env: this.#environment(), maxBuffer: 16 * 1024 ** 2 };
    const running = execFileAsync('bash', ['-euo', 'pipefail', '-c', `exec 2>&1\n${command}`], options);
    const { stdout } = await running.catch((error: Error & { stdout: string }) => {
      throw new Error(`${error.message}\n${error.stdout}`, { cause: error });
    });
    return stdout;
  }

  /** Resolves when the node is ready. */
  async start(command: string): Promise<void> {
    const port = await freePort();
    this.url = `http://127.0.0.1:${port}`;
    const npx = this.#spawn(command, { PORT: String(port) });
    await eventually('the installed node is ready', (seen) => {
      seen(this.#output);
      if (npx.exitCode !== null)
        throw new Error(`the installed node did not become ready (exit code ${npx.exitCode}):\n${this.#output}`);
      return this.isReady();
    });
  }

  /** Resolves when the command's output matches. */
  startUntil(command: string, pattern: RegExp): Promise<RegExpExecArray> {
    const npx = this.#spawn(command);
    return eventually(`${command} prints ${pattern.source}`, (seen) => {
      if (npx.exitCode !== null) throw new Error(`${command} exited with ${npx.exitCode}:\n${this.#output}`);
      return pattern.exec(seen(this.#output)) ?? undefined;
    });
  }

  isReady(): Promise<boolean> {
    return fetch(`${this.url}/ready`).then(
      (response) => response.ok,
      () => false,
    );
  }

  /** Stops the process, and waits until its output is closed, which means that its children have exited too. */
  async stop(): Promise<void> {
    if (!this.#npx) return;
    const closed = this.#npx.stdout?.closed ? undefined : once(this.#npx, 'close');
    this.#npx.kill('SIGTERM');
    await closed;
    this.#npx = undefined;
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  #spawn(command: string, settings: NodeJS.ProcessEnv = {}): ChildProcess {
    const env = { ...this.#environment(), ...settings };
    const npx = spawn('bash', ['-c', `exec ${command}`], { cwd: this.folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#npx = npx;
    for (const stream of [npx.stdout, npx.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (this.#output += text));
    return npx;
  }

  #environment(): NodeJS.ProcessEnv {
    const { PATH = '', HOME, npm_config_cache: cache, NODE_EXTRA_CA_CERTS: certificates } = process.env;
    return {
      PATH: `${dirname(process.execPath)}${delimiter}${PATH}`,
      HOME,
      // Otherwise bash would read this machine's rc files, because its stdin is a socket.
      SHLVL: '1',
      ...(cache !== undefined && { npm_config_cache: cache }),
      // For a corporate proxy in front of the registry.
      ...(certificates !== undefined && { NODE_EXTRA_CA_CERTS: certificates }),
      // Reuse the packages that `npm ci` has already downloaded.
      npm_config_prefer_offline: 'true',
      // Give up on a hanging registry connection after 30 seconds instead of five minutes.
      npm_config_fetch_timeout: '30000',
      npm_config_fetch_retries: '5',
    };
  }
}
