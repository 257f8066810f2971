import { duplexPair } from 'node:stream';
import { connect, createServer } from 'node:tls';
import { parseAddress } from './address';
import { tlsClientOptions, tlsServerOptions, type TransportTls } from './network';
import { describeAcceptFailure, describeConnectFailure } from './tls-failure';

/** The handshake takes milliseconds. This only bounds the wait if neither side reports a result. */
const TIMEOUT_MS = 60_000;

/**
 * Returns why a node with `clientTls` could not connect to one with `serverTls` at `address`, or undefined if it could.
 * It runs the transport's TLS handshake in memory, so that OpenSSL checks everything that a peer would check: the
 * chain, the dates, the key usage and the host name.
 */
export async function findTlsProblem(
  clientTls: TransportTls,
  serverTls: TransportTls,
  address: string,
): Promise<string | undefined> {
  const [clientSide, serverSide] = duplexPair();
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const server = createServer(tlsServerOptions(serverTls, TIMEOUT_MS));
  // In TLS 1.3 the server finishes last, so its success means that both sides have accepted the certificate.
  server.on('secureConnection', () => resolve(undefined));
  server.on('tlsClientError', (error, socket) => resolve(describeAcceptFailure(error, socket)));
  server.emit('connection', serverSide);
  const client = connect({ ...tlsClientOptions(clientTls, parseAddress(address).host), socket: clientSide });
  client.on('error', (error: Error) =>
    resolve(`the server certificate was rejected (${describeConnectFailure(error)})`),
  );
  try {
    return await promise;
  } finally {
    client.destroy();
    serverSide.destroy();
  }
}
