import { type ConsulMap, InvalidConsulMap, parseConsulMap } from '@config-guardian/protocols';
import { abortCommand } from '../../terminal/command-error';
import { isKey } from '../../api/config-path';
import { isLoopback, parseHost, parseListenAddress } from '../http/listen-address';
import type { PortSettings } from '../http/listener';
import type { RawOption, RawOptions } from './raw-option';

export function parseUpstream(input: RawOption | undefined, port: PortSettings): string | undefined {
  if (!input) return undefined;
  const url = typeof input.value === 'string' && URL.canParse(input.value) ? new URL(input.value) : undefined;
  // Do not echo the value, which may contain a password or a token.
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`)
    return abortCommand(
      'failed',
      `${input.source} must be a URL without a path or credentials, such as http://127.0.0.1:8501.`,
    );
  if (isOwnAddress(url, port))
    abortCommand('failed', `${input.source} is the agent's own address. Give Consul and --consul different ports.`);
  return url.origin;
}

function isOwnAddress(url: URL, { listen, allowRemote }: PortSettings): boolean {
  const own = parseListenAddress(listen, allowRemote);
  if ('path' in own || own.port !== Number(url.port || (url.protocol === 'https:' ? 443 : 80))) return false;
  const host = url.hostname === 'localhost' ? '127.0.0.1' : parseHost(url.host);
  return host === own.host || (['0.0.0.0', '::'].includes(own.host) && isLoopback(host));
}

export function parseConsulKeys(input: RawOptions): ConsulMap | undefined {
  const { consulKeys } = input;
  if (!consulKeys) return undefined;
  try {
    const map = parseConsulMap(consulKeys.value);
    for (const [position, { config }] of map.entries())
      if (!isKey(config)) throw new InvalidConsulMap(`"${config}" is not a valid config key.`, position);
    return map;
  } catch (error) {
    if (!(error instanceof InvalidConsulMap)) throw error;
    const { source } = input[`consulKeys/${error.position}`] ?? consulKeys;
    return abortCommand('failed', `${source}: ${error.message}`);
  }
}
