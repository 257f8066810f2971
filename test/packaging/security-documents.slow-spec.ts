import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const documents = ['threat-model', 'cryptography', 'asvs'].map((name) => `docs/security/${name}.md`);

/** Extracts the repository paths from a document's code spans. */
const extractPaths = (text: string): readonly string[] =>
  [...text.matchAll(/`((?:apps|libs|test|docs|helm|openapi)\/[^`\s]+)`/g)].map(([, path = '']) => path);

it.each(documents)('%s names files and tests that exist', (document) => {
  const paths = extractPaths(readFileSync(document, 'utf8'));
  expect(paths.length).toBeGreaterThan(20);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

it('docs/security/cryptography.md names every source file that uses cryptography', () => {
  const sources = ['apps/server/src', 'libs/raft-node/src'].flatMap((directory) =>
    readdirSync(directory, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts') && !name.endsWith('.spec.ts'))
      .map((name) => join(directory, name)),
  );
  const cryptoSources = sources.filter((path) => {
    const text = readFileSync(path, 'utf8');
    // randomUUID alone does not count, because IDs are not secret.
    const [, imported = ''] = /^import \{ (.*) \} from 'node:crypto';$/m.exec(text) ?? [];
    return imported.replace('randomUUID', '') !== '' || /\bciphers\b|from '@node-rs\/bcrypt'/.test(text);
  });
  expect(cryptoSources.length).toBeGreaterThan(20);
  const inventory = extractPaths(readFileSync('docs/security/cryptography.md', 'utf8'));
  expect(cryptoSources.filter((path) => !inventory.includes(path))).toEqual([]);
});

/**
 * The number of level 1 and 2 requirements in each section of OWASP ASVS 5.0.0, 253 in total. Level 3 requirements come
 * last in a section, or have their own sections.
 */
const requirementCounts: Readonly<Record<string, number>> = {
  '1.1': 2,
  '1.2': 9,
  '1.3': 11,
  '1.4': 3,
  '1.5': 2,
  '2.1': 3,
  '2.2': 3,
  '2.3': 4,
  '2.4': 1,
  '3.2': 2,
  '3.3': 4,
  '3.4': 6,
  '3.5': 5,
  '3.7': 2,
  '4.1': 3,
  '4.2': 1,
  '4.3': 2,
  '4.4': 4,
  '5.1': 1,
  '5.2': 3,
  '5.3': 2,
  '5.4': 3,
  '6.1': 3,
  '6.2': 12,
  '6.3': 4,
  '6.4': 4,
  '6.5': 5,
  '6.6': 3,
  '6.8': 4,
  '7.1': 3,
  '7.2': 4,
  '7.3': 2,
  '7.4': 5,

  '7.5': 2,
  '7.6': 2,
  '8.1': 2,
  '8.2': 3,
  '8.3': 1,
  '8.4': 1,
  '9.1': 3,
  '9.2': 4,
  '10.1': 2,
  '10.2': 2,
  '10.3': 4,
  '10.4': 11,
  '10.5': 5,
  '10.6': 2,
  '10.7': 3,
  '11.1': 2,
  '11.2': 3,
  '11.3': 3,
  '11.4': 4,
  '11.5': 1,
  '11.6': 1,
  '12.1': 3,
  '12.2': 2,
  '12.3': 4,
  '13.1': 1,
  '13.2': 5,
  '13.3': 2,
  '13.4': 5,
  '14.1': 2,
  '14.2': 4,
  '14.3': 3,
  '15.1': 3,
  '15.2': 3,
  '15.3': 7,
  '16.1': 1,
  '16.2': 5,
  '16.3': 4,
  '16.4': 3,
  '16.5': 3,
  '17.1': 1,
  '17.2': 4,
  '17.3': 2,
};

it('docs/security/asvs.md covers every requirement exactly once', () => {
  const required = Object.entries(requirementCounts).flatMap(([section, count]) =>
    Array.from({ length: count }, (_, n) => `${section}.${n + 1}`),
  );
  expect(required).toHaveLength(253);
  const [, ...tables] = readFileSync('docs/security/asvs.md', 'utf8').split('\n## ');
  const covered = [...tables.join('\n').matchAll(/^\| (\d[^|]*?) *\|/gm)].flatMap(([, cell = '']) =>
    cell.split(', ').flatMap((name) => expandNumbers(name, required)),
  );
  expect(covered.sort()).toEqual(required.sort());
});

/** Expands `1.2.3`, `1.2` (the whole section) or `1.2.3 to 1.2.5` into requirement numbers. */
function expandNumbers(name: string, required: readonly string[]): readonly string[] {
  const [first = '', last = first] = name.split(' to ');
  if (first.split('.').length === 2) return required.filter((number) => number.startsWith(`${first}.`));
  const section = first.slice(0, first.lastIndexOf('.'));
  const lastPart = (number: string): number => Number(number.split('.')[2]);
  return Array.from({ length: lastPart(last) - lastPart(first) + 1 }, (_, n) => `${section}.${lastPart(first) + n}`);
}
