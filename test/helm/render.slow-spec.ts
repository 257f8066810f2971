import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseSettings } from '../../apps/server/src/common/settings/settings';
import { describeUnless, requiredInCi, withoutTools } from '../support/skip-reasons';
import type { KubernetesObject } from './chart';
import { objectsIn, podsOf, renderedDirectory, root, valueSets, valuesOf } from './chart';
import { configOf, podEnvironment } from './settings';

const sprig = join(process.env['GOPATH'] ?? '/usr/share/gocode', 'src', 'github.com', 'Masterminds', 'sprig');
const skipReason = withoutTools('go') ?? (existsSync(sprig) ? undefined : 'the Go package sprig is not installed');

describeUnless(
  requiredInCi(
    skipReason &&
      `${skipReason} (apt-get install golang-go golang-github-masterminds-sprig-dev golang-gopkg-yaml.v3-dev)`,
  ),
  'the chart',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'config-guardian-rendered-'));

    beforeAll(() => {
      execFileSync(process.execPath, [join(root, 'scripts', 'render-chart.mjs'), folder], { stdio: 'pipe' });
    });
    afterAll(() => rmSync(folder, { recursive: true, force: true }));

    it.each(valueSets)('renders %s as committed in helm/rendered (regenerate with npm run generate -- helm)', (set) => {
      const text = (from: string) => readFileSync(join(from, `${set}.yaml`), 'utf8');
      expect(text(renderedDirectory)).toBe(text(folder));
    });

    /** Renders the chart with these overrides on top of the development values. */
    function render(values: object): { readonly objects: readonly KubernetesObject[]; readonly error: string } {
      const [from, into] = ['from', 'into'].map((name) => mkdtempSync(join(folder, name))) as [string, string];
      writeFileSync(join(from, 'values.yaml'), JSON.stringify({ ...(valuesOf('development') as object), ...values }));
      const script = join(root, 'scripts', 'render-chart.mjs');
      const { status, stderr } = spawnSync(process.execPath, [script, into, from], { encoding: 'utf8' });
      return status === 0
        ? { objects: objectsIn(join(into, 'values.yaml')), error: '' }
        : { objects: [], error: stderr };
    }

    const shared = { database: { mode: 'shared' }, secret: { existingSecret: 'x' } };
    it.each([
      [
        'terminationGracePeriodSeconds is 15, but must be at least drainSeconds (10)',
        { terminationGracePeriodSeconds: 15, drainSeconds: 10 },
      ],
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
    ])('rejects conflicting values: %s', (message, values) => {
      expect(render(values).error).toContain(message);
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
  },
);
