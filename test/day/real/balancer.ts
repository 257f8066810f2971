import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { existsSync, mkdtempSync, openSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Reaper } from '../../cluster/processes/reaper';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { requestIntervalMs } from '../world';
import type { FailureCause } from '../world';
import type { Address, Setup } from './setups';
import { parseEdits } from './truth-log';
import type { TruthLog } from './truth-log';

/** HAProxy, which follows the readiness of the instances and never retries, and the caller that sends it requests. */
export class Balancer {
  /** The number of instances that were ready at the last response. */
  #readyCount = 0;
  #timer: NodeJS.Timeout | undefined;

  private constructor(
    private readonly haproxy: ChildProcess,
    private readonly port: number,
    private readonly socketPath: string,
    private readonly readiness: Setup['readiness'],
    private readonly truth: TruthLog,
  ) {
    this.#sendRequests();
  }

  static async start(directory: string, { readiness }: Setup, truth: TruthLog, reaper: Reaper): Promise<Balancer> {
    const port = await freePort();
    // The path of a socket must be short.
    const socketPath = join(mkdtempSync(join(tmpdir(), 'haproxy-')), 'admin');
    reaper.removeOnExit(dirname(socketPath));
    const lines = [
      'global',
      'maxconn 200',
      'nbthread 1',
      `stats socket ${socketPath} mode 600 level admin`,
      'listen web',
      'mode http',
      `bind 127.0.0.1:${port}`,
      'balance roundrobin',
      'retries 0',
      ...['connect', 'client', 'server', 'check'].map((kind) => `timeout ${kind} 20s`),
      'option httpchk',
      `http-check send meth GET uri ${readiness.path} ver HTTP/1.1 hdr Host 127.0.0.1 hdr User-Agent HealthCheck/1`,
      // These also apply to the responses that HAProxy itself sends for an instance that is down.
      'http-after-response set-header x-instance %s',
      'http-after-response set-header x-ready-count %[nbsrv(web)]',
    ];
    writeFileSync(join(directory, 'haproxy.cfg'), `${lines.join('\n')}\n`);
    const log = openSync(join(directory, 'haproxy.log'), 'a');
    // Debian installs it outside an ordinary user's PATH.
    const env = { PATH: `${process.env['PATH']}:/usr/sbin` };
    const haproxy = spawn('haproxy', ['-db', '-f', 'haproxy.cfg'], {
      cwd: directory,
      env,
      stdio: ['ignore', log, log],
    });
    reaper.watch(haproxy);
    await eventually('HAProxy has started', () => existsSync(socketPath), 60_000);
    return new Balancer(haproxy, port, socketPath, readiness, truth);
  }

  /** The instance gets requests from now on, except while its readiness check fails. */
  async add(address: Address): Promise<void> {
    const { name, port } = address;
    const check = `check port ${address[this.readiness.port]} inter 1s fall 2 rise 1`;
    await this.#run(`add server web/${name} 127.0.0.1:${port} ${check}`, /registered|Already exists/);
    await this.#run(`enable health web/${name}`);
    await this.#run(`enable server web/${name}`);
  }

  async remove({ name }: Address): Promise<void> {
    await this.#run(`disable server web/${name}`, /^$|No such server/);
  }

  close(): void {
    clearTimeout(this.#timer);
    this.haproxy.kill('SIGKILL');
  }

  async #run(command: string, expectedReply = /^$/): Promise<void> {
    const socket = connect(this.socketPath);
    socket.write(`${command}\n`);
    const reply = (await text(socket)).trim();
    if (!expectedReply.test(reply)) throw new Error(`HAProxy rejected "${command}": ${reply}`);
  }

  #sendRequests(): void {
    this.#timer = setTimeout(() => this.#sendRequests(), requestIntervalMs / Math.max(1, this.#readyCount));
    get({ host: '127.0.0.1', port: this.port, agent: false }, (response) => this.#record(response.resume()))
      // HAProxy responds for an instance that does not, so this happens only while it starts or ends.
      .on('error', () => undefined);
  }

  #record({ headers }: IncomingMessage): void {
    const header = (name: string): string | undefined => headers[name]?.toString();
    this.#readyCount = Number(header('x-ready-count'));
    const instance = header('x-instance');
    if (instance === undefined || instance === '<NOSRV>') return;
    const failure = (header('x-failure') ?? 'down') as FailureCause | '';
    this.truth.addRequest({ instance, edits: parseEdits(header('x-edits')), ...(failure !== '' && { failure }) });
  }
}
