import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { withoutCondaTools } from '../support/runner/conda-tools';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';
import { compose, readYaml, interpolate, nodes, root } from './compose';

// Debian installs haproxy in /usr/sbin, which is only on root's PATH.
process.env['PATH'] = `${process.env['PATH']}:/usr/sbin`;
const withoutHaproxy = withoutTools('haproxy');

/** The variables that docs/operate/docker.md writes to .env. */
const secrets = {
  CLUSTER_SECRET: 'c'.repeat(48),
  SECRETS_KEYS: `2026:${'k'.repeat(64)}`,
  ADMIN_PASSWORD: 'a'.repeat(24),
  POSTGRES_PASSWORD: 'p'.repeat(24),
  GRAFANA_PASSWORD: 'g'.repeat(24),
  REDIS_PASSWORD: 'r'.repeat(24),
};

const withoutCompose = withoutCondaTools('deploy', 'docker-compose');

/** Loads a Compose file with all profiles. This needs no container engine. */
function loadCompose(input: string, variables: object) {
  const args = [
    '--project-directory',
    root,
    '--env-file',
    '/dev/null',
    '--file',
    '-',
    '--profile',
    '*',
    'config',
    '--services',
  ];
  return spawnSync('docker-compose', args, {
    input,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], ...variables },
  });
}

