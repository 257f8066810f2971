import { sliceWellFormed } from '@config-guardian/values';
import { stringParams } from '../../shell/search-params';

/** The URL parameters that `cg login` passes to the page. */
export interface CliLoginSearch {
  readonly code?: string;
  /** The machine name reported by the CLI. */
  readonly machine?: string;
  /** The loopback port that the CLI listens on, if it runs on the same machine as the browser. */
  readonly port?: string;
}

export const readCliLoginSearch = (search: Record<string, unknown>): CliLoginSearch =>
  stringParams(search, 'code', 'machine', 'port');

const maxNameLength = 100;
export const machineNameOf = ({ machine = '' }: CliLoginSearch): string =>
  sliceWellFormed(machine.trim(), 0, maxNameLength) || 'another machine';

/** Normalizes a code. Users may type spaces, hyphens and uppercase letters. */
export const parseCode = (text: string): string | undefined => {
  const code = text.replace(/[\s-]/g, '').toLowerCase();
  return /^[0-9a-f]{15}$/.test(code) ? code : undefined;
};

/** `cg` only generates codes that are multiples of 251, so that one wrong digit or two swapped digits are detected. */
export const isMistyped = (code: string): boolean => BigInt(`0x${code}`) % 251n !== 0n;

/** The local CLI's callback. Undefined unless the URL has a valid port and a complete code. */
export function localCallbackOf({ code = '', port = '' }: CliLoginSearch) {
  const [parsedCode, portNumber] = [parseCode(code), Number(port)];
  const isPort = /^\d{1,5}$/.test(port) && portNumber > 0 && portNumber < 65_536;
  return parsedCode !== undefined && isPort ? { code: parsedCode, url: `http://127.0.0.1:${portNumber}/` } : undefined;
}
