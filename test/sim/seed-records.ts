import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The seed that caught each mutant, by mutant name. */
export type KnownSeeds = Readonly<Record<string, number>>;

const file = join(__dirname, 'known-seeds.json');

export const readKnownSeeds = (): KnownSeeds => JSON.parse(readFileSync(file, 'utf8')) as KnownSeeds;

export function writeKnownSeeds(caughtBy: KnownSeeds): void {
  const sorted = Object.fromEntries(Object.entries(caughtBy).sort(([a], [b]) => (a < b ? -1 : 1)));
  writeFileSync(file, `${JSON.stringify(sorted, null, 2)}\n`);
}
