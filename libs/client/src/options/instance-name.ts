import { randomBytes } from 'node:crypto';

export const maxNameBytes = 64;
const processSuffix = randomBytes(4).toString('hex');

/** On Cloud Run every host is named `localhost`, so a rollout would take all of them for one instance. */
export const defaultInstanceName = (host: string): string =>
  host === 'localhost' ? `${host}-${processSuffix}` : host.slice(0, maxNameBytes);
