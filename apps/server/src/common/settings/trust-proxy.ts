import { isIP } from 'node:net';

/** The proxies whose headers Express trusts: none, the nearest N, or those with these addresses. */
export type TrustProxy = false | number | readonly string[];

const namedRanges: ReadonlySet<string> = new Set(['loopback', 'linklocal', 'uniquelocal']);

function isNetwork(text: string): boolean {
  const [address = '', bits, ...rest] = text.split('/');
  const version = isIP(address);
  if (version === 0 || rest.length > 0) return false;
  return bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= (version === 4 ? 32 : 128));
}

export function parseTrustProxy(value: string): TrustProxy | undefined {
  if (value === 'false' || value === '0') return false;
  // Express would trust every proxy for `true`. Here it means the nearest one.
  if (value === 'true') return 1;
  if (/^\d{1,2}$/.test(value)) return Number(value);
  const entries = value.split(',').map((entry) => entry.trim());
  return entries.every((entry) => namedRanges.has(entry) || isNetwork(entry)) ? entries : undefined;
}
