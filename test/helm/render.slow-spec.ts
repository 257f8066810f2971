import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { describeUnless } from '../support/runner/skip-reasons';
import {
  chart,
  type Container,
  containersIn,
  objectsIn,
  onlyOfKind,
  parseObjects,
  podsOf,
  renderedDirectory,
  requestsAndLimits,
  root,
  valuesOf,
  withoutHelm,
} from './chart';
import { configOf, podEnvironment } from './settings';

describeUnless(withoutHelm, 'the chart, rendered by Helm', () => {
  const folder = mkdtempSync(join(tmpdir(), 'config-guardian-rendered-'));
  const env = { PATH: process.env['PATH'], HOME: folder };

  beforeAll(() => {
    execFileSync(process.execPath, [join(root, 'scripts', 'render-chart.mjs'), folder], { env, stdio: 'pipe' });
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it('renders the production values as committed in helm/rendered (regenerate with npm run generate -- helm)', () => {
    const text = (from: string) => readFileSync(join(from, 'production.yaml'), 'utf8');
    expect(text(renderedDirectory)).toBe(text(folder));
  });

  function template(path: string, values: object, ...flags: readonly string[]) {
    const args = ['template', 'config-guardian', path, '--namespace', 'config', '--values', '-', ...flags];
    const { stdout, stderr } = spawnSync('helm', args, { env, input: JSON.stringify(values), encoding: 'utf8' });
    return { objects: parseObjects(stdout).filter(Boolean), error: stderr };
  }

  /** Renders the chart with these overrides on top of the development values. */
  const render = (values: object, ...flags: readonly string[]) =>
    template(chart, { ...(valuesOf('development') as object), ...values }, ...flags);

  /** Creates a chart with one more file, and returns its path. */
  function createChart(name: string, metadata: object, file: string, text: string): string {
    mkdirSync(dirname(join(folder, name, file)), { recursive: true });
    writeFileSync(join(folder, name, file), text);
    writeFileSync(
      join(folder, name, 'Chart.yaml'),
      JSON.stringify({ apiVersion: 'v2', name, version: '1.0.0', ...metadata }),
    );
    return join(folder, name);
  }

  const ingress = { enabled: true, host: 'config.example.com' };
  const shared = { database: { mode: 'shared' }, secret: { existingSecret: 'x' } };
  it.each([
    [
      'terminationGracePeriodSeconds is 15, but must be at least drainSeconds (10)',
      { terminationGracePeriodSeconds: 15, drainSeconds: 10 },
    ],
    ['ingress.enabled requires config.TRUST_PROXY', { ingress: { ...ingress, tlsSecret: 'x' } }],
    ['ingress.enabled requires ingress.tlsSecret', { ingress, config: { TRUST_PROXY: 1 } }],
    ['redis.mirror requires redis.existingSecret', { redis: { mirror: true } }],
    ['replicas.min is 9, but must not exceed replicas.max (2)', { replicas: { enabled: true, min: 9, max: 2 } }],
    ['replicas.enabled cannot be used with database.mode shared', { ...shared, replicas: { enabled: true } }],
    [
      'members.renamed cannot be used with database.mode shared',
      { ...shared, members: { renamed: { 'config-guardian-1': 'b' } } },
    ],
    [
      'raftTls.existingSecret cannot be used with database.mode shared',
      { ...shared, raftTls: { existingSecret: 'x' } },
    ],
    ['secret.databaseUrl or secret.existingSecret is required', { database: { mode: 'shared' } }],
    [
      'members.renamed has the key guardian-1, but keys must be pod names such as config-guardian-1',
      { members: { count: 1, initial: 1, renamed: { 'guardian-1': 'b' } } },
    ],
    ['members.count is 1, but members.initial is 3', { members: { count: 1, initial: 3 } }],
    ['members.count is 2, but members.initial is 3', { members: { count: 2, initial: 3 } }],
    ['secret.secretsKeys is set, but would be ignored without secretsKeys=true', { secretsKeys: false }],
    ['enabled is false, which works only in a parent chart', { enabled: false }],
  ])('rejects conflicting values: %s', (message, values) => {
    expect(render(values).error).toContain(message);
  });

  it('routes every path except /metrics through the Ingress, however that is spelled', () => {
    const extraEnv = [{ name: 'TRUST_PROXY', value: '1' }];
    const { objects } = render({ ingress: { ...ingress, externalTls: true }, extraEnv });
    const { rules } = onlyOfKind(objects, 'Ingress').spec as {
      rules: readonly { http: { paths: readonly { path: string; pathType: string }[] } }[];
    };
    // Some controllers compare a prefix as a string, which matches more than the specification demands.
    const isRouted = (requested: string): boolean =>
      rules[0]!.http.paths.some(({ path, pathType }) =>
        pathType === 'Exact' ? requested === path : requested.startsWith(path),
      );
    const { paths } = parse(readFileSync(join(root, 'openapi', 'openapi.yaml'), 'utf8')) as { paths: object };
    const pages = ['/', '/console/', '/docs', '/openapi.json', '/openapi.yaml', '/downloads/'];
    expect([...Object.keys(paths), ...pages].filter((path) => !isRouted(path))).toEqual(['/metrics']);
    expect(['/Metrics', '/METRICS', '/metrics/', '//metrics'].filter(isRouted)).toEqual([]);
  });

  it('starts no nodes and has no probes in maintenance mode', () => {
    const { objects } = render({ maintenance: true, replicas: { enabled: true } });
    for (const component of ['member', 'replica'] as const) {
      const [container, ...others] = podsOf(objects, component)!.spec.template.spec.containers;
      expect(others).toEqual([]);
      expect(Object.keys(container!).filter((name) => name.endsWith('Probe'))).toEqual([]);
      expect(container!.args!.join()).not.toContain('main.js');
      // restore and recover inherit this environment.
      const variables = { ...configOf(objects), ...podEnvironment(container!, 'config-guardian-0') };
      expect(parseSettings(variables).nodeId).toBe('config-guardian-0');
    }
  });

  it('allows fewer nodes than members.initial if a majority remains, or if the others were removed', () => {
    expect(render({ members: { count: 3, initial: 5 } }, '--is-upgrade').error).toBe('');
    expect(render({ members: { count: 1, initial: 3 } }, '--is-upgrade').error).toContain('members.count is 1');
    expect(render({ members: { count: 1, initial: 3, scaledDown: true } }).error).toBe('');
  });

  it('writes numbers without an exponent', () => {
    const config = {
      MAX_CONTENT_BYTES: 2_097_152,
      OTEL_TRACES_SAMPLER_ARG: 0.1,
      REQUIRE_HTTPS: true,
      LOG_LEVEL: 'warn',
    };
    expect(configOf(render({ config }).objects)).toEqual({
      MAX_CONTENT_BYTES: '2097152',
      OTEL_TRACES_SAMPLER_ARG: '0.1',
      REQUIRE_HTTPS: 'true',
      LOG_LEVEL: 'warn',
      REMOVAL_DRAIN_TIME: '15s',
    });
  });

  it('lets config override the drain before a removal', () => {
    expect(configOf(render({ config: { REMOVAL_DRAIN_TIME: '1m' } }).objects)).toMatchObject({
      REMOVAL_DRAIN_TIME: '1m',
    });
  });

  const withAllContainers = { database: { mode: 'sidecar' }, secret: { existingSecret: 'x' } };

  it('takes the timeout of every probe from the values', () => {
    const probes = {
      startup: { timeoutSeconds: 21 },
      liveness: { timeoutSeconds: 22 },
      readiness: { timeoutSeconds: 23 },
    };
    const { objects } = render({ ...withAllContainers, updater: { enabled: true }, probes });
    const timeouts = containersIn(objects).map(({ name, startupProbe, livenessProbe, readinessProbe }) => [
      name,
      [startupProbe, livenessProbe, readinessProbe].flatMap((probe) => (probe ? [probe.timeoutSeconds] : [])),
    ]);
    expect(Object.fromEntries(timeouts)).toEqual({ node: [21, 22, 23], postgres: [21], updater: [23], test: [] });
  });

  it('renders the same without the values that --reuse-values leaves out after an older chart', () => {
    const { objects } = render({ ...withAllContainers, updater: { enabled: true } });
    const older = render({
      ...withAllContainers,
      updater: { enabled: true, resources: null },
      probes: null,
      test: null,
    });
    expect(older).toEqual({ objects, error: '' });
    for (const each of containersIn(objects)) expect(each).toMatchObject({ resources: requestsAndLimits });
  });

  it('tells clients to list both Services', () => {
    const args = ['install', 'config-guardian', chart, '--namespace', 'config', '--values', '-', '--dry-run=client'];
    const input = JSON.stringify({ ...(valuesOf('development') as object), service: { port: 80 } });
    expect(execFileSync('helm', args, { env, input, encoding: 'utf8' })).toContain(
      'CG_URL=http://config-guardian.config.svc:80,http://config-guardian-peers.config.svc:8080\n',
    );
  });

  it("applies the usual pod values, but keeps the selector's labels", () => {
    const extraEnv = [{ name: 'NODE_EXTRA_CA_CERTS', value: '/etc/ca/ca.crt' }];
    const extraVolumes = [{ name: 'ca', configMap: { name: 'ca' } }];
    const extraVolumeMounts = [{ name: 'ca', mountPath: '/etc/ca' }];
    const { objects } = render({
      extraEnv,
      extraVolumes,
      extraVolumeMounts,
      podLabels: { team: 'platform', 'app.kubernetes.io/name': 'other' },
      priorityClassName: 'high',
      podSecurityContext: { runAsUser: null, fsGroup: 2000 },
      serviceAccount: { name: 'nodes', annotations: { role: 'config' } },
    });
    const { spec } = podsOf(objects, 'member')!;
    const { metadata, spec: pod } = spec.template;
    expect(metadata.labels).toMatchObject({ team: 'platform', ...spec.selector.matchLabels });
    expect(Object.keys(metadata.labels)).not.toContain('helm.sh/chart');
    expect(pod).toMatchObject({
      serviceAccountName: 'nodes',
      priorityClassName: 'high',
      securityContext: { runAsNonRoot: true, fsGroup: 2000 },
    });
    expect(pod).not.toHaveProperty('securityContext.runAsUser');
    const [{ env: variables, volumeMounts }] = pod.containers as [Container];
    expect([variables, pod.volumes, volumeMounts].map((list) => list.slice(-1))).toEqual([
      extraEnv,
      extraVolumes,
      extraVolumeMounts,
    ]);
    expect(onlyOfKind(objects, 'ServiceAccount').metadata).toMatchObject({
      name: 'nodes',
      annotations: { role: 'config' },
    });
    // The updater is off by default, so Kubernetes must update the pods.
    expect(spec).toHaveProperty('updateStrategy.rollingUpdate.partition', 0);
  });

  it('can be switched on and off as a dependency', () => {
    const dependencies = [{ name: 'config-guardian', version: '*', condition: 'config-guardian.enabled' }];
    const parent = createChart(
      'parent',
      { dependencies },
      'values.yaml',
      JSON.stringify({ 'config-guardian': valuesOf('development') }),
    );
    cpSync(chart, join(parent, 'charts', 'config-guardian'), { recursive: true });
    expect(podsOf(template(parent, { 'config-guardian': { enabled: true } }).objects, 'member')).toBeDefined();
    expect(template(parent, { 'config-guardian': { enabled: false } })).toEqual({ objects: [], error: '' });
  });

  // The External Secrets Operator uses the same template language and function library as Helm.
  it("drops the key file's newline from the header of the External Secrets example", () => {
    const [store] = objectsIn(join(root, 'helm', 'examples', 'service-secret.yaml'));
    const { headers } = (store!.spec as { provider: { webhook: { headers: Record<string, string> } } }).provider
      .webhook;
    const path = createChart(
      'header',
      {},
      'templates/header.yaml',
      'data: { header: {{ tpl .Values.header .Values | toJson }} }',
    );
    const { objects } = template(path, { header: headers['X-API-Key'], project: { 'api-key': 'key\n' } });
    expect(objects).toEqual([{ data: { header: 'key' } }]);
  });
});
