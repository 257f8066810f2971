import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { itUnless } from '../support/runner/skip-reasons';
import {
  availableSets,
  isShared,
  type KubernetesObject,
  objectsOf,
  onlyOfKind,
  podsOf,
  valueSets,
  valuesOf,
  withoutHelm,
} from './chart';
import { configOf, podEnvironment, podIp } from './settings';

const isHttps = (set: string) => Boolean((valuesOf(set) as { tls?: { existingSecret?: string } }).tls?.existingSecret);

it('at least one value set enables HTTPS', () => {
  expect(valueSets.filter(isHttps)).toContain('tls');
});

describe.each(availableSets)('the API with the %s values', (set) => {
  const objects = objectsOf(set);
  const scheme = isHttps(set) ? 'https' : 'http';
  const containers = (['member', 'replica'] as const).flatMap(
    (component) => podsOf(objects, component)?.spec.template.spec.containers ?? [],
  );

  it(`uses ${scheme} for its advertised address, probes and services`, () => {
    for (const container of containers) {
      const { tlsCert, apiAdvertise } = parseSettings({
        ...podEnvironment(container, 'config-guardian-0'),
        ...(!isShared(set) && { CLUSTER_JOIN: 'a:1' }),
      });
      expect(tlsCert !== null).toBe(scheme === 'https');
      const host = isShared(set) ? podIp : 'config-guardian-0.config-guardian-peers.config.svc.cluster.local';
      expect(apiAdvertise).toBe(`${scheme}://${host}:8080`);
      for (const probe of [container.startupProbe, container.livenessProbe, container.readinessProbe])
        expect(probe?.httpGet?.scheme).toBe(scheme.toUpperCase());
    }
    const services = objects.filter(({ kind }) => kind === 'Service') as (KubernetesObject & {
      spec: { ports: readonly { name: string; appProtocol?: string }[] };
    })[];
    const http = services.flatMap(({ spec }) => spec.ports).filter(({ name }) => name === 'http');
    expect(http.map(({ appProtocol }) => appProtocol)).toEqual(services.map(() => scheme));
  });

  it('is scraped with the same scheme', () => {
    const monitors = objects.filter(({ kind }) => kind === 'ServiceMonitor');
    for (const { spec } of monitors)
      expect(spec).toMatchObject({
        endpoints: [
          scheme === 'http'
            ? { port: 'http' }
            : {
                scheme: 'https',
                tlsConfig: {
                  serverName: 'config-guardian.config.svc',
                  ca: { secret: { name: 'config-guardian-tls', key: 'ca.crt' } },
                },
              },
        ],
      });
  });
});

itUnless(withoutHelm, 'trusts the Ingress and requires HTTPS, with or without TLS in the node', () => {
  for (const set of ['production', 'tls']) {
    const objects = objectsOf(set);
    const [container] = podsOf(objects, 'member')!.spec.template.spec.containers;
    const { requireHttps, trustProxy } = parseSettings({
      ...configOf(objects),
      ...podEnvironment(container!, 'config-guardian-0'),
      CLUSTER_JOIN: 'a:1',
    });
    expect({ requireHttps, trusts: trustProxy !== false }).toEqual({ requireHttps: true, trusts: true });
    expect(onlyOfKind(objects, 'Ingress').spec).toHaveProperty('tls');
  }
});

it('exposes only the API through the production Ingress', () => {
  const { rules } = onlyOfKind(objectsOf('production'), 'Ingress').spec as {
    rules: readonly { http: { paths: readonly { path: string }[] } }[];
  };
  expect(rules.flatMap(({ http }) => http.paths.map(({ path }) => path))).toEqual(['/v1', '/problems']);
});

it("disables the Ingress's HTTPS redirect in production", () => {
  const { metadata } = onlyOfKind(objectsOf('production'), 'Ingress');
  expect(metadata).toHaveProperty('annotations', { 'nginx.ingress.kubernetes.io/ssl-redirect': 'false' });
});
