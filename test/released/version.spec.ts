import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { release } from '../../apps/server/src/common/release';
import { releaseNames } from './release-names';

const root = join(__dirname, '..', '..');
const textOf = (path: string): string => readFileSync(join(root, path), 'utf8');
const fieldsOf = <Fields = Readonly<Record<string, unknown>>>(path: string): Fields => parse(textOf(path)) as Fields;
const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);

const packages = [...filesIn('apps'), ...filesIn('libs')]
  .flatMap(filesIn)
  .filter((path) => path.endsWith('/package.json') && 'version' in fieldsOf(path));
const imageTag = /image: config-guardian(?:-agent)?:(.*)/g;
const examples = filesIn('helm/examples').filter((path) => textOf(path).match(imageTag));
const sdkFiles = [
  'apps/console/src/ui/connect-snippets.tsx',
  'examples/spring/pom.xml',
  'libs/go/client.go',
  'libs/java/pom.xml',
  'libs/java/src/main/java/invalid/configguardian/Nodes.java',
  'libs/python/config_guardian/_version.py',
  'libs/python/pyproject.toml',
];
const javaGuide = 'docs/clients/java.md';
const chart = 'helm/config-guardian/Chart.yaml';

describe('the version of this build', () => {
  it.each(['package.json', ...packages, chart])('matches the version in %s', (path) => {
    expect(fieldsOf(path)['version']).toBe(release);
  });

  it.each(sdkFiles)('matches the marked version in %s', (path) => {
    expect(/(\d+\.\d+\.\d+).*x-release-please-version/.exec(textOf(path))?.[1]).toBe(release);
  });

  it('matches the dependency in the Java guide, for Maven and Gradle', () => {
    expect(textOf(javaGuide)).toContain(`<version>${release}</version>`);
    expect(textOf(javaGuide)).toContain(`config-guardian:${release}'`);
  });

  it('matches the image tag in the chart and the examples', () => {
    expect(fieldsOf(chart)['appVersion']).toBe(release);
    const tags = examples.flatMap((path) => Array.from(textOf(path).matchAll(imageTag), ([, tag]) => tag));
    expect(new Set(tags)).toEqual(new Set([`${release} # x-release-please-version`]));
  });

  it('is newer than every recorded release, so that two different builds never report the same version', () => {
    expect(releaseNames.filter((name) => name.localeCompare(release, 'en', { numeric: true }) >= 0)).toEqual([]);
  });
});

describe('the release tool', () => {
  it('starts from the newest recorded release, or from this version while it is being released', () => {
    expect([releaseNames.at(-1), release]).toContain(fieldsOf('.github/release-please-manifest.json')['.']);
  });

  it('updates every file that contains the version', () => {
    type Config = { packages: { '.': { 'extra-files': readonly (string | { path: string })[] } } };
    const files = fieldsOf<Config>('.github/release-please-config.json').packages['.']['extra-files'];
    expect(new Set(files.map((file) => (typeof file === 'string' ? file : file.path)))).toEqual(
      new Set(['apps/server/src/common/release.ts', chart, javaGuide, ...packages, ...sdkFiles, ...examples]),
    );
  });
});
