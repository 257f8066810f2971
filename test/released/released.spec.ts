import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { settings } from '../../apps/server/src/common/settings/env';
import type { Setting } from '../../apps/server/src/common/settings/setting';
import { readSetting } from '../../apps/server/src/common/settings/setting';
import { releasedBuilds } from '../cluster/builds/released-build';
import type { KnownCommands } from './compare-commands';
import { commandBreaks } from './compare-commands';
import type { ApiDocument } from './compare-documents';
import { apiBreaks } from './compare-documents';
import { ownCommands } from './own-commands';
import { releaseNames } from './release-names';

const root = join(__dirname, '..', '..');
const textOf = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');

it('upgrade.md promises it for every release, those before 1.0 too', () => {
  const [, promised = ''] = textOf(root, 'docs', 'operate', 'upgrade.md').split('## What is promised\n');
  expect(promised).toMatch(/works with every later one, whatever its number/);
  expect(promised).not.toMatch(/may break|before 1\.0/i);
});

it('the suites of clusters know the build of every release', () => {
  expect(Object.keys(releasedBuilds)).toEqual(releaseNames);
});

describe.each(releaseNames)('a program or a server that was set up with release %s', (release) => {
  it('finds the API that it knows', () => {
    const document = (...path: readonly string[]) => parse(textOf(...path)) as ApiDocument;
    const released = document(__dirname, release, 'openapi.yaml');
    expect(apiBreaks(released, document(root, 'openapi', 'openapi.yaml'))).toEqual([]);
  });

  it('may name every variable of the environment, with the values that it took', () => {
    const known = new Map<string, Setting<unknown>>(Object.values(settings).map((setting) => [setting.name, setting]));
    const examples = [...textOf(__dirname, release, 'env.example').matchAll(/^# ([A-Z_0-9]+)=(.*)$/gm)];
    expect(examples.length).toBeGreaterThan(40);
    for (const [, name = '', value] of examples) {
      const setting = known.get(name);
      expect([name, setting?.name]).toEqual([name, name]);
      if (setting) expect(() => readSetting(setting, { [name]: value }, () => undefined)).not.toThrow();
    }
  });

  // Release 0.1.0 had commands of npm alone.
  const commands = join(__dirname, release, 'commands.json');
  if (existsSync(commands))
    it('may type every command, with the options that it took', () => {
      expect(commandBreaks(JSON.parse(textOf(commands)) as KnownCommands, ownCommands())).toEqual([]);
      const { bin } = JSON.parse(textOf(root, 'package.json')) as { bin: object };
      expect(Object.keys(bin)).toEqual(expect.arrayContaining(['config-guardian', 'cg']));
    });

  it('finds the commands of npm', () => {
    const { scripts } = JSON.parse(textOf(root, 'package.json')) as { scripts: object };
    const operators = ['build', 'start', 'cluster', 'backup', 'restore', 'recover', 'migration:revert'];
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining(operators));
  });
});
