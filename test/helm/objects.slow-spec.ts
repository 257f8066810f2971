import Ajv from 'ajv';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { itUnless } from '../support/runner/skip-reasons';
import {
  availableSets,
  chart,
  containersIn,
  isShared,
  type KubernetesObject,
  objectsOf,
  onlyOfKind,
  podSetsOf,
  type PodSetSpec,
  podsOf,
  requestsAndLimits,
  valuesOf,
  withoutHelm,
} from './chart';
import { validateObject } from './object-validation';
import { clusterDomain, configOf, podEnvironment } from './settings';

const validateValues = new Ajv({ strict: true, allowUnionTypes: true }).compile(
  JSON.parse(readFileSync(join(chart, 'values.schema.json'), 'utf8')) as object,
);

describe.each(availableSets)('the %s values', (set) => {
  const objects = objectsOf(set);
  const { spec } = podsOf(objects, 'member')!;
  const [container] = spec.template.spec.containers;
  const specs = podSetsOf(objects).map((each) => each.spec);

  it('match values.schema.json', () => {
    validateValues(valuesOf(set));
    expect(validateValues.errors ?? []).toEqual([]);
  });

  it.each(objects.map((object) => [`${object.kind} ${object.metadata.name}`, object] as const))(
    'render a valid %s',
    (_, object) => {
      expect(() => validateObject(object)).not.toThrow();
    },
  );

  it('give every node an encryption key', () => {
    for (const { template } of specs)
      expect(template.spec.containers[0]?.env.map(({ name }) => name)).toContain('SECRETS_KEYS_FILE');
  });

  it('give every container requests and limits', () => {
    expect(containersIn(objects)).toContain(container);
    for (const each of containersIn(objects)) expect(each).toMatchObject({ resources: requestsAndLimits });
  });

  it('render no two objects with the same kind and name', () => {
    const names = objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(new Set(names).size).toBe(names.length);
  });

  it.each(specs)('render non-root containers with read-only file systems and existing volumes', (each) => {
    const pod = each.template.spec;
    const volumes = [
      ...pod.volumes.map(({ name }) => name),
      ...(each.volumeClaimTemplates ?? []).map(({ metadata }) => metadata.name),
    ];
    for (const { volumeMounts, securityContext } of [...(pod.initContainers ?? []), ...pod.containers]) {
      expect(volumes).toEqual(expect.arrayContaining(volumeMounts.map(({ name }) => name)));
      expect(securityContext).toMatchObject({
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ['ALL'] },
      });
    }
    expect(pod).toMatchObject({ securityContext: { runAsNonRoot: true, runAsUser: 1000 } });
  });

  it('render services that select pods, and one headless service for all pods', () => {
    const services = objects.filter(({ kind }) => kind === 'Service') as (KubernetesObject & {
      spec: { selector: Record<string, string>; clusterIP?: string };
    })[];
    const labels = specs.map(({ template }) => template.metadata.labels);
    const selected = ({ spec: { selector } }: (typeof services)[number]) =>
      labels.filter((each) => Object.entries(selector).every(([name, value]) => each[name] === value)).length;
    const headless = services.filter(({ spec: { clusterIP } }) => clusterIP === 'None');
    expect(headless.map(selected)).toEqual([specs.length]);
    for (const { serviceName } of specs)
      expect(serviceName).toBe(isShared(set) ? undefined : headless[0]?.metadata.name);
    expect(services.map(selected).every((count) => count > 0)).toBe(true);
  });

  it('render workloads and disruption budgets that select only their own pods', () => {
    const componentLabels = (component: string) => ({
      'app.kubernetes.io/name': 'config-guardian',
      'app.kubernetes.io/instance': 'config-guardian',
      'app.kubernetes.io/component': component,
    });
    for (const component of ['member', 'replica'] as const) {
      const each = podsOf(objects, component)?.spec;
      if (each === undefined) continue;
      expect(each.selector.matchLabels).toEqual(componentLabels(component));
      expect(each.template.metadata.labels).toMatchObject(componentLabels(component));
    }
    const budgets = objects.filter(({ kind }) => kind === 'PodDisruptionBudget');
    const { podDisruptionBudget: { enabled = true } = {} } = valuesOf(set) as {
      podDisruptionBudget?: { enabled?: boolean };
    };
    const budgeted = budgets.map((each) => (each.spec as PodSetSpec).selector.matchLabels);
    const components = [componentLabels('member'), componentLabels('replica')].slice(0, specs.length);
    expect(budgeted).toEqual(enabled ? components : []);
  });

  // Shared-database value sets have their own suite.
  if (isShared(set)) return;
  it('drain a node before its removal for longer than its readiness probe needs to fail', () => {
    const { periodSeconds, failureThreshold } = container!.readinessProbe!;
    expect(parseSettings({ ...configOf(objects) }).removalDrainMs).toBeGreaterThan(
      periodSeconds * failureThreshold * 1_000,
    );
  });

  it('give each node valid settings: the initial nodes form the cluster, and the others join it', () => {
    const { members: { initial = 3, renamed = {} } = {} } = valuesOf(set) as {
      members?: { initial?: number; renamed?: Readonly<Record<string, string>> };
    };
    const config = configOf(objects);
    for (let ordinal = 0; ordinal < spec.replicas!; ordinal++) {
      const pod = `config-guardian-${ordinal}`;
      const script = container!.args![0]!.replace(/node dist\S+/, 'echo "$NODE_ID;$CLUSTER_PEERS;$CLUSTER_JOIN"');
      const output = execFileSync('sh', ['-c', script], { env: { ...config, NODE_ID: pod }, encoding: 'utf8' }).trim();
      const [nodeId, peers, clusterJoin] = output.split(';');
      const variables = podEnvironment(container!, pod);
      const environment = parseSettings({
        ...config,
        ...variables,
        NODE_ID: nodeId,
        ...(peers && { CLUSTER_PEERS: peers }),
        ...(clusterJoin && { CLUSTER_JOIN: clusterJoin }),
      });
      expect(environment.nodeId).toBe(renamed[pod] ?? pod);
      const raftAddress = `${pod}.${clusterDomain}:7400`;
      expect(variables).toMatchObject({ RAFT_ADVERTISE: raftAddress });
      const isInitial = ordinal < initial && !(pod in renamed);
      if (isInitial) expect(peers!.split(',')).toContain(`${pod}=${raftAddress}`);
      else expect(clusterJoin!.split(',')).toHaveLength(initial);
      expect(Boolean(peers)).toBe(isInitial);
    }
  });
});

