import { dirname, resolve } from 'node:path';
import { getSystemErrorMap } from 'node:util';

/** Returns the operating system's message without Node's additions: `no space left on device`. */
export const systemErrorReason = ({ errno = 0, message }: NodeJS.ErrnoException): string =>
  getSystemErrorMap().get(errno)?.[1] ?? message.replace(/\.$/, '');

/** Formats an error for users: `configs/web.json: permission denied.` */
export const describeSystemError = (error: NodeJS.ErrnoException): string =>
  error.path === undefined ? error.message : `${error.path}: ${systemErrorReason(error)}.`;

/** An atomic write creates a temporary file and renames it, so only the permissions of the directory can deny it. */
export function describeReplaceError(path: string, error: NodeJS.ErrnoException): string {
  if (error.code !== 'EACCES' || error.path === undefined) return `Cannot write ${path}: ${systemErrorReason(error)}.`;
  const { dest = error.path } = error as { readonly dest?: string };
  return `Cannot write ${path}: the directory ${resolve(dirname(dest))} is not writable. Give this user write access to it.`;
}
