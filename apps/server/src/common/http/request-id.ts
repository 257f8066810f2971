import { randomInt, randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { holdsCredential } from './redact-path';

const saneRequestId = /^[A-Za-z0-9._:/+=@-]{1,128}$/;

const ofProcess = randomUUID().slice(0, 24);
let count = randomInt(2 ** 47);

/**
 * Returns a unique UUID: a random 24-character prefix per process, plus a counter. Generating a random UUID per request
 * would cost 1% of a simple read.
 */
const newRequestId = (): string => ofProcess + (count++).toString(16).padStart(12, '0');

export const header = (request: Pick<IncomingMessage, 'headers'>, name: string): string | null => {
  const value = request.headers[name];
  return typeof value === 'string' ? value : null;
};

/** Returns the caller's request ID if it is safe for the logs and the audit log, otherwise a new one. */
export function requestIdOf(request: Pick<IncomingMessage, 'headers'>): string {
  const given = header(request, 'x-request-id');
  return given !== null && saneRequestId.test(given) && !holdsCredential(given) ? given : newRequestId();
}
