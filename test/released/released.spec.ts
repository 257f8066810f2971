import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { settingDefinitions } from '../../apps/server/src/common/settings/settings';
import { readSetting, type Setting } from '../../apps/server/src/common/settings/setting';
import { releasedBuilds } from '../cluster/builds/released-build';
import { exactDocument, openApiDocument } from '../support/http/openapi-document';
import { type CommandSignatures, findCommandBreaks } from './compare-commands';
import { type ApiDocument, findApiBreaks } from './compare-documents';
import { currentCommands } from './current-commands';
import { newestRelease, releaseNames } from './release-names';

// Jest cannot load this ES module. It only adds `cg completion`, which is not recorded.
jest.mock('@bomb.sh/tab/commander', () => jest.fn());

// Each intended break has an upgrade step in the changelog. Empty both lists when a release is recorded.
const intendedApiBreaks = [
  /\.sourceUntil was removed$/,
  /^\w+ \/v1\/watch\b.*\.signals was removed$/,
  /^put \/v1\/requests\/\{requestId\}: .*\.hash is newly required$/i,
];
const intendedCommandBreaks = [
  'cg undo: --strict was removed',
  'cg rollback: --strict was removed',
  'cg import spring: --strict was removed',
  'cg import consul: --strict was removed',
  'cg import configmap: --strict was removed',
];

const textOf = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');

describe(`compatibility with release ${newestRelease}`, () => {
  it('has only the intended breaking API changes', () => {
    const released = JSON.parse(exactDocument(load(textOf(__dirname, newestRelease, 'openapi.yaml')))) as ApiDocument;
    const breaks = findApiBreaks(released, JSON.parse(openApiDocument()) as ApiDocument);
    expect(breaks.filter((text) => !intendedApiBreaks.some((pattern) => pattern.test(text)))).toEqual([]);
  });

  it('still accepts every environment variable with its example value', () => {
    const settingsByName = new Map<string, Setting<unknown>>(
      Object.values(settingDefinitions).map((setting) => [setting.name, setting]),
    );
    const examples = [...textOf(__dirname, newestRelease, 'env.example').matchAll(/^# ([A-Z_0-9]+)=(.*)$/gm)];
    expect(examples.length).toBeGreaterThan(40);
    for (const [, name = '', value] of examples) {
      const setting = settingsByName.get(name);
      expect([name, setting?.name]).toEqual([name, name]);
      if (setting) expect(() => readSetting(setting, { [name]: value }, () => undefined)).not.toThrow();
    }
  });

  it('still accepts every command with its options, apart from the intended breaks', () => {
    const released = JSON.parse(textOf(__dirname, newestRelease, 'commands.json')) as CommandSignatures;
    expect(findCommandBreaks(released, currentCommands())).toEqual(intendedCommandBreaks);
  });
});

it('the package still has the released programs and npm scripts', () => {
  const manifest = readFileSync(join(__dirname, '..', '..', 'package.json'), 'utf8');
  const { bin, scripts } = JSON.parse(manifest) as { bin: object; scripts: object };
  expect(Object.keys(bin)).toEqual(expect.arrayContaining(['config-guardian', 'cg']));
  const operators = ['build', 'start', 'cluster', 'backup', 'restore', 'recover', 'migration:revert'];
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(operators));
});

it('the cluster tests know the build of every release', () => {
  expect(Object.keys(releasedBuilds)).toEqual(releaseNames);
});
