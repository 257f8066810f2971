import { readFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { Settings } from '../../settings/settings';

export interface ConnectionLimits {
  readonly max: number;
  /** The limit per address; null for none. */
  readonly maxPerAddress: number | null;
}

type LimitSettings = Pick<Settings, 'maxConnections' | 'maxConnectionsPerAddress'>;

/**
 * File descriptors reserved for the Raft log, the database, peers and threads. The node would have to stop if it could
 * not open these.
 */
const reservedFiles = 256;

/** Returns this process's open-file limit, or Infinity if it is unknown. */
function openFileLimit(): number {
  try {
    return Number(/^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity);
  } catch {
    return Infinity;
  }
}

/** Divides the limits among the processes. Each connection uses one file descriptor. */
export const connectionLimitsOf = (
  { maxConnections, maxConnectionsPerAddress }: LimitSettings,
  processes = 1,
  maxOpenFiles = openFileLimit(),
): ConnectionLimits => ({
  max: Math.min(
    Math.ceil(maxConnections / processes),
    Math.max(maxOpenFiles - reservedFiles, Math.floor(maxOpenFiles / 2)),
  ),
  maxPerAddress: maxConnectionsPerAddress === null ? null : Math.ceil(maxConnectionsPerAddress / processes),
});

/**
 * Closes excess connections before reading from them, with or without TLS. `server.maxConnections` does not work here:
 * the node distributes connections to its read workers, and a connection that they all reject would circulate forever.
 */
export function enforceConnectionLimits(server: Server, limits: ConnectionLimits): void {
  // Run before the TLS and HTTP listeners.
  server.prependListener('connection', limitConnections(limits));
}

/** Returns a connection listener that closes connections over the limit. */
export function limitConnections({ max, maxPerAddress }: ConnectionLimits): (connection: Socket) => void {
  const byAddress = new Map<string, number>();
  let openCount = 0;
  return (connection) => {
    const { remoteAddress: address = '' } = connection;
    const addressCount = byAddress.get(address) ?? 0;
    if (openCount >= max || (maxPerAddress !== null && addressCount >= maxPerAddress)) return void connection.destroy();
    openCount++;
    byAddress.set(address, addressCount + 1);
    connection.once('close', () => {
      openCount--;
      const remaining = (byAddress.get(address) ?? 1) - 1;
      if (remaining === 0) byAddress.delete(address);
      else byAddress.set(address, remaining);
    });
  };
}
