import { spawn } from 'node:child_process';
import { get } from 'node:http';
import { delimiter } from 'node:path';
import type { RestartingApp } from '../../support/cli/restarting-app';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { withoutTools } from '../../support/runner/skip-reasons';

// Debian installs haproxy in /usr/sbin, which is only on root's PATH.
process.env['PATH'] = `${process.env['PATH']}${delimiter}/usr/sbin`;
export const withoutHaproxy = withoutTools('haproxy');

const requestIntervalMs = 50;

export interface RequestCounts {
  sent: number;
  failed: number;
}

/** Sends requests at a fixed rate through HAProxy, which probes `/ready` with its default timing and never retries. */
export class BalancedTraffic {
  #counts: RequestCounts = { sent: 0, failed: 0 };
  #timer: NodeJS.Timeout | undefined;

  /** HAProxy runs in the app's folder, so it ends with the app. */
  async start({ shell, instances }: RestartingApp): Promise<void> {
    const port = await freePort();
    const lines = [
      'global',
      'maxconn 200',
      'listen web',
      'mode http',
      `bind 127.0.0.1:${port}`,
      'retries 0',
      ...['connect', 'client', 'server'].map((kind) => `timeout ${kind} 60s`),
      'option httpchk GET /ready',
      ...instances.map((each) => `server ${each.name} 127.0.0.1:${each.port} check port ${each.readyPort}`),
    ];
    shell.write('haproxy.cfg', `${lines.join('\n')}\n`);
    spawn('haproxy', ['-db', '-f', 'haproxy.cfg'], { cwd: shell.folder, stdio: 'ignore' });
    await eventually('HAProxy is listening', () => isServed(port));
    this.#timer = setInterval(() => void this.#send(port), requestIntervalMs);
  }

  /** Returns the counts since the last call. */
  takeCounts(): RequestCounts {
    const counts = this.#counts;
    this.#counts = { sent: 0, failed: 0 };
    return counts;
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  async #send(port: number): Promise<void> {
    const isSuccess = await isServed(port);
    this.#counts.sent += 1;
    if (!isSuccess) this.#counts.failed += 1;
  }
}

function isServed(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const request = get({ host: '127.0.0.1', port, agent: false }, (response) =>
      resolve(response.resume().statusCode === 200),
    );
    request.on('error', () => resolve(false));
  });
}
