import { parseUrl } from './cluster-settings';
import { optional } from './setting';

/** Normalizes hosts as `URL` does, without IPv6 brackets, so that they can be compared with a webhook's host. */
function parseHosts(value: string): readonly string[] | undefined {
  const hosts = value.split(',').map((text) => {
    const host = text.trim().replace(/^\[(.*)\]$/, '$1');
    const url = `http://${host.includes(':') ? `[${host}]` : host}`;
    if (!/^[A-Za-z0-9.:_-]{1,253}$/.test(host) || !URL.canParse(url)) return undefined;
    return new URL(url).hostname.replace(/^\[(.*)\]$/, '$1');
  });
  return hosts.every((host) => host !== undefined) ? hosts : undefined;
}

export const webhookSettings = {
  publicUrl: optional({
    name: 'PUBLIC_URL',
    expected: 'a URL such as https://config.example.com, without a query',
    parse: parseUrl,
    description:
      'The URL at which users reach the console, without /console. Used for links in webhook messages and for ' +
      'the SSO redirect. Must be the same on all nodes.',
  }),
  webhookAllowedHosts: optional({
    name: 'WEBHOOK_ALLOWED_HOSTS',
    expected: 'a comma-separated list of host names and IP addresses, without ports',
    parse: parseHosts,
    description:
      'Webhook receivers that may have private addresses, and use plain HTTP and OUTBOUND_PROXY. All others must use HTTPS and public addresses.',
  }),
} as const;
