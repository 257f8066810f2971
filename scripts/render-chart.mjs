// Renders the chart once for each values file in FROM (default: helm/config-guardian/ci) into INTO (default:
// helm/rendered).
// Usage: node scripts/render-chart.mjs [INTO [FROM]]
// Requires Go and sprig. On Debian: apt-get install golang-go golang-github-masterminds-sprig-dev
// golang-gopkg-yaml.v3-dev
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parse } from 'yaml';

const root = join(import.meta.dirname, '..');
const chart = join(root, 'helm', 'config-guardian');
const read = (...path) => readFileSync(join(chart, ...path), 'utf8');
const readFolder = (folder) =>
  Object.fromEntries(readdirSync(join(chart, folder)).map((name) => [`${folder}/${name}`, read(folder, name)]));
const isMap = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** Merges like Helm: maps are merged, and everything else is replaced. */
function mergeValues(base, overrides) {
  if (!isMap(base) || !isMap(overrides)) return overrides;
  return {
    ...base,
    ...Object.fromEntries(Object.entries(overrides).map(([key, value]) => [key, mergeValues(base[key], value)])),
  };
}

/** Builds the renderer once, because `go run` would compile it on every call. */
function buildRenderer() {
  const folder = mkdtempSync(join(tmpdir(), 'config-guardian-render-'));
  const program = join(folder, 'render');
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: process.env.GOPATH ?? '/usr/share/gocode', GOFLAGS: '' };
  execFileSync('go', ['build', '-o', program, join(root, 'test', 'helm', 'render', 'main.go')], { env, stdio: 'pipe' });
  return { program, remove: () => rmSync(folder, { recursive: true, force: true }) };
}

function render(program, values) {
  const { name, version, appVersion } = parse(read('Chart.yaml'));
  const input = {
    values: mergeValues(parse(read('values.yaml')), values),
    release: { Name: 'config-guardian', Namespace: 'config', Service: 'Helm' },
    chart: { Name: name, Version: version, AppVersion: appVersion },
    templates: readFolder('templates'),
    files: { ...readFolder('rules'), ...readFolder('dashboards') },
  };
  const output = execFileSync(program, { input: JSON.stringify(input), encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });
  return Object.entries(JSON.parse(output))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([path, text]) => [path, text.trim().replace(/^---\n/, '')])
    .filter(([, text]) => text !== '')
    .map(([path, text]) => `---\n# ${path}\n${text}\n`)
    .join('');
}

const [, , target = join(root, 'helm', 'rendered'), valuesFolder = join(chart, 'ci')] = process.argv;
mkdirSync(target, { recursive: true });
const { program, remove } = buildRenderer();
try {
  for (const file of readdirSync(valuesFolder))
    writeFileSync(join(target, basename(file)), render(program, parse(readFileSync(join(valuesFolder, file), 'utf8'))));
} finally {
  remove();
}
