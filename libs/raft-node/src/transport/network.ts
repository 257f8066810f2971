import { connect as connectPlain, isIP, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions, type TlsOptions } from 'node:tls';
import type { Address } from './address';

/** PEM strings. Each side verifies the other's certificate against `ca`. The dialler also verifies the host name. */
export interface TransportTls {
  readonly cert: string;
  readonly key: string;
  readonly ca: string;
}

const KEEP_ALIVE_MS = 10_000;
export const SOCKET_OPTIONS = { noDelay: true, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS } as const;

export function tlsServerOptions(tls: TransportTls, handshakeMs: number): TlsOptions {
  return {
    ...tls,
    minVersion: 'TLSv1.3',
    requestCert: true,
    rejectUnauthorized: true,
    handshakeTimeout: handshakeMs,
  };
}

export function tlsClientOptions(tls: TransportTls, host: string): ConnectionOptions {
  // The SNI server name must not be an IP address (RFC 6066). The certificate is verified against `host` either way.
  const servername = isIP(host) === 0 ? { servername: host } : {};
  return { ...tls, ...servername, host, minVersion: 'TLSv1.3', rejectUnauthorized: true };
}

/** Opens a connection, resolving the host name on every call. `onConnected` is called when data may be sent. */
export function openSocket(
  { host, port }: Address,
  tls: TransportTls | undefined,
  lookup: LookupFunction | undefined,
  onConnected: () => void,
): Socket {
  if (tls === undefined) return connectPlain({ ...SOCKET_OPTIONS, host, port, lookup }, onConnected);
  const socket = connectTls({ ...tlsClientOptions(tls, host), port, lookup }, onConnected);
  return socket.setNoDelay(true).setKeepAlive(true, KEEP_ALIVE_MS);
}
