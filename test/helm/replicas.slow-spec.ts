import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { itUnless } from '../support/runner/skip-reasons';
import { objectsOf, podsOf, availableSets, onlyOfKind, valuesOf, withoutHelm } from './chart';
import { clusterDomain, configOf, podEnvironment } from './settings';

const withReplicas = availableSets.filter((set) => podsOf(objectsOf(set), 'replica'));

itUnless(withoutHelm, 'read replicas are rendered only if enabled, and several value sets enable them', () => {
  const enabled = availableSets.filter(
    (set) => (valuesOf(set) as { replicas?: { enabled?: boolean } }).replicas?.enabled,
  );
  expect(withReplicas).toEqual(enabled);
  expect(enabled.length).toBeGreaterThan(1);
});

// Without Helm, the list is empty, which `describe.each` rejects.
for (const set of withReplicas) describe(`the read replicas with the ${set} values`, () => defineTests(set));

function defineTests(set: string): void {
  const objects = objectsOf(set);
  const members = podsOf(objects, 'member')!;
  const replicas = podsOf(objects, 'replica')!;
  const [member, replica] = [members, replicas].map(({ spec }) => spec.template.spec.containers[0]!);

  it('join as learners with valid settings and their own node IDs', () => {
    for (const nodeId of ['config-guardian-replica-0', 'config-guardian-replica-11']) {
      const variables = podEnvironment(replica!, nodeId);
      const { clusterRole, clusterJoin, clusterPeers, raftAdvertise } = parseSettings({
        ...configOf(objects),
        ...variables,
      });
      expect({ clusterRole, clusterPeers, raftAdvertise }).toEqual({
        clusterRole: 'learner',
        clusterPeers: null,
        raftAdvertise: `${nodeId}.${clusterDomain}:7400`,
      });
      expect(clusterJoin?.split(',')).toEqual([0, 1, 2].map((n) => `config-guardian-${n}.${clusterDomain}:7400`));
    }
    // All replicas start the same way, so the image's default command is enough.
    expect(replica).not.toHaveProperty('command');
  });

  it("are autoscaled by the node container's CPU", () => {
    expect(replicas.spec.replicas).toBeUndefined();
    const { spec } = onlyOfKind(objects, 'HorizontalPodAutoscaler') as unknown as {
      spec: {
        scaleTargetRef: object;
        metrics: readonly { containerResource: { container: string; name: string } }[];
        minReplicas: number;
        maxReplicas: number;
      };
    };
    expect(spec.scaleTargetRef).toEqual({
      apiVersion: replicas.apiVersion,
      kind: replicas.kind,
      name: replicas.metadata.name,
    });
    expect(spec.maxReplicas).toBeGreaterThanOrEqual(spec.minReplicas);
    const [{ containerResource: measured }] = spec.metrics as [(typeof spec.metrics)[number]];
    expect(measured).toMatchObject({ container: replica!.name, name: 'cpu' });
    // The target is a percentage of the CPU request, so a request must be set.
    expect(replica!.resources.requests?.['cpu']).toBeDefined();
  });

  it('keep their volumes when scaled down', () => {
    expect(replicas.spec).toMatchObject({
      persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain', whenDeleted: 'Retain' },
    });
    expect(replicas.spec.volumeClaimTemplates).toEqual(members.spec.volumeClaimTemplates);
  });

  it('have the same pod spec as voters, except for their cluster settings', () => {
    const shape = (spec: typeof members.spec) => {
      const {
        containers,
        affinity: _,
        ...pod
      } = spec.template.spec as typeof spec.template.spec & { affinity: object };
      const {
        args: _args,
        resources: _resources,
        env,
        command: _command,
        ...container
      } = containers[0]! as (typeof containers)[number] & { command: unknown };
      return { ...pod, container, env: env.filter(({ name }) => !['CLUSTER_JOIN', 'CLUSTER_ROLE'].includes(name)) };
    };
    expect(shape(replicas.spec)).toEqual(shape(members.spec));
    expect(member!.env.map(({ name }) => name)).not.toContain('CLUSTER_ROLE');
  });

  it('are scraped with a label that distinguishes them from voters', () => {
    const { spec } = onlyOfKind(objects, 'ServiceMonitor') as unknown as {
      spec: { endpoints: readonly { relabelings: readonly object[] }[] };
    };
    expect(spec.endpoints[0]?.relabelings).toEqual([
      { sourceLabels: ['__meta_kubernetes_pod_label_app_kubernetes_io_component'], targetLabel: 'component' },
    ]);
    expect(replicas.spec.template.metadata.labels['app.kubernetes.io/component']).toBe('replica');
  });
}
