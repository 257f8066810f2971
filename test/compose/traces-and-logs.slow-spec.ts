import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import type { TraceIds } from '../../apps/server/src/common/tracing';
import { compose, readYaml, interpolate, nodes, root } from './compose';

interface DataSource {
  readonly uid: string;
  readonly url: string;
  readonly jsonData: {
    readonly tracesToLogsV2?: { readonly datasourceUid: string; readonly query: string };
    readonly derivedFields?: readonly { readonly matcherRegex: string; readonly datasourceUid: string }[];
  };
}
const sources = ['prometheus', 'traces-and-logs'].flatMap(
  (name) => (readYaml(`deploy/grafana/datasources/${name}.yml`) as { datasources: readonly DataSource[] }).datasources,
);
const findDataSource = (uid: string): DataSource => {
  const dataSource = sources.find((each) => each.uid === uid);
  if (!dataSource) throw new Error(`Data source ${uid} not found`);
  return dataSource;
};
const alloy = readFileSync(join(root, 'deploy', 'config.alloy'), 'utf8');
const secret = 's'.repeat(48);
const secrets = { CLUSTER_SECRET: secret, ADMIN_PASSWORD: secret, POSTGRES_PASSWORD: secret, REDIS_PASSWORD: secret };

it.each(sources)('Grafana shares a network with the data source $uid', ({ url }) => {
  const service = compose.services[new URL(url).hostname];
  const { networks } = compose.services['grafana']!;
  expect(service?.networks?.some((network) => networks?.includes(network))).toBe(true);
});

it.each(nodes)('%s sends sampled traces to Jaeger', (_, service) => {
  const variables = Object.entries(service.environment ?? {}).map(([key, value]) => [key, interpolate(value, secrets)]);
  const settings = parseSettings(Object.fromEntries(variables) as Record<string, string>);
  expect(settings).toMatchObject({ tracesSampler: 'parentbased_traceidratio', tracesSamplerArg: 0.1 });
  const { hostname, port } = new URL(settings.otlpEndpoint!);
  expect([hostname, port]).toEqual(['jaeger', '4318']);
  expect(compose.services['jaeger']?.networks?.some((network) => service.networks?.includes(network))).toBe(true);
});

it('log lines link to their trace, and traces to their log lines', () => {
  const ids: TraceIds = { trace_id: '4bf92f3577b34da6a3ce929d0e0e4736', span_id: '00f067aa0ba902b7' };
  const line = JSON.stringify({ level: 30, time: 1, pid: 1, hostname: 'node-1', ...ids, msg: 'request' });
  const { derivedFields: [field] = [] } = findDataSource('loki').jsonData;
  expect(new RegExp(field!.matcherRegex).exec(line)?.[1]).toBe(ids.trace_id);
  expect(findDataSource(field!.datasourceUid).uid).toBe('jaeger');
  const { tracesToLogsV2: tracesToLogs } = findDataSource('jaeger').jsonData;
  expect(findDataSource(tracesToLogs!.datasourceUid).uid).toBe('loki');
  const [, label = '', pattern = '', metadata = ''] =
    /^\{(\w+)=~"([^"]+)"\} \| (\w+) = /.exec(tracesToLogs!.query) ?? [];
  for (const [name] of nodes) expect(name).toMatch(new RegExp(`^(?:${pattern})$`));
  // The query must use the label and metadata that Alloy sets.
  expect(alloy).toMatch(new RegExp(`stage\\.labels \\{\\s+values = \\{"${label}" = `));
  expect(alloy).toMatch(new RegExp(`stage\\.structured_metadata \\{\\s+values = \\{"${metadata}" = `));
  expect(ids).toHaveProperty(metadata);
});

it("Alloy reads the nodes' Docker logs, pushes to Loki, and refers only to defined components", () => {
  for (const [, service] of nodes)
    expect(service.logging).toMatchObject({ driver: 'json-file', options: { labels: 'com.docker.compose.service' } });
  expect(alloy).toContain('"service" = "\\"com.docker.compose.service\\""');
  const [, path = ''] = /"__path__" = "([^"*]+)\//.exec(alloy) ?? [];
  expect(compose.services['alloy']?.volumes).toContain(`${path}:${path}:ro`);
  const [, push = ''] = /url = "([^"]+)"/.exec(alloy) ?? [];
  const { server } = readYaml('deploy/loki.yml') as { server: { http_listen_port: number } };
  expect(new URL(push)).toMatchObject({ hostname: 'loki', port: String(server.http_listen_port) });
  const components = [...alloy.matchAll(/^([a-z_.]+) "(\w+)" \{$/gm)].map(([, type, label]) => `${type}.${label}`);
  const references = [...alloy.matchAll(/([a-z_.]+\.\w+)\.(?:receiver|targets)\b/g)].map(([, name]) => name);
  expect(references.length).toBeGreaterThan(2);
  for (const name of references) expect(components).toContain(name);
  expect(alloy.match(/\{/g)?.length).toBe(alloy.match(/\}/g)?.length);
});

describe('the dev profile', () => {
  const { dev } = compose.services as { readonly dev: (typeof compose.services)[string] };

  it('starts one node with its own database, only on request', () => {
    const profiled = Object.entries(compose.services).filter(([, { profiles = [] }]) => profiles.includes('dev'));
    expect(profiled.map(([name]) => name)).toEqual(['dev', 'postgres-dev']);
    const variables = Object.entries(dev.environment ?? {}).map(([key, value]) => [key, interpolate(value, secrets)]);
    const { clusterPeers, databaseUrl } = parseSettings(Object.fromEntries(variables) as Record<string, string>);
    expect(clusterPeers).toBeNull();
    expect(JSON.stringify(databaseUrl)).toContain('postgres-dev');
  });

  it('mounts the source folders, and uses the Dockerfile stage that has the compiler', () => {
    const { scripts } = readYaml('package.json') as { scripts: Record<string, string> };
    expect(dev.command?.slice(0, 2)).toEqual(['npm', 'run']);
    expect(scripts[dev.command![2]!]).toBe('node scripts/dev.mjs');
    const [, sources = ''] =
      /^export const sourceFolders = \[(.*)\];$/m.exec(readFileSync(join(root, 'scripts', 'build.mjs'), 'utf8')) ?? [];
    const folders = [...sources.matchAll(/'(.*?)'/g)].map(([, folder = '']) => folder);
    expect(folders.length).toBeGreaterThan(2);
    const mounted = dev.volumes!.map((volume) => volume.split(':')[0]!.replace('./', ''));
    for (const folder of folders) expect(mounted).toContain(folder.split('/')[0]);
    const dockerfile = readFileSync(join(root, 'Dockerfile'), 'utf8');
    expect(dockerfile).toMatch(new RegExp(`^FROM \\S+ AS ${dev.build?.target}$`, 'm'));
  });
});
