import ipaddr from 'ipaddr.js';

/** These addresses look public, but belong to a cloud provider's metadata service. */
const metadataAddresses: ReadonlySet<string> = new Set(['168.63.129.16']);
const globalUnicast = ipaddr.IPv6.parseCIDR('2000::/3');
/** The NAT64 prefix, which embeds IPv4 addresses in IPv6 (RFC 6052). */
const nat64Prefix = ipaddr.IPv6.parseCIDR('64:ff9b::/96');

/** Whether the address is public. An IPv6 address that embeds an IPv4 address is classified by the embedded one. */
export function isPublicAddress(text: string): boolean {
  if (!ipaddr.isValid(text)) return false;
  const address = ipaddr.process(text);
  if (address instanceof ipaddr.IPv4)
    return address.range() === 'unicast' && !metadataAddresses.has(address.toString());
  if (address.match(nat64Prefix))
    return isPublicAddress(ipaddr.fromByteArray(address.toByteArray().slice(12)).toString());
  return address.match(globalUnicast) && address.range() === 'unicast';
}

/** Strips the brackets that surround an IPv6 address in a URL. */
export const withoutBrackets = (hostname: string): string => hostname.replace(/^\[(.*)\]$/, '$1');

/** Returns a URL's host if it is an IP address. `URL` has already normalized every IPv4 notation to dotted decimal. */
export function ipLiteralOf(hostname: string): string | undefined {
  const host = withoutBrackets(hostname);
  return ipaddr.isValid(host) ? host : undefined;
}
