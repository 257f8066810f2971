import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { settingDefinitions } from '../../apps/server/src/common/settings/settings';
import type { Setting } from '../../apps/server/src/common/settings/setting';
import { readSetting } from '../../apps/server/src/common/settings/setting';
import { exactDocument, openApiDocument } from '../support/http/openapi-document';
import type { CommandSignatures } from './compare-commands';
import { findCommandBreaks } from './compare-commands';
import type { ApiDocument } from './compare-documents';
import { findApiBreaks } from './compare-documents';
import { currentCommands } from './current-commands';

// Jest cannot load this ES module. It only adds `cg completion`, which is not recorded.
jest.mock('@bomb.sh/tab/commander', () => jest.fn());

const textOf = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');

/** Defines the tests that compare the API, the variables and the commands with those of a release. */
export function itIsCompatibleWith(release: string): void {
  it('has no breaking API changes', () => {
    const released = JSON.parse(exactDocument(load(textOf(__dirname, release, 'openapi.yaml')))) as ApiDocument;
    expect(findApiBreaks(released, JSON.parse(openApiDocument()) as ApiDocument)).toEqual([]);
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
    });
}
