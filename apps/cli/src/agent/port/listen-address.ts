import { BlockList, isIPv4, isIPv6 } from 'node:net';
import { stop } from '../../command-line/stopped';

/** A Unix socket, or a host and port. */
export type ListenAddress = { readonly path: string } | { readonly host: string; readonly port: number };

const accepted = '127.0.0.1:8016, [::1]:8016 or unix:/run/cg/agent.sock';
/** The operating system silently truncates longer socket paths. */
const longestPath = process.platform === 'linux' ? 107 : 103;

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

export const isLoopback = (host: string): boolean =>
  isIPv4(host) ? loopback.check(host) : isIPv6(host) && loopback.check(host, 'ipv6');

/** Returns the host of `HOST:PORT`, without IPv6 brackets. */
export const hostIn = (text: string): string => text.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');

/**
 * Parses a listen address; `source` names the flag or variable in errors. Fails if the address is invalid, or is
 * reachable from other machines without `allowRemote`.
 */
export function listenAddressFrom(text: string, allowRemote: boolean, place = '--listen'): ListenAddress {
  if (text.startsWith('unix:')) return socketAt(text.slice('unix:'.length), place);
  const port = Number(/^(?:[^:[\]]+|\[[^[\]]+\]):(\d{1,5})$/.exec(text)?.[1]);
  const host = hostIn(text) === 'localhost' ? '127.0.0.1' : hostIn(text);
  const isAddress = text.startsWith('[') ? isIPv6(host) : isIPv4(host);
  if (!isAddress || !(port <= 65_535)) stop('failed', `${place} must look like ${accepted}, not "${text}".`);
  if (!allowRemote && !isLoopback(host))
    stop(
      'failed',
      `${place}: anyone who can reach ${text} could read all configs without authentication. Use --allow-remote to accept that.`,
    );
  return { host, port };
}

/** Formats an address in the syntax of `--listen`. */
export const addressText = (address: ListenAddress): string =>
  'path' in address
    ? `unix:${address.path}`
    : `${isIPv6(address.host) ? `[${address.host}]` : address.host}:${address.port}`;

function socketAt(path: string, place: string): ListenAddress {
  if (path === '') stop('failed', `${place} needs a socket path after unix:. Valid addresses look like ${accepted}.`);
  if (Buffer.byteLength(path) > longestPath)
    stop('failed', `${place}: a socket path can be at most ${longestPath} bytes long: ${path}`);
  return { path };
}
