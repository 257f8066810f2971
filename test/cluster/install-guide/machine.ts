import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { machineLimit, type SkipReason, withoutProc, withoutTools } from '../../support/runner/skip-reasons';
import { isRoot } from '../../support/postgres/postgres-directory';

/** The prefix that runs a command as root. */
export const asRoot: readonly string[] = isRoot ? [] : ['sudo', '-n'];
const accountPrefix = 'cgnew';

function checkRootAccess(): SkipReason {
  if (isRoot) return undefined;
  try {
    execFileSync('sudo', ['-n', 'true'], { stdio: 'ignore' });
    return undefined;
  } catch {
    return machineLimit('it creates user accounts, which needs root or passwordless sudo');
  }
}

/** The reason to skip these tests on this machine, or undefined if they can run. */
export function withoutAccounts(): SkipReason {
  const tools = ['bash', 'curl', 'openssl', 'setpriv', 'useradd', 'userdel', 'runuser'];
  return withoutTools(...tools) ?? withoutProc ?? checkRootAccess();
}

/** Runs a script as root and returns its stdout. On failure, throws an error that includes the output. */
export async function runAsRoot(script: string, { cwd = '/', input = '' } = {}): Promise<string> {
  const [program = 'bash', ...args] = [...asRoot, 'bash', '-euo', 'pipefail', '-c', script];
  const child = spawn(program, args, { cwd, stdio: 'pipe' });
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  child.stdin.on('error', () => undefined).end(input);
  const [code] = (await once(child, 'close')) as [number | null];
  if (code !== 0) throw new Error(`Script exited with ${code}: ${script}\n${stdout}${stderr}`);
  return stdout;
}

/** Simulates several servers on one machine. Each gets its own account, address and root directory. */
export class Machine {
  readonly directory = mkdtempSync(join(tmpdir(), 'config-guardian-newcomer-'));
  /** Each server has its own loopback address, so all can use the documented ports. */
  readonly network = `127.${100 + (process.pid % 100)}.${1 + (Math.floor(process.pid / 100) % 250)}.`;
  /** The operator's home directory. */
  readonly home = join(this.directory, 'home');
  readonly node = join(this.directory, 'bin', 'node');
  /** The release, laid out as `npm install --global --prefix` would install it. */
  readonly opt = join(this.directory, 'opt', 'config-guardian');

  constructor() {
    chmodSync(this.directory, 0o755);
    const installed = join(this.opt, 'lib', 'node_modules', 'config-guardian');
    for (const path of [installed, join(this.node, '..'), join(this.opt, 'bin')]) mkdirSync(path, { recursive: true });
    mkdirSync(this.home, { mode: 0o700 });
    copyFileSync(process.execPath, this.node);
    chmodSync(this.node, 0o755);
    for (const path of this.#shippedPaths()) {
      const folder = join(installed, path, '..');
      mkdirSync(folder, { recursive: true });
      link(join(process.cwd(), path), folder);
    }
    const programs = { 'config-guardian': 'dist/apps/server/src/node/operator/cli.js', cg: 'dist/apps/cli/cg.js' };
    for (const [name, path] of Object.entries(programs)) {
      chmodSync(join(installed, path), 0o755);
      symlinkSync(join(installed, path), join(this.opt, 'bin', name));
    }
  }

  account(n: number): string {
    return `${accountPrefix}${process.pid}-${n}`;
  }

  /** Removes this run's accounts, and any that killed runs left behind. */
  async removeAccounts(): Promise<void> {
    const accounts = execFileSync('getent', ['passwd'], { encoding: 'utf8' })
      .split('\n')
      .map((line) => line.split(':')[0] ?? '')
      .filter((name) => new RegExp(`^${accountPrefix}\\d+-\\d+$`).test(name));
    for (const account of accounts) {
      const run = Number(/\d+/.exec(account)?.[0]);
      if (run !== process.pid && existsSync(`/proc/${run}`)) continue;
      await killProcessesOf(account);
      await runAsRoot(`userdel ${account}`);
    }
  }

  async close(): Promise<void> {
    await this.removeAccounts();
    await runAsRoot(`rm -rf ${this.directory}`);
  }

  #shippedPaths(): readonly string[] {
    const listed = execFileSync('npm', ['ls', '--omit=dev', '--all', '--parseable'], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const packages = listed
      .split('\n')
      .filter((path) => path.includes('/node_modules/'))
      .map((path) => path.slice(process.cwd().length + 1))
      // Nested packages are copied with their parent.
      .filter((path) => path.lastIndexOf('node_modules/') === 0);
    return ['dist', 'deploy', 'package.json', ...new Set(packages)];
  }
}

/** Hard-links the files, or copies them if they are on another file system. */
function link(path: string, folder: string): void {
  try {
    execFileSync('cp', ['-al', path, folder], { stdio: 'ignore' });
  } catch {
    execFileSync('cp', ['-a', path, folder]);
  }
}

/** The IDs of an account's processes. */
export async function processesOf(account: string): Promise<readonly number[]> {
  const listed = await runAsRoot(`ps -o pid= -u ${account} || true`);
  return listed.split(/\s+/).filter(Boolean).map(Number);
}

/** Sends SIGKILL to the account's processes until none remain. */
export async function killProcessesOf(account: string): Promise<void> {
  for (let remaining = await processesOf(account); remaining.length > 0; remaining = await processesOf(account))
    await runAsRoot(`kill -9 ${remaining.join(' ')} 2>/dev/null || true; sleep 0.1`);
}

/** The ids of all processes on the machine. */
export const listProcessIds = (): readonly string[] => readdirSync('/proc').filter((name) => /^\d+$/.test(name));
