import { isIPv4, isIPv6 } from 'node:net';

/** Some proxies include the client's port in X-Forwarded-For, and it differs for each connection. */
export const withoutPort = (address: string): string =>
  /^\[([^\]]*)\](?::\d+)?$/.exec(address)?.[1] ?? address.replace(/^([^:]+):\d+$/, '$1');

/** A server that listens on IPv6 sees its IPv4 clients with this prefix. */
const ipv4MappedPrefix = '::ffff:';

/**
 * Returns a client's IP address without port, zone or IPv4 mapping. Returns undefined for any other text, which a client
 * can put in X-Forwarded-For.
 */
export function plainAddressOf(address: string): string | undefined {
  const unmapped = address.startsWith(ipv4MappedPrefix) ? address.slice(ipv4MappedPrefix.length) : address;
  if (isIPv4(unmapped)) return unmapped;
  const host = withoutPort(address).replace(/%.*$/s, '');
  return isIPv4(host) || isIPv6(host) ? host : undefined;
}
