import { LRUCache } from 'lru-cache';
import type { IncomingMessage } from 'node:http';
import proxyAddr, { compile } from 'proxy-addr';
import type { TrustProxy } from '../../settings/trust-proxy';

type TrustPredicate = (address: string, hop: number) => boolean;

/** Parsing a proxy's address again for each request would slow down the fast path. */
const maxCachedProxies = 256;

/** Trusts the same proxies as Express does with this setting. */
function compileTrust(trustProxy: Exclude<TrustProxy, false>): TrustPredicate {
  if (typeof trustProxy === 'number') return (_address, hop) => hop < trustProxy;
  const isTrusted = compile([...trustProxy]);
  const trustedAddresses = new LRUCache<string, true>({ max: maxCachedProxies });
  return (address, hop) => {
    if (trustedAddresses.has(address)) return true;
    if (!isTrusted(address, hop)) return false;
    trustedAddresses.set(address, true);
    return true;
  };
}

/**
 * Equivalent to Express's `request.secure`: whether the client used TLS, either to this process or to a trusted proxy.
 */
export function createSecureRequestCheck(
  trustProxy: TrustProxy,
  isTls: boolean,
): (request: IncomingMessage) => boolean {
  if (trustProxy === false) return () => isTls;
  const isTrusted = compileTrust(trustProxy);
  return ({ headers, socket }) => {
    const forwardedProto = headers['x-forwarded-proto'];
    if (forwardedProto === undefined || !isTrusted(socket.remoteAddress ?? '', 0)) return isTls;
    return String(forwardedProto).split(',', 1)[0]?.trim() === 'https';
  };
}

/** Equivalent to Express's `request.ip`: the client's address according to TRUST_PROXY. */
export function createClientAddressResolver(trustProxy: TrustProxy): (request: IncomingMessage) => string {
  if (trustProxy === false) return ({ socket }) => socket.remoteAddress ?? '';
  const isTrusted = compileTrust(trustProxy);
  return (request) => {
    const { remoteAddress } = request.socket;
    // A closed socket no longer has a remote address.
    if (remoteAddress === undefined) return '';
    // Every read on the fast path gets here, and behind one proxy the header needs no parsing.
    const forwardedFor = request.headers['x-forwarded-for'];
    const isOneAddress = typeof forwardedFor === 'string' && forwardedFor !== '' && !forwardedFor.includes(',');
    return isOneAddress && isTrusted(remoteAddress, 0) ? forwardedFor : proxyAddr(request, isTrusted);
  };
}
