import { isNativeError } from 'node:util/types';

/** SQLSTATE codes and classes after which a retry may succeed. */
const transientStates: readonly string[] = [
  '08', // connection exceptions
  '53', // insufficient resources: too many connections, disk full, out of memory
  '57', // operator intervention: shutdown, crash, starting up, statement timeout
  '40001', // serialization failure
  '40P01', // deadlock detected
  '55P03', // lock not available
  '55006', // object in use
  '25P03', // idle-in-transaction timeout
  '25P04', // transaction timeout
  '25006', // read only: a standby that is about to be promoted
  '58030', // I/O error
];

/** Permanent errors within those classes: the database was dropped. */
const permanentStates: readonly string[] = ['57P04'];

const transientSystemErrors: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'ECONNABORTED',
  'EPIPE',
  'ETIMEDOUT',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'EHOSTDOWN',
  'ENETUNREACH',
  'ENETDOWN',
  'ENOENT', // the socket of a server that is not running
  'EMFILE',
]);

/** Driver errors that have no code. */
const transientMessages =
  /^(Connection terminated|timeout expired|timeout exceeded when trying to connect|Query read timeout|Client has encountered a connection error|Client was closed)/;

/** TypeORM releases a query runner when its connection is lost, so the next query fails with one of these. */
const releasedRunnerMessages = /^(Query runner|Database connection provided by a query runner was) already released/;

const codeOf = (error: Error): string => ('code' in error && typeof error.code === 'string' ? error.code : '');

const innerErrorsOf = (error: Error): readonly unknown[] =>
  'errors' in error && Array.isArray(error.errors) ? error.errors : [];

/** Whether a retry may succeed without operator intervention. */
export function isTransient(error: unknown): boolean {
  if (!isNativeError(error)) return false;
  // A host with several addresses produces one error per address.
  const innerErrors = innerErrorsOf(error);
  if (innerErrors.length > 0) return innerErrors.every(isTransient);
  const code = codeOf(error);
  if (permanentStates.includes(code)) return false;
  // A missing file named in the URL, such as a CA certificate, is permanent.
  if ('syscall' in error && error.syscall === 'open') return false;
  if (transientSystemErrors.has(code)) return true;
  if (/^[0-9A-Z]{5}$/.test(code)) return transientStates.some((state) => code.startsWith(state));
  return transientMessages.test(error.message) || releasedRunnerMessages.test(error.message);
}

/** Whether a running server returned the error, as opposed to being unreachable, starting or shutting down. */
export function isServerResponse(error: unknown): boolean {
  return isNativeError(error) && /^(40|55|57014|25P0[34])/.test(codeOf(error));
}

export const isDiskFull = (error: unknown): boolean => isNativeError(error) && codeOf(error) === '53100';

/** Returns the error's message, with any password in a URL redacted. */
export function errorText(error: unknown): string {
  const first = isNativeError(error) && error.message === '' ? (innerErrorsOf(error)[0] ?? error) : error;
  const text = isNativeError(first) ? first.message : String(first);
  return text.replace(/(postgres(?:ql)?:\/\/[^:@/\s]*):[^@\s]*@/g, '$1:***@');
}
