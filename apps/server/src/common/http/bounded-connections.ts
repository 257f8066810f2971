import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Environment } from '../settings/env';

export interface ConnectionBounds {
  readonly most: number;
  /** The limit per address; null for none. */
  readonly mostPerAddress: number | null;
}

type Limits = Pick<Environment, 'maxConnections' | 'maxConnectionsPerAddress'>;

/**
 * File descriptors reserved for the log, the database, peers and threads. The node would have to stop if it ran out.
 */
const ownFiles = 256;

/** Returns this process's open-file limit, or Infinity if it is unknown. */
function mostFiles(): number {
  try {
    return Number(/^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity);
  } catch {
    return Infinity;
  }
}

/** Divides the limits among the processes. Each connection uses one file descriptor. */
export const boundsOf = (
  { maxConnections, maxConnectionsPerAddress }: Limits,
  processes = 1,
  files = mostFiles(),
): ConnectionBounds => ({
  most: Math.min(Math.ceil(maxConnections / processes), Math.max(files - ownFiles, Math.floor(files / 2))),
  mostPerAddress: maxConnectionsPerAddress === null ? null : Math.ceil(maxConnectionsPerAddress / processes),
});

/**
 * Closes excess connections before reading from them, with or without TLS. `server.maxConnections` does not work here:
 * the node distributes connections to its read workers, and a connection that they all reject would circulate forever.
 */
export function boundConnections(server: Server, bounds: ConnectionBounds): void {
  // Run before the TLS and HTTP listeners.
  server.prependListener('connection', limitConnections(bounds));
}

/** Returns a connection listener that closes connections over the limit. */
export function limitConnections({ most, mostPerAddress }: ConnectionBounds): (connection: Socket) => void {
  const byAddress = new Map<string, number>();
  let open = 0;
  return (connection) => {
    const { remoteAddress: address = '' } = connection;
    const ofAddress = byAddress.get(address) ?? 0;
    if (open >= most || (mostPerAddress !== null && ofAddress >= mostPerAddress)) return void connection.destroy();
    open++;
    byAddress.set(address, ofAddress + 1);
    connection.once('close', () => {
      open--;
      const left = (byAddress.get(address) ?? 1) - 1;
      if (left === 0) byAddress.delete(address);
      else byAddress.set(address, left);
    });
  };
}
