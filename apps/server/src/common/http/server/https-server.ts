import type { Server } from 'node:http';
import type { Server as HttpsServer } from 'node:https';
import type { KeyPair } from '../../tls/key-pair';

/** The same as the timeout for request headers. */
const handshakeTimeoutMs = 10_000;

/**
 * Only ciphers with forward secrecy and authenticated encryption, strongest first. Node's default list also includes
 * RSA key exchange, CBC and SHA-1.
 */
const ciphers = [
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
  'TLS_AES_128_GCM_SHA256',
  'ECDHE-ECDSA-AES256-GCM-SHA384',
  'ECDHE-RSA-AES256-GCM-SHA384',
  'ECDHE-ECDSA-CHACHA20-POLY1305',
  'ECDHE-RSA-CHACHA20-POLY1305',
  'ECDHE-ECDSA-AES128-GCM-SHA256',
  'ECDHE-RSA-AES128-GCM-SHA256',
].join(':');

/**
 * Builds the TLS options of the HTTPS server. With a CA, the server requests a client certificate but does not require
 * one. Routes that need a certificate check it themselves.
 */
export function httpsOptions({ cert, key, ca }: KeyPair) {
  const clientAuth = ca !== undefined && ({ ca, requestCert: true, rejectUnauthorized: false } as const);
  return { cert, key, minVersion: 'TLSv1.2', ciphers, handshakeTimeout: handshakeTimeoutMs, ...clientAuth } as const;
}

/** Only new connections use the new certificate. */
export function setCertificate(server: Server, pair: KeyPair): void {
  (server as HttpsServer).setSecureContext(httpsOptions(pair));
}

/** Closes the socket after a failed handshake, because the client could not read an HTTP response. */
export function closeOnTlsError(server: Server): void {
  server.prependListener('tlsClientError', (_error: Error, socket: { destroy(): void }) => socket.destroy());
}
