import type { IncomingHttpHeaders } from 'node:http';
import { unescape } from 'node:querystring';
import { sliceWellFormed } from '@config-guardian/values';
import type { SessionClient } from './session-client.rules';

export const machineHeaderDocs =
  'To name your machine in the list of sessions, send its percent-encoded name in the header `X-Machine-Name`.';

const maxMachineLength = 200;

/** Describes `cg`, or another program that logs in. An unusual machine name never prevents a login. */
export function describeProgram(headers: IncomingHttpHeaders): SessionClient {
  const name = unescape(String(headers['x-machine-name'] ?? '')).replaceAll(/\p{Cc}/gu, '');
  return {
    kind: headers['user-agent']?.startsWith('config-guardian-cli/') ? 'cli' : 'api',
    machine: sliceWellFormed(name, 0, maxMachineLength).trim() || null,
  };
}

type UserAgentNames = readonly (readonly [name: string, pattern: RegExp])[];

/** The first match counts, because a User-Agent also names the browsers and systems that it is compatible with. */
const browsers: UserAgentNames = [
  ['Edge', /Edg(?:A|iOS)?\//],
  ['Opera', /OPR\//],
  ['Firefox', /(?:Firefox|FxiOS)\//],
  ['Chrome', /(?:Chrome|CriOS)\//],
  ['Safari', /Safari\//],
];
const systems: UserAgentNames = [
  ['Android', /Android/],
  ['iOS', /iPhone|iPad/],
  ['ChromeOS', /CrOS/],
  ['Windows', /Windows/],
  ['macOS', /Macintosh/],
  ['Linux', /Linux/],
];

/** A browser does not know its host name, so its machine is described as "Firefox on Linux". */
export function describeBrowser(
  kind: 'browser' | 'sso',
  { 'user-agent': userAgent = '' }: IncomingHttpHeaders,
): SessionClient {
  const names = [browsers, systems].flatMap((list) => list.find(([, pattern]) => pattern.test(userAgent))?.[0] ?? []);
  return { kind, machine: names.join(' on ') || null };
}
