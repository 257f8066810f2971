import { withoutPort } from '../../common/http/plain-address';

/** An IPv4-mapped IPv6 address, in dotted or hexadecimal form. */
const ipv4MappedPattern = /^(?:0{0,4}:)*:?ffff:(?:(\d{1,3}(?:\.\d{1,3}){3})|([\da-f]{1,4}):([\da-f]{1,4}))$/;

/**
 * Returns the rate-limit key for an address: an IPv4 address itself, or an IPv6 address's /64, because one customer
 * usually controls the whole /64.
 */
export function networkOf(address: string): string {
  const bareAddress = withoutPort(address.toLowerCase()).replace(/%.*$/, '');
  const [, dottedIpv4, high, low] = ipv4MappedPattern.exec(bareAddress) ?? [];
  if (dottedIpv4 !== undefined) return dottedIpv4;
  if (high !== undefined && low !== undefined)
    return [high, low].flatMap((group) => [parseInt(group, 16) >> 8, parseInt(group, 16) & 255]).join('.');
  if (!bareAddress.includes(':')) return bareAddress;
  const [head = '', tail] = bareAddress.split('::', 2);
  const front = head === '' ? [] : head.split(':');
  const back = tail === undefined || tail === '' ? [] : tail.split(':');
  const gap = tail === undefined ? [] : new Array<string>(Math.max(0, 8 - front.length - back.length)).fill('0');
  const groups = [...front, ...gap, ...back].slice(0, 4).map((group) => group.replace(/^0+(?=.)/, ''));
  return `${groups.join(':')}::/64`;
}
