import { BlockList, isIP } from 'node:net';

type Variables = Readonly<Record<string, string | undefined>>;

/**
 * Finds the proxy for a URL as curl does: `HTTP_PROXY` or `HTTPS_PROXY`, preferring lower case, unless `NO_PROXY`
 * matches the host. Loopback addresses never use a proxy. Throws an error that names the variable if it is not an HTTP
 * proxy URL.
 */
export function findProxy(target: URL, environment: Variables = process.env): URL | undefined {
  const name = target.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const address = readVariable(environment, name);
  if (address === '' || isLoopback(hostOf(target)) || matchesNoProxy(target, readVariable(environment, 'NO_PROXY')))
    return undefined;
  return parseProxy(address) ?? fail(`${name} must be the URL of an HTTP proxy, such as http://proxy.example.com:3128`);
}

/** Returns undefined if the text is not an HTTP proxy URL. The scheme is optional. */
export function parseProxy(text: string): URL | undefined {
  const withScheme = text.includes('://') ? text : `http://${text}`;
  const url = URL.canParse(withScheme) ? new URL(withScheme) : undefined;
  return url && /^https?:$/.test(url.protocol) ? url : undefined;
}

const readVariable = (environment: Variables, name: string): string =>
  (environment[name.toLowerCase()] || environment[name] || '').trim();

/** Strips IPv6 brackets and the trailing dot of a fully qualified name. */
const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, '$1').replace(/\.$/, '');

const isLoopback = (host: string): boolean =>
  isIP(host) === 0 ? /^(?:.+\.)?localhost$/.test(host) : isInRange(host, '127.0.0.0/8') || isInRange(host, '::1');

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

function matchesNoProxy(target: URL, noProxy: string): boolean {
  const port = target.port || (target.protocol === 'https:' ? '443' : '80');
  return noProxy.split(/[\s,]+/).some((entry) => {
    const [, name = entry, entryPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
    return entryPort === port && matchesHost(name.replace(/^\[(.*)\]$/, '$1').toLowerCase(), hostOf(target));
  });
}

/** `name` is `*`, a domain (which includes its subdomains), an IP address, or a range such as 10.0.0.0/8. */
function matchesHost(name: string, host: string): boolean {
  if (name === '*') return true;
  if (isIP(host) !== 0) return isInRange(host, name);
  const domain = name.replace(/^\*?\./, '').replace(/\.$/, '');
  return domain !== '' && (host === domain || host.endsWith(`.${domain}`));
}

function isInRange(host: string, range: string): boolean {
  const [address = '', prefix] = range.split('/');
  if (isIP(address) === 0) return false;
  const maxBits = isIP(address) === 6 ? 128 : 32;
  const bits = prefix === undefined ? maxBits : Number(prefix);
  if (!(Number.isInteger(bits) && bits >= 0 && bits <= maxBits)) return false;
  const list = new BlockList();
  list.addSubnet(address, bits, familyOf(address));
  return list.check(host, familyOf(host));
}

function fail(message: string): never {
  throw new Error(message);
}
