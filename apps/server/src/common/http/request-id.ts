import { randomInt, randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { containsCredential } from './redact-path';

const requestIdPattern = /^[A-Za-z0-9._:/+=@-]{1,128}$/;

const processPrefix = randomUUID().slice(0, 24);
let counter = randomInt(2 ** 47);

/**
 * Returns a unique UUID: a random 24-character prefix per process, plus a counter. Generating a random UUID per request
 * would cost 1% of a simple read.
 */
const newRequestId = (): string => processPrefix + (counter++).toString(16).padStart(12, '0');

export const readHeader = (request: Pick<IncomingMessage, 'headers'>, name: string): string | null => {
  const value = request.headers[name];
  return typeof value === 'string' ? value : null;
};

/** Returns the caller's request ID if it is safe for the logs and the audit log, otherwise a new one. */
export function requestIdOf(request: Pick<IncomingMessage, 'headers'>): string {
  const provided = readHeader(request, 'x-request-id');
  return provided !== null && requestIdPattern.test(provided) && !containsCredential(provided)
    ? provided
    : newRequestId();
}
