import { sliceWhole } from '@config-guardian/values';
import { textsIn } from '../../shell/search-texts';

/** The URL parameters that `cg login` passes to the page. */
export interface ProgramLoginSearch {
  readonly code?: string;
  /** The machine name reported by the CLI. */
  readonly machine?: string;
  /** The loopback port that the CLI listens on, if it runs on the same machine as the browser. */
  readonly port?: string;
}

export const readProgramLoginSearch = (search: Record<string, unknown>): ProgramLoginSearch =>
  textsIn(search, 'code', 'machine', 'port');

const longestName = 100;
export const machineIn = ({ machine = '' }: ProgramLoginSearch): string =>
  sliceWhole(machine.trim(), 0, longestName) || 'another machine';

/** Normalizes a code. Users may type spaces, hyphens and uppercase letters. */
export const codeIn = (text: string): string | undefined => {
  const code = text.replace(/[\s-]/g, '').toLowerCase();
  return /^[0-9a-f]{15}$/.test(code) ? code : undefined;
};

/** `cg` only generates codes that are multiples of 251, so that one wrong digit or two swapped digits are detected. */
export const isMistyped = (code: string): boolean => BigInt(`0x${code}`) % 251n !== 0n;

/** The local CLI's callback. Undefined unless the URL has a valid port and a complete code. */
export function waitingIn({ code = '', port = '' }: ProgramLoginSearch) {
  const [given, number] = [codeIn(code), Number(port)];
  const isPort = /^\d{1,5}$/.test(port) && number > 0 && number < 65_536;
  return given !== undefined && isPort ? { code: given, url: `http://127.0.0.1:${number}/` } : undefined;
}
