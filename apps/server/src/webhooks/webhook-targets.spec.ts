import type { LookupAddress } from 'node:dns';
import type { Rejected } from '../common/problems/rejected';
import { type HostResolver, WebhookTargets } from './webhook-targets';

/** Uses a mock resolver, so there are no DNS queries or connections. */
function setUp(dnsResults: readonly (readonly string[])[], allowed: readonly string[] | null = null) {
  const queries: string[] = [];
  const next = (kind: string) => (name: string) => {
    queries.push(`${kind} ${name}`);
    return Promise.resolve(dnsResults[Math.min(queries.length, dnsResults.length) - 1] ?? []);
  };
  const resolver = {
    resolve: next('dns'),
    resolveAllowedHost: next('system'),
  } as Partial<HostResolver> as HostResolver;
  const targets = new WebhookTargets(resolver, { webhookAllowedHosts: allowed });
  const lookup = (name: string) =>
    new Promise<string | readonly LookupAddress[]>((resolve) =>
      targets.lookup(name, { all: true }, (error, found) => resolve(error?.code ?? (found as LookupAddress[]))),
    );
  return { targets, queries, lookup };
}

describe('WebhookTargets', () => {
  it.each([
    'hooks.example.com',
    'ftp://hooks.example.com/',
    'http://hooks.example.com/',
    'https://a:b@hooks.example.com/',
  ])('rejects %s', async (url) => {
    const { targets, queries } = setUp([['1.1.1.1']]);
    await expect(targets.requireAllowedUrl(url)).rejects.toMatchObject({ code: 'validation-failed' });
    expect(queries).toEqual([]);
  });

  it.each([
    ['http://127.0.0.1:18440/x', 'validation-failed'],
    ['https://127.0.0.1:18440/x', 'webhook-address-refused'],
    ['https://localhost/', 'webhook-address-refused'],
  ])('rejects %s with a hint about WEBHOOK_ALLOWED_HOSTS', async (url, code) => {
    const { targets } = setUp([]);
    const rejection: unknown = await targets.requireAllowedUrl(url).catch((error: unknown) => error);
    expect(rejection).toMatchObject({ code });
    expect(JSON.stringify((rejection as Rejected).detail)).toContain('WEBHOOK_ALLOWED_HOSTS');
  });

  it('normalizes the URL', async () => {
    const { targets } = setUp([['1.1.1.1']]);
    await expect(targets.requireAllowedUrl('HTTPS:\\\\Hooks.Example.com')).resolves.toBe('https://hooks.example.com/');
  });

  it.each([
    ['without an address', []],
    ['that resolves to loopback', ['127.0.0.1']],
    ['with one private address', ['1.1.1.1', '10.0.0.1']],
    ['that resolves to an IPv4-mapped metadata address', ['::ffff:a9fe:a9fe']],
  ])('rejects a name %s, both on creation and on delivery', async (_label, addresses) => {
    const { targets, lookup } = setUp([addresses]);
    const refused = { code: 'webhook-address-refused' };
    await expect(targets.requireAllowedUrl('https://hooks.example.com/')).rejects.toMatchObject(refused);
    await expect(lookup('hooks.example.com')).resolves.toBe('webhook-address-refused');
  });

  it('checks the addresses that it connects to, in case DNS has changed', async () => {
    const { targets, queries, lookup } = setUp([['1.1.1.1'], ['2606:4700:4700::1111', '1.1.1.1'], ['127.0.0.1']]);
    await targets.requireAllowedUrl('https://hooks.example.com/');
    await expect(lookup('hooks.example.com')).resolves.toEqual([
      { address: '2606:4700:4700::1111', family: 6 },
      { address: '1.1.1.1', family: 4 },
    ]);
    await expect(lookup('hooks.example.com')).resolves.toBe('webhook-address-refused');
    expect(queries).toHaveLength(3);
  });

  it('allows private addresses and HTTP for allowed hosts, and uses the system resolver for them', async () => {
    const { targets, queries, lookup } = setUp([['10.0.0.1']], ['hooks.internal', '::1']);
    await targets.requireAllowedUrl('http://hooks.internal:8080/');
    await targets.requireAllowedUrl('http://[::1]:8080/');
    await expect(lookup('hooks.internal')).resolves.toEqual([{ address: '10.0.0.1', family: 4 }]);
    expect(queries).toEqual(['system hooks.internal', 'system hooks.internal']);
    await expect(targets.requireAllowedUrl('http://sub.hooks.internal/')).rejects.toMatchObject({
      code: 'validation-failed',
    });
    await expect(targets.requireAllowedUrl('https://10.0.0.1/')).rejects.toMatchObject({
      code: 'webhook-address-refused',
    });
  });
});
