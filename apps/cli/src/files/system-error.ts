import { getSystemErrorMap } from 'node:util';

/** Returns the operating system's message without Node's additions: `no space left on device`. */
export const systemErrorReason = ({ errno = 0, message }: NodeJS.ErrnoException): string =>
  getSystemErrorMap().get(errno)?.[1] ?? message.replace(/\.$/, '');

/** Formats an error for users: `configs/web.json: permission denied.` */
export const describeSystemError = (error: NodeJS.ErrnoException): string =>
  error.path === undefined ? error.message : `${error.path}: ${systemErrorReason(error)}.`;
