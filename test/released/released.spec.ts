import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { settingDefinitions } from '../../apps/server/src/common/settings/settings';
import type { Setting } from '../../apps/server/src/common/settings/setting';
import { readSetting } from '../../apps/server/src/common/settings/setting';
import { releasedBuilds } from '../cluster/builds/released-build';
import type { CommandSignatures } from './compare-commands';
import { findCommandBreaks } from './compare-commands';
import type { ApiDocument } from './compare-documents';
import { findApiBreaks } from './compare-documents';
import { currentCommands } from './current-commands';
import { releaseNames } from './release-names';

const root = join(__dirname, '..', '..');
const textOf = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');

it('upgrade.md promises compatibility for every release, including those before 1.0', () => {
  const [, promiseSection = ''] = textOf(root, 'docs', 'operate', 'upgrade.md').split('## What is promised\n');
  expect(promiseSection).toMatch(/works with every later one, whatever its number/);
  expect(promiseSection).not.toMatch(/may break|before 1\.0/i);
});

it('the cluster tests know the build of every release', () => {
  expect(Object.keys(releasedBuilds)).toEqual(releaseNames);
});

describe.each(releaseNames)('compatibility with release %s', (release) => {
  it('has no breaking API changes', () => {
    const document = (...path: readonly string[]) => parse(textOf(...path)) as ApiDocument;
    const released = document(__dirname, release, 'openapi.yaml');
    expect(findApiBreaks(released, document(root, 'openapi', 'openapi.yaml'))).toEqual([]);
  });

  it('still accepts every environment variable with its example value', () => {
    const settingsByName = new Map<string, Setting<unknown>>(
      Object.values(settingDefinitions).map((setting) => [setting.name, setting]),
    );
    const examples = [...textOf(__dirname, release, 'env.example').matchAll(/^# ([A-Z_0-9]+)=(.*)$/gm)];
    expect(examples.length).toBeGreaterThan(40);
    for (const [, name = '', value] of examples) {
      const setting = settingsByName.get(name);
      expect([name, setting?.name]).toEqual([name, name]);
      if (setting) expect(() => readSetting(setting, { [name]: value }, () => undefined)).not.toThrow();
    }
  });

  // Release 0.1.0 had only npm scripts.
  const commands = join(__dirname, release, 'commands.json');
  if (existsSync(commands))
    it('still accepts every command with its options', () => {
      expect(findCommandBreaks(JSON.parse(textOf(commands)) as CommandSignatures, currentCommands())).toEqual([]);
      const { bin } = JSON.parse(textOf(root, 'package.json')) as { bin: object };
      expect(Object.keys(bin)).toEqual(expect.arrayContaining(['config-guardian', 'cg']));
    });

  it('still has the npm scripts', () => {
    const { scripts } = JSON.parse(textOf(root, 'package.json')) as { scripts: object };
    const operators = ['build', 'start', 'cluster', 'backup', 'restore', 'recover', 'migration:revert'];
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining(operators));
  });
});
