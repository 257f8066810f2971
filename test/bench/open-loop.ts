import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { quantilesOf } from './load-run';
import { type ReadLoad, type ReadStats, totalCpuTime } from './read-load';

/** Responses during the warm-up are not counted. */
const warmUpMs = 1_000;
/** How long to wait for outstanding responses after the last request is sent. */
const drainTimeoutMs = 10_000;

/** Sends one request at a time over a keep-alive connection. Parses just enough HTTP to find the end of a response. */
class Connection {
  #head = '';
  #remainingBytes = 0;
  isHealthy = true;

  private constructor(
    private readonly socket: Socket,
    private readonly request: Buffer,
    private readonly onResponse: (connection: Connection) => void,
  ) {
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('error', () => (this.isHealthy = false)).on('close', () => (this.isHealthy = false));
  }

  static async open(url: URL, onResponse: (connection: Connection) => void): Promise<Connection> {
    const socket = connect({ host: url.hostname, port: Number(url.port), noDelay: true });
    await once(socket, 'connect');
    const request = `GET ${url.pathname}${url.search} HTTP/1.1\r\nHost: ${url.host}\r\n\r\n`;
    return new Connection(socket, Buffer.from(request), onResponse);
  }

  send(): void {
    this.socket.write(this.request);
  }

  end(): void {
    this.socket.destroy();
  }

  #receive(chunk: Buffer): void {
    if (this.#remainingBytes === 0) {
      this.#head += chunk.toString('latin1');
      const end = this.#head.indexOf('\r\n\r\n');
      if (end < 0) return;
      this.isHealthy &&= this.#head.startsWith('HTTP/1.1 200');
      const length = Number(/\r\ncontent-length: (\d+)/i.exec(this.#head)?.[1] ?? Number.NaN);
      this.#remainingBytes = length - (this.#head.length - end - 4);
      this.#head = '';
    } else this.#remainingBytes -= chunk.length;
    // Content-Length is wrong or missing, so the start of the next response cannot be found.
    if (!(this.#remainingBytes >= 0)) this.isHealthy = false;
    if (this.#remainingBytes === 0 || !this.isHealthy) this.onResponse(this);
  }
}

/**
 * Sends requests at a fixed rate, whether or not earlier ones have completed. Latency is measured from when a request
 * was due, including any wait for a connection or for this process. This avoids coordinated omission: a server pause
 * shows up in every request due during it, not only in those in flight.
 */
export async function openLoop(
  { url, pids }: ReadLoad,
  options: { readonly perSecond: number; readonly connections: number; readonly seconds: number },
): Promise<ReadStats> {
  const { perSecond, connections, seconds } = options;
  const total = Math.round(perSecond * (seconds + warmUpMs / 1000));
  const idleConnections: Connection[] = [];
  const dueTimes = new Map<Connection, number>();
  const latencies: number[] = [];
  let [sent, completed, failed, startedAt] = [0, 0, 0, Infinity];
  const sendDue = (): void => {
    const due = Math.min(total, Math.floor(((performance.now() - startedAt) / 1000) * perSecond));
    for (
      let connection = sent < due ? idleConnections.pop() : undefined;
      connection;
      connection = sent < due ? idleConnections.pop() : undefined
    ) {
      dueTimes.set(connection, (sent++ / perSecond) * 1000);
      connection.send();
    }
  };
  const onResponse = (connection: Connection): void => {
    const due = dueTimes.get(connection) ?? 0;
    completed++;
    if (due >= warmUpMs) latencies.push(performance.now() - startedAt - due);
    if (connection.isHealthy) idleConnections.push(connection);
    else failed++;
    sendDue();
  };
  const pool = await Promise.all(Array.from({ length: connections }, () => Connection.open(new URL(url), onResponse)));
  idleConnections.push(...pool);
  const [cpuBefore, generatorCpuBefore] = [totalCpuTime(pids), process.cpuUsage()];
  startedAt = performance.now();
  const deadline = startedAt + (total / perSecond) * 1000 + drainTimeoutMs;
  for (; completed < total && failed < connections && performance.now() < deadline; await wait(1)) sendDue();
  const elapsedMs = performance.now() - startedAt - warmUpMs;
  const { user, system } = process.cpuUsage(generatorCpuBefore);
  const serverCpu = (totalCpuTime(pids) - cpuBefore) / completed;
  for (const connection of pool) connection.end();
  const quantile = quantilesOf(latencies);
  return {
    perSecond: (latencies.length / elapsedMs) * 1000,
    p50: quantile(0.5),
    p95: quantile(0.95),
    p99: quantile(0.99),
    errors: total - completed + failed,
    serverCpu,
    loadCpu: (user + system) / completed,
  };
}