it('detects an invalid value', () => {
  const set = onlyOfKind(objectsOf('production'), 'StatefulSet');
  expect(() => validateObject({ ...set, spec: { ...(set.spec as object), replicas: 'three' } })).toThrow();
  const monitor = onlyOfKind(objectsOf('production'), 'ServiceMonitor');
  expect(() => validateObject({ ...monitor, spec: { endpoints: [{ port: 1 }] } })).toThrow();
});

it.each([
  { members: { count: 0 } },
  { config: { CLUSTER_ROLE: 'learner' } },
  { replicas: { enabled: true, min: 0 } },
  { config: { CLUSTER_SECRET: 'in the open' } },
  { config: { OTEL_EXPORTER_OTLP_HEADERS: 'Authorization=in the open' } },
  { config: { REDIS_URL: 'redis://:in-the-open@redis:6379' } },
  { database: { mode: 'common' } },
  { config: { CONSENSUS: 'database' } },
  { secret: { databaseUrl: 'mysql://db/config' } },
  { replicas: 3 },
  { probes: { readiness: { timeoutSeconds: 0 } } },
  { secret: { clusterSecret: 'short' } },
])('rejects the values %j', (values) => {
  expect(validateValues(values)).toBe(false);
});

it('has valid defaults, with no default secrets', () => {
  const defaults = parse(readFileSync(join(chart, 'values.yaml'), 'utf8')) as { secret: Record<string, string> };
  expect(validateValues(defaults)).toBe(true);
  expect(new Set(Object.values(defaults.secret))).toEqual(new Set(['']));
});

itUnless(withoutHelm, 'ships the tested rules and dashboard unchanged', () => {
  const objects = objectsOf('staging');
  for (const name of ['records', 'alerts']) {
    const rule = objects.find(({ kind, metadata }) => kind === 'PrometheusRule' && metadata.name.endsWith(name));
    expect(rule?.spec).toEqual(parse(readFileSync(join(chart, 'rules', `${name}.yaml`), 'utf8')));
  }
  const dashboards = objects.find(({ metadata }) => metadata.name.endsWith('-dashboards'));
  const shipped = JSON.parse(dashboards?.data?.['operators.json'] ?? '') as unknown;
  expect(shipped).toEqual(JSON.parse(readFileSync(join(chart, 'dashboards', 'operators.json'), 'utf8')));
  const production = objectsOf('production').filter(({ kind }) => kind === 'PrometheusRule');
  expect(JSON.stringify(production)).toContain('https://git.example.com/config-guardian/blob/main/docs/runbook.md#');
});
