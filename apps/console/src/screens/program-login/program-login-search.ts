import { sliceWhole } from '@config-guardian/values';
import { textsIn } from '../../shell/search-texts';

/** With what `cg login` opens the page. */
export interface ProgramLoginSearch {
  readonly code?: string;
  /** Where the program runs, as it says. */
  readonly machine?: string;
  /** Where the program waits for the answer, if it runs on the machine of the browser. */
  readonly port?: string;
}

export const readProgramLoginSearch = (search: Record<string, unknown>): ProgramLoginSearch =>
  textsIn(search, 'code', 'machine', 'port');

const longestName = 100;
export const machineIn = ({ machine = '' }: ProgramLoginSearch): string =>
  sliceWhole(machine.trim(), 0, longestName) || 'another machine';

/** A code as the node knows it. People may type blanks, hyphens and capitals. */
export const codeIn = (text: string): string | undefined => {
  const code = text.replace(/[\s-]/g, '').toLowerCase();
  return /^[0-9a-f]{15}$/.test(code) ? code : undefined;
};

/** `cg` makes only codes that are multiples of 251, so that a wrong digit, or two that are swapped, are noticed. */
export const isMistyped = (code: string): boolean => BigInt(`0x${code}`) % 251n !== 0n;

/** Where the program on this machine waits. Undefined unless the address has a port and a whole code. */
export function waitingIn({ code = '', port = '' }: ProgramLoginSearch) {
  const [given, number] = [codeIn(code), Number(port)];
  const isPort = /^\d{1,5}$/.test(port) && number > 0 && number < 65_536;
  return given !== undefined && isPort ? { code: given, url: `http://127.0.0.1:${number}/` } : undefined;
}
