import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { renderConfigurationDocument } from './configuration-document';
import { settingDefinitions } from './settings';
import type { Setting } from './setting';

const root = join(__dirname, '../../../../..');
const readText = (path: string): string => readFileSync(join(root, path), 'utf8');
const allSettings: readonly Setting<unknown>[] = Object.values(settingDefinitions);

describe('the configuration reference', () => {
  it('is up to date (regenerate with npm run generate -- configuration)', () => {
    expect(renderConfigurationDocument()).toBe(readText('docs/reference/configuration.md'));
  });

  it('lists every variable exactly once', () => {
    const documented = [...renderConfigurationDocument().matchAll(/^\| `([A-Z_\d]+)` /gm)].map(([, name]) => name);
    expect(documented.sort()).toEqual(allSettings.map(({ name }) => name).sort());
  });
});

describe('.env.example', () => {
  const lines = [...readText('.env.example').matchAll(/^# ([A-Z_]+)=(.*)$/gm)].map(([, name = '', value = '']) => ({
    name,
    value,
  }));

  it('has exactly one line for each variable', () => {
    expect(lines.map(({ name }) => name).sort()).toEqual(allSettings.map(({ name }) => name).sort());
  });

  it.each(lines)('$name shows its default or a valid example', ({ name, value }) => {
    const setting = allSettings.find((candidate) => candidate.name === name);
    expect(setting?.parse(value)).toBeDefined();
    if (setting?.fallback != null) expect(value).toBe(setting.fallback);
  });
});
