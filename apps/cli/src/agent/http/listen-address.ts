import { BlockList, isIPv4, isIPv6 } from 'node:net';
import { abortCommand } from '../../terminal/command-error';

/** A Unix socket, or a host and port. */
export type ListenAddress = { readonly path: string } | { readonly host: string; readonly port: number };

const exampleAddresses = '127.0.0.1:8016, [::1]:8016 or unix:/run/cg/agent.sock';
/** The operating system silently truncates longer socket paths. */
const maxSocketPathBytes = process.platform === 'linux' ? 107 : 103;

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

export const isLoopback = (host: string): boolean =>
  isIPv4(host) ? loopback.check(host) : isIPv6(host) && loopback.check(host, 'ipv6');

/** Returns the host of `HOST:PORT`, without IPv6 brackets. */
export const parseHost = (text: string): string => text.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1');

/**
 * Parses a listen address; `source` names the flag or variable in errors. Fails if the address is invalid, or is
 * reachable from other machines without `allowRemote`.
 */
export function parseListenAddress(text: string, allowRemote: boolean, source = '--listen'): ListenAddress {
  if (text.startsWith('unix:')) return parseSocketPath(text.slice('unix:'.length), source);
  const port = Number(/^(?:[^:[\]]+|\[[^[\]]+\]):(\d{1,5})$/.exec(text)?.[1]);
  const host = parseHost(text) === 'localhost' ? '127.0.0.1' : parseHost(text);
  const isAddress = text.startsWith('[') ? isIPv6(host) : isIPv4(host);
  if (!isAddress || !(port <= 65_535))
    abortCommand('failed', `${source} must look like ${exampleAddresses}, not "${text}".`);
  if (!allowRemote && !isLoopback(host))
    abortCommand(
      'failed',
      `${source}: anyone who can reach ${text} could read all configs without authentication. Use --allow-remote to accept that.`,
    );
  return { host, port };
}

/** Formats an address in the syntax of `--listen`. */
export const formatAddress = (address: ListenAddress): string =>
  'path' in address
    ? `unix:${address.path}`
    : `${isIPv6(address.host) ? `[${address.host}]` : address.host}:${address.port}`;

function parseSocketPath(path: string, source: string): ListenAddress {
  if (path === '')
    abortCommand('failed', `${source} needs a socket path after unix:. Valid addresses look like ${exampleAddresses}.`);
  if (Buffer.byteLength(path) > maxSocketPathBytes)
    abortCommand('failed', `${source}: a socket path can be at most ${maxSocketPathBytes} bytes long: ${path}`);
  return { path };
}
