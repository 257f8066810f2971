import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readValue } from './read-value';

const folder = mkdtempSync(join(tmpdir(), 'cg-value-'));
afterAll(() => rmSync(folder, { recursive: true }));

it.each([
  ['relay.cf', 'host = a\nport = 25\n', true, 'host = a\nport = 25\n'],
  ['relay.cf', 'a: [\r\nb', true, 'a: [\r\nb'],
  ['aliases', 'root: ada\n', true, 'root: ada\n'],
  ['aliases', 'root: ada\n', false, { root: 'ada' }],
  ['aliases.yaml', 'root: ada\n', true, { root: 'ada' }],
  ['saved', '"a\\nb"\n', true, 'a\nb'],
])('reads %s with %j (replaces a text: %s)', async (name, text, replacesText, expected) => {
  writeFileSync(join(folder, name), text);
  const { value } = await readValue(undefined, join(folder, name), { replacesText: async () => replacesText });
  expect(value).toEqual(expected);
});
