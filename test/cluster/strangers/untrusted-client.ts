import { TcpTransport } from '@config-guardian/raft-node';
import { connect, type Socket } from 'node:net';

/** The length (u32, little-endian) and the type. */
export const FRAME_HEADER_BYTES = 5;

export function header(type: number, length: number): Buffer {
  const bytes = Buffer.alloc(FRAME_HEADER_BYTES);
  bytes.writeUInt32LE(length);
  bytes.writeUInt8(type, FRAME_HEADER_BYTES - 1);
  return bytes;
}

/** A client that can connect to the peer port but does not know the cluster secret. */
export class UntrustedClient {
  isClosed = false;
  readonly #socket: Socket;

  constructor(address: string) {
    const [host, port] = address.split(':');
    this.#socket = connect({ host, port: Number(port) });
    this.#socket.on('error', () => undefined).on('close', () => (this.isClosed = true));
    this.#socket.resume();
  }

  write(bytes: Buffer): void {
    if (this.#socket.writable) this.#socket.write(bytes);
  }

  end(bytes: Buffer): void {
    this.#socket.end(bytes);
  }
}

/** Sends one request to a node over the real transport, without being part of its cluster. */
export async function dialAs(
  { secret, clusterId }: { readonly secret: string; readonly clusterId: string | null },
  address: string,
): Promise<void> {
  const transport = new TcpTransport({
    listen: '127.0.0.1:0',
    secrets: [secret],
    identity: {
      nodeId: 'stranger',
      incarnation: 'stranger-1',
      clusterId,
      version: '0.1.0',
      clusterVersion: 1,
      raftAddress: '127.0.0.1:1',
      apiAddress: 'http://127.0.0.1:1',
    },
  });
  try {
    await transport.requestAt(address, 'cluster/standing', Buffer.from('{}'), { timeoutMs: 10_000 });
  } finally {
    await transport.close();
  }
}
