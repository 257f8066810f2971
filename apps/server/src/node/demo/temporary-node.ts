import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, realpathSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stopOrphanedServer } from '../../storage/database/embedded-postgres/postmaster-file';

interface TemporaryNode {
  /** Resolves when the node is ready. */
  readonly url: Promise<string>;
  /** Stops the node and its PostgreSQL, even during startup, and deletes their data. */
  remove(): Promise<void>;
}

/** The node's own error would advise setting PORT, which the demo ignores. */
export async function requireFreePort(port: number): Promise<void> {
  const server = createServer().listen(port, '127.0.0.1');
  await once(server, 'listening').catch(({ code }: NodeJS.ErrnoException) => {
    throw new Error(`port ${port} is not available (${code}). Choose another one with --port.`);
  });
  await once(server.close(), 'close');
}

interface NodeOptions {
  /** 0 picks a free port. */
  readonly port: number;
  readonly email: string;
  readonly password: string;
}

/** Starts a node on loopback. It inherits none of the user's settings. */
export function startTemporaryNode(
  { port, email, password }: NodeOptions,
  onExit: (error: Error) => void,
): TemporaryNode {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'cg-demo-')));
  // Under root, PostgreSQL runs as another user.
  if (process.geteuid?.() === 0) chmodSync(directory, 0o711);
  const env = {
    PATH: process.env['PATH'],
    HOST: '127.0.0.1',
    PORT: String(port),
    DATA_DIR: directory,
    ADMIN_EMAIL: email,
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '1d',
    LOG_LEVEL: 'silent',
    // As under npx, the node stops by itself if this process is killed.
    npm_lifecycle_event: 'npx',
  };
  const main = join(__dirname, '../../main.js');
  // A separate process group keeps Ctrl-C from the node, and lets `remove` reach initdb too.
  const child = spawn(process.execPath, [main], { env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit').then(
    ([code, signal]) => onExit(new Error(`its node exited with ${signal ?? `code ${code}`}.`)),
    onExit,
  );
  const url = new Promise<string>((resolve) => {
    child.stdout.setEncoding('utf8').on('data', (output: string) => {
      const [address] = /http:\/\/127\.0\.0\.1:\d+/.exec(output) ?? [];
      if (address) resolve(address);
    });
  });

  function signalGroup(signal: NodeJS.Signals): void {
    try {
      if (child.pid) process.kill(-child.pid, signal);
    } catch {
      // All of its processes have exited.
    }
  }

  async function remove(): Promise<void> {
    signalGroup('SIGTERM');
    await exited;
    signalGroup('SIGKILL');
    await stopOrphanedServer(join(directory, 'postgres', 'cluster'), () => undefined, new AbortController().signal);
    await rm(directory, { recursive: true, force: true, maxRetries: 5 });
  }
  return { url, remove };
}
