// node scripts/scaling-tests.mjs KIND...
// Prints the test files of these kinds that `CASES` affects, because they import one of its readers, directly or not.
// It follows relative imports itself, because dependency-cruiser takes a minute for these files.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { kindOf, root, testFiles } from '../test/support/runner/test-files.cjs';

/** Jest replaces fast-check with `seeded-fast-check.cjs`, which draws a new seed if `CASES` is set. */
const readers = ['test/support/runner/cases.ts', 'fast-check'];
const typeImport = /^import type [^;]*;/gm;
/** Also matches `import()` and `jest.requireActual()`. A string that is no import can only add a test. */
const specifierPattern = /'(\.\.?\/[^']+|fast-check)'/g;

/** Returns the path of a source file, or else the specifier. */
function resolveImport(importer, specifier) {
  if (!specifier.startsWith('.')) return specifier;
  const candidates = ['.ts', '.tsx', '/index.ts'].map((suffix) => join(dirname(importer), specifier + suffix));
  return candidates.find((path) => existsSync(path)) ?? specifier;
}

function findImports(file) {
  const source = readFileSync(file, 'utf8').replace(typeImport, '');
  return Array.from(source.matchAll(specifierPattern), ([, specifier]) => resolveImport(file, specifier));
}

/** Maps each module that these files reach to the files that import it. */
function findImporters(entries) {
  const importers = new Map();
  // The loop also visits the files that it adds.
  const files = new Set(entries);
  for (const file of files)
    for (const imported of findImports(file)) {
      importers.getOrInsert(imported, []).push(file);
      if (/\.tsx?$/.test(imported) && !imported.startsWith('.')) files.add(imported);
    }
  return importers;
}

process.chdir(root);
const kinds = process.argv.slice(2);
const tests = testFiles().filter((file) => kinds.includes(kindOf(file)));
const importers = findImporters(tests);
const affected = new Set(readers);
for (const module of affected) for (const importer of importers.get(module) ?? []) affected.add(importer);
const scalingTests = tests.filter((file) => affected.has(file));
// Without a path, `npm test` would run every file.
if (scalingTests.length === 0) throw new Error(`CASES affects no test of the kinds "${kinds.join(' ')}".`);
console.log(scalingTests.join('\n'));
