// Renders the chart with its production values into INTO (default: helm/rendered).
// Usage: node scripts/render-chart.mjs [INTO]
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const root = join(import.meta.dirname, '..');
const chart = join(root, 'helm', 'config-guardian');
const [, , target = join(root, 'helm', 'rendered')] = process.argv;
// Prefer the Helm that `.ci/install deploy` installs.
const env = { ...process.env, PATH: ['/opt/config-guardian-tests/deploy/bin', process.env.PATH].join(delimiter) };

const file = 'production.yaml';
const values = join(chart, 'ci', file);
// kubectl would create the pod of `helm test` like any other.
const args = ['template', 'config-guardian', chart, '--namespace', 'config', '--values', values, '--skip-tests'];
// Versions of Helm differ in the blank lines between documents.
const manifests = execFileSync('helm', args, { env, encoding: 'utf8' }).replaceAll(/\n+(?=\n---\n|\n$)/g, '');
writeFileSync(join(target, file), manifests);
