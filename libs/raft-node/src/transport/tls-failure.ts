import type { TLSSocket } from 'node:tls';

/**
 * Explains why a server's TLS handshake failed. If the server rejected the client's certificate, Node reports only
 * "socket hang up", and leaves OpenSSL's code on the socket.
 */
export function describeAcceptFailure(error: Error, { authorizationError }: TLSSocket): string {
  if (!authorizationError) return error.message;
  return `the client certificate was rejected (${describeVerifyError(String(authorizationError), 'clientAuth')})`;
}

/** Explains why a client's TLS handshake failed. */
export function describeConnectFailure({ code, message }: NodeJS.ErrnoException): string {
  return code === 'INVALID_PURPOSE' ? describeVerifyError(code, 'serverAuth') : message;
}

function describeVerifyError(code: string, usage: 'clientAuth' | 'serverAuth'): string {
  return code === 'INVALID_PURPOSE' ? `its key usage does not allow ${usage}` : code;
}
