import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFrozenCode, type FrozenDeclaration, readSource } from './frozen-code';

const fingerprintsPath = join(__dirname, 'fingerprints.txt');

/** Omitting empty fields keeps the fingerprints when the parser gains a field. */
function omitLayout(field: string, value: unknown): unknown {
  if (['start', 'end', 'shorthand'].includes(field)) return undefined;
  if (field === 'value') return typeof value === 'bigint' ? String(value) : value;
  const isEmpty = value === null || value === false || (Array.isArray(value) && value.length === 0);
  return isEmpty ? undefined : value;
}

/** A fingerprint has no path, so moving a declaration or its file keeps it. */
const fingerprintOf = ({ name, node }: FrozenDeclaration): string =>
  `${name} ${hash('sha256', JSON.stringify(node, omitLayout)).slice(0, 8)}`;

/** Every release changes its version numbers. */
const hasFingerprint = ({ file }: FrozenDeclaration): boolean => !file.endsWith('/common/release.ts');

const nameIn = (fingerprint: string): string => fingerprint.split(' ')[0]!;

const advice = `Every node replays old log entries with this code, and must reach the same state as the release that wrote them.
Even a reworded audit summary changes the state hash, and a node with another hash stops serving.

- To change what a released command does, leave this code as it is, and add a new version of the command.
- If you have only refactored it, or changed unreleased commands, run "npm test -- test/golden" to replay the golden logs.
  If no other test fails, run "npm run generate -- frozen" and commit the result.`;

export function writeFingerprints(): void {
  const fingerprints = new Set(findFrozenCode().filter(hasFingerprint).map(fingerprintOf));
  writeFileSync(fingerprintsPath, `${[...fingerprints].sort().join('\n')}\n`);
}

/** Explains how the frozen code differs from its fingerprints, if it does. Tests pass an `edit` of the sources. */
export function explainChanges(edit = (source: string): string => source): string {
  const code = findFrozenCode((file) => edit(readSource(file))).filter(hasFingerprint);
  const recorded = readFileSync(fingerprintsPath, 'utf8').trimEnd().split('\n');
  const current = new Set(code.map(fingerprintOf));
  const known = new Set(recorded);
  const missingNames = new Set(recorded.filter((fingerprint) => !current.has(fingerprint)).map(nameIn));
  const unknown = code.filter((declaration) => !known.has(fingerprintOf(declaration)));
  const changes = unknown.map(({ file, name, reachedThrough }) => {
    const change = missingNames.has(name) ? 'has changed' : 'is new';
    return `${file}: ${name} ${change}. Replay reaches it through ${reachedThrough.join(' > ')}.`;
  });
  const removedNames = missingNames.difference(new Set(unknown.map(({ name }) => name)));
  for (const name of removedNames) changes.push(`${name} was removed, or replay no longer reaches it.`);
  return changes.length === 0 ? '' : `Frozen code has changed:\n\n${changes.join('\n')}\n\n${advice}`;
}