describe('docker-compose.yml', () => {
  itUnless(withoutCompose, 'is accepted by Compose, unless a key is misspelled or a secret is missing', () => {
    const text = readFileSync(join(root, 'docker-compose.yml'), 'utf8');
    const { stdout, stderr } = loadCompose(text, secrets);
    expect(stderr).toBe('');
    expect(stdout.trim().split('\n').sort()).toEqual(Object.keys(compose.services).sort());
    expect(loadCompose(text.replace('read_only:', 'readonly:'), secrets).stderr).toContain('readonly');
    expect(loadCompose(text, {}).stderr).toContain('run the commands of docs/operate/docker.md');
  });

  it('refers only to existing services, volumes and files', () => {
    for (const { depends_on: dependencies = [], volumes = [] } of Object.values(compose.services)) {
      for (const name of Array.isArray(dependencies) ? (dependencies as string[]) : Object.keys(dependencies))
        expect(Object.keys(compose.services)).toContain(name);
      for (const source of volumes.map((volume) => volume.split(':')[0] ?? ''))
        // Docker's own log directory.
        if (source.startsWith('/')) expect(source).toBe('/var/lib/docker/containers');
        else if (source.startsWith('.')) expect(existsSync(join(root, source))).toBe(true);
        else expect(Object.keys(compose.volumes)).toContain(source);
    }
  });

  it('pins every image to a version, and publishes ports only on loopback', () => {
    for (const { image, ports = [] } of Object.values(compose.services)) {
      expect(image).toMatch(/:(v?\d[\w.-]*|\$\{CONFIG_GUARDIAN_VERSION:-local\})$/);
      expect(ports.filter((port) => !port.startsWith('127.0.0.1:'))).toEqual([]);
    }
  });

  it('builds each local image in one service, because parallel builds of a tag fail', () => {
    const local = Object.values(compose.services).filter(({ image }) => image.startsWith('config-guardian'));
    const built = local.filter(({ build }) => build !== undefined).map(({ image }) => image);
    expect(built).toEqual([...new Set(local.map(({ image }) => image))]);
    for (const [, node] of nodes) expect(node).toMatchObject({ pull_policy: 'never' });
  });

  it("runs Alloy as the owner of Docker's logs, and in the group of its data directory", () => {
    expect(compose.services['alloy']).toMatchObject({ user: '0:473', cap_drop: ['ALL'] });
  });

  it('requires each secret from the environment', () => {
    const text = readFileSync(join(root, 'docker-compose.yml'), 'utf8');
    expect(() => interpolate(text, {})).toThrow('is not set');
    // SECRETS_KEYS is optional, so that an .env file written before it existed still works.
    const required = Object.keys(secrets).filter((name) => name !== 'SECRETS_KEYS');
    for (const name of required) expect(text).toMatch(new RegExp(`\\$\\{${name}:\\?`));
    const guide = readFileSync(join(root, 'docs', 'operate', 'docker.md'), 'utf8');
    for (const name of Object.keys(secrets)) expect(guide).toContain(name);
  });

  it.each(nodes)('gives %s valid settings, its own database and the same peer list', (name, service) => {
    const variables = Object.entries(service.environment ?? {}).map(([key, value]) => [
      key,
      interpolate(value, secrets),
    ]);
    const settings = parseSettings({
      HOST: '0.0.0.0',
      RAFT_LISTEN: '0.0.0.0:7400',
      DATA_DIR: '/data',
      ...(Object.fromEntries(variables) as Record<string, string>),
    });
    expect(settings.nodeId).toBe(name);
    expect(settings.secretsKeys).toHaveLength(1);
    expect(settings.redisUrl).toBe(`redis://:${secrets.REDIS_PASSWORD}@redis:6379/0`);
    const number = name.replace('node-', '');
    expect(service.environment?.['DATABASE_URL']).toContain(`@postgres-${number}:5432/`);
    expect(service.environment?.['CLUSTER_PEERS']).toBe(
      nodes.map(([each]) => `${each}=${compose.services[each]?.environment?.['RAFT_ADVERTISE']}`).join(','),
    );
    expect(service).toMatchObject({ read_only: true, cap_drop: ['ALL'] });
    expect(service.depends_on).toEqual({ [`postgres-${number}`]: { condition: 'service_healthy' } });
    expect(service.volumes).toEqual([`${name}:/data`]);
  });

  it('gives shared-database replicas valid settings, with no peers or volumes', () => {
    const { replica } = compose.services;
    const variables = Object.entries(replica?.environment ?? {}).map(([key, value]) => [
      key,
      interpolate(value, secrets),
    ]);
    const settings = parseSettings({
      HOST: '0.0.0.0',
      RAFT_LISTEN: '0.0.0.0:7400',
      DATA_DIR: '/data',
      ...(Object.fromEntries(variables) as Record<string, string>),
    });
    expect(settings).toMatchObject({ consensus: 'database', clusterSecrets: null, trustProxy: 1 });
    expect(settings.secretsKeys).toHaveLength(1);
    expect(settings.databaseUrl).toContain('@postgres-shared:5432/');
    expect(replica).toMatchObject({ profiles: ['shared'], deploy: { replicas: 3 }, read_only: true });
    expect(replica?.volumes).toBeUndefined();
  });

  it("checks the balancer's health through its own port, so that --wait notices a crash", () => {
    const [, port] = /^ +bind :(\d+)$/m.exec(readFileSync(join(root, 'deploy', 'haproxy.cfg'), 'utf8')) ?? [];
    expect(compose.services['balancer']?.healthcheck?.test).toContain(`http://127.0.0.1:${port}/ready`);
  });

  itUnless(withoutHaproxy, 'has a valid HAProxy configuration', () => {
    const result = spawnSync('haproxy', ['-c', '-f', join(root, 'deploy', 'haproxy.cfg')], { encoding: 'utf8' });
    expect(`${result.stdout}${result.stderr}`).toMatch(/Configuration file is valid|^$/);
    expect(result.status).toBe(0);
  });

  it('makes Prometheus scrape every node, and discover replicas through DNS', () => {
    const { scrape_configs: jobs } = readYaml('deploy/prometheus.yml') as {
      scrape_configs: readonly {
        job_name: string;
        static_configs: readonly { targets: string[] }[];
        dns_sd_configs: readonly { names: string[]; port: number }[];
      }[];
    };
    const [job, ...others] = jobs;
    expect(others).toEqual([]);
    expect(job?.job_name).toBe('config-guardian');
    expect(job?.static_configs.flatMap(({ targets }) => targets)).toEqual(nodes.map(([name]) => `${name}:8080`));
    expect(job?.dns_sd_configs).toEqual([expect.objectContaining({ names: ['replica'], port: 8080 })]);
  });
});
