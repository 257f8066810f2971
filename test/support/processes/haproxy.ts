import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { freePort } from '../common/free-port';
import { type SkipReason, withoutTools } from '../runner/skip-reasons';
import { Program } from './program';
import { getRoot, Traffic } from './traffic';

export interface Backend {
  readonly name: string;
  readonly port: number;
  /** The port of the readiness probe. Defaults to `port`. */
  readonly readyPort?: number;
}

export interface HaproxyOptions {
  readonly probePath: string;
  /** By default, HAProxy's probes have no headers. */
  readonly probeHeaders?: Readonly<Record<string, string>>;
  /** By default, HAProxy probes every 2 s, and removes an instance after three failures. */
  readonly probesQuickly?: boolean;
  readonly backends?: readonly Backend[];
  /** Further lines of the `listen` section, which override the defaults. */
  readonly settings?: readonly string[];
  readonly logFile?: string;
}

/** Debian installs it outside an ordinary user's PATH. */
const debianPath = '/usr/sbin/haproxy';
const command = existsSync(debianPath) ? debianPath : 'haproxy';

export const withoutHaproxy: SkipReason = command === debianPath ? undefined : withoutTools(command);

/** A round-robin load balancer that follows the readiness of its backends. By default, it never retries. */
export class Haproxy {
  /** The path of a socket must be short, so this is not below the test's directory. */
  readonly #directory = mkdtempSync(join(tmpdir(), 'haproxy-'));
  readonly #socketPath = join(this.#directory, 'admin');
  readonly #program: Program;
  #traffic: Traffic | undefined;

  private constructor(
    readonly port: number,
    private readonly options: HaproxyOptions,
  ) {
    const file = join(this.#directory, 'haproxy.cfg');
    writeFileSync(file, `${this.#configLines().join('\n')}\n`);
    this.#program = new Program(command, ['-db', '-f', file], { logFile: options.logFile });
  }

  static async start(options: HaproxyOptions): Promise<Haproxy> {
    const haproxy = new Haproxy(await freePort(), options);
    await haproxy.#program.until('HAProxy has started', () => haproxy.#send('show info').catch(() => undefined));
    return haproxy;
  }

  /** Sends `GET /` at a fixed rate until `stop`. */
  startTraffic(intervalMs: number): Traffic {
    this.#traffic = new Traffic(intervalMs, (signal) => getRoot(this.port, signal));
    return this.#traffic;
  }

  /** The backend gets requests from now on, except while its probe fails. */
  async add(backend: Backend): Promise<void> {
    await this.#run(`add server web/${this.#describe(backend)}`, /registered|Already exists/);
    await this.#run(`enable health web/${backend.name}`);
    await this.#run(`enable server web/${backend.name}`);
  }

  async remove(name: string): Promise<void> {
    await this.#run(`disable server web/${name}`, /^$|No such server/);
  }

  async stop(): Promise<void> {
    this.#traffic?.stop();
    await this.#program.stop();
    rmSync(this.#directory, { recursive: true, force: true });
  }

  #configLines(): readonly string[] {
    const { probePath, probeHeaders = {}, probesQuickly, backends = [], settings = [] } = this.options;
    const version = 'Host' in probeHeaders ? 'HTTP/1.1' : 'HTTP/1.0';
    const headers = Object.entries(probeHeaders).map(([name, value]) => `hdr ${name} ${value}`);
    return [
      'global',
      'maxconn 200',
      'nbthread 1',
      `stats socket ${this.#socketPath} mode 600 level admin`,
      'listen web',
      'mode http',
      `bind 127.0.0.1:${this.port}`,
      'balance roundrobin',
      'retries 0',
      ...['connect', 'client', 'server'].map((kind) => `timeout ${kind} 60s`),
      // Without this, a probe times out after its interval, which a busy machine often exceeds.
      ...(probesQuickly ? ['timeout check 60s'] : []),
      'option httpchk',
      `http-check send meth GET uri ${probePath} ver ${version} ${headers.join(' ')}`,
      ...settings,
      ...backends.map((backend) => `server ${this.#describe(backend)}`),
    ];
  }

  #describe({ name, port, readyPort = port }: Backend): string {
    const timing = this.options.probesQuickly ? ' inter 1s fall 2 rise 1' : '';
    return `${name} 127.0.0.1:${port} check port ${readyPort}${timing}`;
  }

  async #run(line: string, expectedReply = /^$/): Promise<void> {
    const reply = await this.#send(line);
    if (!expectedReply.test(reply)) throw new Error(`HAProxy rejected "${line}": ${reply}`);
  }

  async #send(line: string): Promise<string> {
    const socket = connect(this.#socketPath);
    socket.write(`${line}\n`);
    return (await text(socket)).trim();
  }
}
