import type { RemoteInfo, Socket } from 'node:dgram';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { join } from 'node:path';

export interface SrvTarget {
  readonly name: string;
  readonly port: number;
}

const headerBytes = 12;
const types = { srv: 33 };
const classIn = 1;
const ttlSeconds = 1;

const encodeName = (name: string): Buffer =>
  Buffer.concat([
    ...name.split('.').map((label) => Buffer.concat([Buffer.from([label.length]), Buffer.from(label, 'ascii')])),
    Buffer.from([0]),
  ]);

const encodeUint16s = (...values: readonly number[]): Buffer => {
  const out = Buffer.alloc(values.length * 2);
  values.forEach((value, n) => out.writeUInt16BE(value, n * 2));
  return out;
};

/** A DNS server (RFC 1035, RFC 2782) that answers only SRV queries. */
export class SrvServer {
  readonly #records = new Map<string, readonly SrvTarget[]>();
  /** The names of all queries received, in order. */
  readonly queries: string[] = [];

  private constructor(private readonly socket: Socket) {
    socket.on('message', (query, from) => this.#answer(query, from));
  }

  static async open(): Promise<SrvServer> {
    const socket = createSocket('udp4');
    socket.bind(0, '127.0.0.1');
    await once(socket, 'listening');
    return new SrvServer(socket);
  }

  /**
   * Returns the environment variables that make a node use this server. `nodeOptions` is the node's existing
   * NODE_OPTIONS.
   */
  variables(nodeOptions = ''): Readonly<Record<string, string>> {
    const preloadPath = join(__dirname, 'use-srv-server.cjs');
    return {
      TEST_NAME_SERVER: `127.0.0.1:${this.socket.address().port}`,
      NODE_OPTIONS: `${nodeOptions} --require ${JSON.stringify(preloadPath)}`.trim(),
    };
  }

  set(name: string, targets: readonly SrvTarget[]): void {
    this.#records.set(name, targets);
  }

  close(): Promise<void> {
    return new Promise((resolve) => this.socket.close(() => resolve()));
  }

  #answer(query: Buffer, from: RemoteInfo): void {
    const { name, end } = parseQuestion(query);
    this.queries.push(name);
    const targets = query.readUInt16BE(end) === types.srv ? (this.#records.get(name) ?? []) : [];
    const answers = targets.map(({ name: target, port }) => {
      const data = Buffer.concat([encodeUint16s(0, 0, port), encodeName(target)]);
      // 0xc00c is a compression pointer to the name in the question.
      return Buffer.concat([encodeUint16s(0xc00c, types.srv, classIn, 0, ttlSeconds, data.length), data]);
    });
    const flags = 0x8180;
    const header = Buffer.concat([query.subarray(0, 2), encodeUint16s(flags, 1, answers.length, 0, 0)]);
    this.socket.send(
      Buffer.concat([header, query.subarray(headerBytes, end + 4), ...answers]),
      from.port,
      from.address,
    );
  }
}

/** Returns the queried name, and the offset of the query type. */
function parseQuestion(query: Buffer): { readonly name: string; readonly end: number } {
  const parts: string[] = [];
  let offset = headerBytes;
  for (let length = query.readUInt8(offset); length > 0; length = query.readUInt8(offset)) {
    parts.push(query.toString('ascii', offset + 1, offset + 1 + length));
    offset += 1 + length;
  }
  return { name: parts.join('.'), end: offset + 1 };
}
