import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { describeUnless } from '../support/runner/skip-reasons';
import {
  type Container,
  type KubernetesObject,
  objectsOf,
  podSetsOf,
  type PodSetSpec,
  podsOf,
  valuesOf,
  withoutHelm,
} from './chart';
import { configOf, podEnvironment } from './settings';

describeUnless(withoutHelm, 'nodes that share a database', () => {
  const set = 'shared-database';
  let objects: readonly KubernetesObject[];
  let kind: string;
  let spec: PodSetSpec;
  let container: Container | undefined;

  beforeAll(() => {
    objects = objectsOf(set);
    ({ kind, spec } = podsOf(objects, 'member')!);
    [container] = spec.template.spec.containers;
  });

  it('run as a Deployment without volume claims or sidecars', () => {
    expect(podSetsOf(objects)).toHaveLength(1);
    expect(kind).toBe('Deployment');
    expect(JSON.stringify(objects)).not.toContain('PersistentVolumeClaim');
    expect(spec.volumeClaimTemplates).toBeUndefined();
    expect([...spec.template.spec.containers.slice(1), ...(spec.template.spec.initContainers ?? [])]).toEqual([]);
  });

  it('have valid settings and no peers', () => {
    const environment = parseSettings({
      ...configOf(objects),
      ...podEnvironment(container!, 'config-guardian-7d9f-x2x4q'),
    });
    expect(environment).toMatchObject({
      consensus: 'database',
      nodeId: 'config-guardian-7d9f-x2x4q',
      clusterPeers: null,
      clusterJoin: null,
      clusterSecrets: null,
    });
    // They use the image's default command.
    expect(container).not.toHaveProperty('command');
  });

  it('expose only the API port', () => {
    const ports = (JSON.stringify(objects).match(/"port":"?\w+/g) ?? []).filter((port) => port.includes('raft'));
    expect([ports, JSON.stringify(objects).includes('7400')]).toEqual([[], false]);
  });

  it('can be updated without a spare machine under hard anti-affinity', () => {
    const { antiAffinity = 'soft' } = valuesOf(set) as { antiAffinity?: string };
    const { strategy } = spec as unknown as { strategy: { rollingUpdate: { maxUnavailable: number } } };
    expect(strategy.rollingUpdate.maxUnavailable).toBe(antiAffinity === 'hard' ? 1 : 0);
  });

  it('have one service for clients and one for Prometheus discovery', () => {
    const services = objects.filter((each: KubernetesObject) => each.kind === 'Service');
    expect(services.map(({ metadata }) => metadata.labels['app.kubernetes.io/component']).sort()).toEqual([
      'clients',
      'peers',
    ]);
  });
});
