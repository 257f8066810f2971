import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { eventually } from '../common/eventually';
import { withoutTools } from '../runner/skip-reasons';
import { freePort } from '../common/free-port';
import { isRoot, queryOnce } from './postgres-directory';
import { TcpProxy } from '../http/tcp-proxy';

// Debian installs it in a folder that is only on root's PATH.
process.env['PATH'] = `${process.env['PATH']}${delimiter}/usr/sbin`;
const missing = withoutTools('pgbouncer');
export const withoutPgBouncer = missing && `${missing} (apt-get install pgbouncer)`;

export type PoolMode = 'session' | 'transaction' | 'statement';

export interface PoolerOptions {
  /** With a key and certificate, PgBouncer accepts only TLS connections. */
  readonly tls?: { readonly key: string; readonly cert: string };
  /** Whether a server session is closed when a client releases it, so that the next client gets a new one. */
  readonly opensSessionEachTime?: boolean;
}

/** A real PgBouncer with its default settings, in front of a database of the test server. */
export class PgBouncer {
  private constructor(
    readonly url: string,
    private readonly child: ChildProcess,
    private readonly proxy: TcpProxy,
    private readonly directory: string,
  ) {}

  static async inFrontOf(databaseUrl: string, mode: PoolMode, options: PoolerOptions = {}): Promise<PgBouncer> {
    const { tls, opensSessionEachTime = false } = options;
    // The test server's socket accepts only its own OS user, so the pooler connects through a proxy.
    const proxy = await TcpProxy.inFrontOf(databaseUrl);
    const { port: serverPort, username, pathname } = new URL(proxy.url);
    const port = await freePort();
    const directory = mkdtempSync(join(tmpdir(), 'pgbouncer-'));
    chmodSync(directory, 0o755);
    const file = join(directory, 'pgbouncer.ini');
    const settings = ['[databases]', `* = host=127.0.0.1 port=${serverPort} user=${username}`, '[pgbouncer]'];
    settings.push('listen_addr = 127.0.0.1', `listen_port = ${port}`, 'unix_socket_dir =');
    if (opensSessionEachTime) settings.push('server_lifetime = 0');
    if (tls) {
      for (const part of ['key', 'cert'] as const) {
        writeFileSync(join(directory, part), tls[part]);
        settings.push(`client_tls_${part}_file = ${join(directory, part)}`);
      }
      settings.push('client_tls_sslmode = require');
    }
    writeFileSync(file, [...settings, 'auth_type = any', `pool_mode = ${mode}`, ''].join('\n'));
    // PgBouncer refuses to run as root.
    const account = isRoot ? { uid: 65_534, gid: 65_534 } : {};
    const child = spawn('pgbouncer', ['--quiet', file], { stdio: ['ignore', 'ignore', 'inherit'], ...account });
    const url = `postgresql://${username}@127.0.0.1:${port}${pathname}`;
    const bouncer = new PgBouncer(url, child, proxy, directory);
    const probeUrl = tls ? `${url}?sslmode=no-verify` : url;
    await eventually('the pooler responds', () => queryOnce(probeUrl, 'SELECT 1').catch(() => undefined));
    return bouncer;
  }

  async close(): Promise<void> {
    const exited = once(this.child, 'exit');
    this.child.kill('SIGKILL');
    await exited;
    await this.proxy.close();
    rmSync(this.directory, { recursive: true });
  }
}
