import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { waitForExit } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { ApiClient } from '../support/http/api-client';
import { TcpProxy } from '../support/http/tcp-proxy';
import { adminEmail, adminPassword } from '../support/node/remote-world';
import { createNodeDatabase } from '../support/postgres/postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { describeUnless, withoutMounts, withoutTools, withoutTraversal } from '../support/runner/skip-reasons';
import { onlyStep, parseCommand, readStages, root } from './dockerfile';

const final = readStages().at(-1)!;
const skipReason =
  withoutTools('tini', 'unshare', 'setpriv') ??
  withoutMounts() ??
  withoutTraversal() ??
  withoutTraversal(dirname(process.execPath));
/** This machine need not have the image's user, but it has `nobody`. */
const listedUid = 65_534;
const arbitraryUid = 1_000_670_000;
const asUser = (uid: number): readonly string[] => [`--reuid=${uid}`, '--regid=0', '--clear-groups', '--no-new-privs'];

interface ContainerProcess {
  /** The ID outside the namespace. */
  readonly pid: number;
  readonly command: string;
}

describeUnless(skipReason, "the image's command, as PID 1 of its own namespace", () => {
  const directory = temporaryDirectory();
  let dataDir: string;
  let PATH: string;
  let container: ChildProcess;
  let exited: Promise<unknown[]>;
  let output: string;

  beforeAll(() => {
    dataDir = join(directory.path, 'data');
    // Docker forbids user namespaces, with which a node would give its user a name.
    symlinkSync('/bin/false', join(directory.path, 'unshare'));
    PATH = [directory.path, dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter);
  });
  beforeEach(() => {
    const createVolume = final.steps.find(({ keyword, text }) => keyword === 'RUN' && text.endsWith(' /data'))!;
    execFileSync('sh', ['-c', createVolume.text.replace('/data', dataDir)]);
  });
  afterEach(async () => {
    container.kill('SIGKILL');
    await exited;
    rmSync(dataDir, { recursive: true, maxRetries: 5 });
  });
  afterAll(() => directory.remove());

  function launch(uid: number, variables: Readonly<Record<string, string>> = {}, unshareFlags: readonly string[] = []) {
    // A change of user clears the signal with which --kill-child ends the namespace.
    const setpriv = ['setpriv', ...asUser(uid), '--pdeathsig=KILL', 'env', `PATH=${PATH}`];
    const command = parseCommand(onlyStep(final, 'CMD'));
    const env = {
      PATH: process.env['PATH'],
      DATA_DIR: dataDir,
      ADMIN_PASSWORD: adminPassword,
      PORT: '0',
      ...variables,
    };
    const args = ['--pid', '--kill-child', '--mount-proc', ...unshareFlags, ...setpriv, ...command];
    container = spawn('unshare', args, { cwd: root, env });
    exited = once(container, 'close');
    output = '';
    for (const stream of [container.stdout, container.stderr]) stream?.on('data', (bytes) => (output += String(bytes)));
  }

  async function untilOutput(text: string): Promise<void> {
    await eventually(`the node prints "${text}"`, () => output.includes(text) || container.exitCode !== null);
    expect(output).toContain(text);
  }

  /** Includes zombies, whose command is empty. */
  function listProcesses(): readonly ContainerProcess[] {
    const namespace = readlinkSync(`/proc/${container.pid}/ns/pid_for_children`);
    return readdirSync('/proc').flatMap((name) => {
      try {
        if (readlinkSync(`/proc/${name}/ns/pid`) !== namespace) return [];
        return { pid: Number(name), command: readFileSync(`/proc/${name}/cmdline`, 'utf8') };
      } catch {
        return []; // The entry is not a process, or the process has just been reaped.
      }
    });
  }

  function signal(commandPattern: RegExp, name: NodeJS.Signals): void {
    const found = listProcesses().find(({ command }) => commandPattern.test(command));
    if (!found) throw new Error(`No process matches ${commandPattern}. The node printed:\n${output}`);
    process.kill(found.pid, name);
  }

  it('leaves no zombie after PostgreSQL is killed, and waits for a slow PostgreSQL to stop cleanly', async () => {
    // In an empty network namespace, listening on all addresses exposes nothing.
    launch(listedUid, { HOST: '0.0.0.0' }, ['--net']);
    await untilOutput('Config Guardian  http://127.0.0.1:');

    const backends = new Set(
      listProcesses().flatMap(({ pid, command }) => (command.startsWith('postgres:') ? pid : [])),
    );
    expect(backends.size).toBeGreaterThan(3);
    signal(/^\/\S*bin\/postgres/, 'SIGKILL');
    await untilOutput('embedded PostgreSQL restarted');
    const leftovers = () => listProcesses().filter(({ pid, command }) => backends.has(pid) || command === '');
    await eventually('the orphans are reaped', (seen) => seen(leftovers()).length === 0, 20_000);

    const serverLog = () => readFileSync(join(dataDir, 'postgres', 'postgres.log'), 'utf8');
    signal(/checkpointer/, 'SIGSTOP');
    signal(/^tini/, 'SIGTERM');
    await eventually('PostgreSQL is stopping', () => serverLog().includes('fast shutdown request'));
    await delay(2_500);
    signal(/checkpointer/, 'SIGCONT');
    expect(await exited).toEqual([0, null]);
    expect(output).not.toContain('did not stop');
    expect(serverLog()).toMatch(/database system is shut down\n$/);
  });

  it('serves with DATABASE_URL as any UID in group 0, and so do cg and the agent without HOME', async () => {
    const database = await createNodeDatabase();
    const proxy = await TcpProxy.inFrontOf(database.url);
    try {
      const PORT = String(await freePort());
      launch(arbitraryUid, { PORT, DATABASE_URL: proxy.url });
      await untilOutput('Log in as');
      const admin = new ApiClient(`http://127.0.0.1:${PORT}`);
      await admin.logIn();
      const { apiKey } = await admin.call<{ apiKey: string }>('POST', '/v1/projects', { name: 'shop' });
      const cg = (args: readonly string[], variables: object = {}, input = '') => {
        const env = { PATH, CG_URL: admin.url, ...variables };
        const child = spawn('setpriv', [...asUser(arbitraryUid), 'node', 'dist/apps/cli/cg.js', ...args], { env });
        child.stdin.end(input);
        return waitForExit(child);
      };

      const CG_TOKEN = admin.authorization.replace('Bearer ', '');
      expect(await cg(['set', 'port', '80', '-p', 'shop', '--infer-schema'], { CG_TOKEN })).toMatchObject({ code: 0 });
      const login = await cg(['login', admin.url, '--email', adminEmail, '--password-stdin'], {}, adminPassword);
      expect(login.err).toContain('Set HOME or XDG_CONFIG_HOME');
      const CG_AGENT_API_KEY_FILE = join(dataDir, 'shop.key');
      writeFileSync(CG_AGENT_API_KEY_FILE, apiKey);
      const writeTo = (path: string) =>
        cg(['agent', '--once', '--app', 'shop', '--url', admin.url, '--write', `port=${path}`], {
          CG_AGENT_API_KEY_FILE,
        });
      expect(await writeTo(join(dataDir, 'port.json'))).toMatchObject({ code: 0 });
      expect((await writeTo('~/port.json')).err).toContain('Set HOME, or use an absolute path');
    } finally {
      await proxy.close();
      await database.drop();
    }
  });

  it('says what to do if the embedded PostgreSQL finds no name for the UID', async () => {
    launch(arbitraryUid);
    expect(await exited).toEqual([1, null]);
    expect(output).toMatch(/UID 1000670000 is not in \/etc\/passwd.*DATABASE_URL/);
  });

  it('names the UID and the chown for a volume that belongs to root', async () => {
    rmSync(dataDir, { recursive: true });
    mkdirSync(dataDir, 0o755);
    launch(listedUid);
    expect(await exited).toEqual([2, null]);
    expect(output).toContain(`chown -R ${listedUid} ${dataDir}`);
  });

  it.each([
    ['readable', 0o755],
    ['private', 0o700],
  ])('advises no chown for a %s directory with unrelated files', async (_label, mode) => {
    rmSync(dataDir, { recursive: true });
    mkdirSync(join(dataDir, 'dpkg'), { recursive: true, mode });
    launch(listedUid);
    expect(await exited).toEqual([2, null]);
    expect(output).toContain(`UID ${listedUid}. Choose a directory that only the node uses`);
    expect(output).not.toContain('chown');
  });
});
