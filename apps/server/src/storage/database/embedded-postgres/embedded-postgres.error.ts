export type EmbeddedPostgresFailure =
  | 'unsupported-platform'
  | 'missing-binaries'
  | 'cannot-execute'
  | 'in-use'
  | 'not-writable'
  | 'wrong-cluster'
  | 'init-failed'
  | 'upgrade-failed'
  | 'start-failed';

/** The embedded database could not be started. The message tells the operator what to do. */
export class EmbeddedPostgresError extends Error {
  constructor(
    readonly failure: EmbeddedPostgresFailure,
    message: string,
    cause?: unknown,
  ) {
    super(message, { cause });
    this.name = 'EmbeddedPostgresError';
  }
}

export const externalDatabaseHint = 'or set DATABASE_URL to use an external PostgreSQL';

const writeFailures: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  EROFS: 'the file system is read-only',
  ENOSPC: 'no space is left on the device',
  EDQUOT: 'the disk quota is exhausted',
  ENOTDIR: 'part of the path is not a directory',
};

/** Checks the shape rather than the class, because file system errors may come from another realm. */
export function errorCode(error: unknown): string {
  return stringProperty(error, 'code');
}

/** Returns a failed command's stderr, or else the error message. */
export function messageOf(error: unknown): string {
  return stringProperty(error, 'stderr').trim() || String(error);
}

function stringProperty(error: unknown, property: string): string {
  const value: unknown = typeof error === 'object' && error !== null ? Reflect.get(error, property) : undefined;
  return typeof value === 'string' ? value : '';
}

/** Runs work that writes to `directory`, and turns file system errors into advice for the operator. */
export async function explainWriteErrors<T>(directory: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const code = errorCode(error);
    const reason = writeFailures[code];
    if (reason === undefined) throw error;
    const remedy = code === 'ENOSPC' || code === 'EDQUOT' ? 'Free up space' : 'Make it writable';
    throw new EmbeddedPostgresError(
      'not-writable',
      `The embedded PostgreSQL cannot write to ${directory}: ${reason}. ${remedy}, choose another data directory, ${externalDatabaseHint}.`,
      error,
    );
  }
}
