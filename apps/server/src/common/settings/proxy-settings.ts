import { parseProxy } from '../../../../../libs/client/src/options/proxies';
import { optional, type ValuesOf } from './setting';

function parseProxyUrl(value: string): string | undefined {
  const url = parseProxy(value);
  // An unencoded `/`, `?` or `#` in the password would turn the credentials into the host, which is logged.
  return url?.pathname === '/' && url.search === '' && url.hash === '' ? url.href : undefined;
}

export const proxySettings = {
  outboundProxy: optional({
    name: 'OUTBOUND_PROXY',
    expected: 'a URL such as http://user:password@proxy:3128, with percent-encoded special characters',
    parse: parseProxyUrl,
    secret: true,
    description:
      'The HTTP proxy for SSO, security notices, and webhooks to WEBHOOK_ALLOWED_HOSTS. Nodes ignore HTTPS_PROXY.',
  }),
  noProxy: optional({
    name: 'NO_PROXY',
    expected: 'a comma-separated list of domains, addresses and networks such as 10.0.0.0/8',
    // Other programs share this variable, so an entry in their syntax must not prevent a start.
    parse: (value: string) => value,
    description:
      'The hosts that are reached without OUTBOUND_PROXY, in addition to loopback. A domain includes its subdomains.',
  }),
} as const;

export type ProxySettings = Partial<ValuesOf<typeof proxySettings>>;
