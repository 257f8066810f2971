import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The seed that caught each mutant, by mutant name. */
export type CaughtBy = Readonly<Record<string, number>>;

const file = join(__dirname, 'known-seeds.json');

export const readCaughtBy = (): CaughtBy => JSON.parse(readFileSync(file, 'utf8')) as CaughtBy;

export function writeCaughtBy(caughtBy: CaughtBy): void {
  const sorted = Object.fromEntries(Object.entries(caughtBy).sort(([a], [b]) => (a < b ? -1 : 1)));
  writeFileSync(file, `${JSON.stringify(sorted, null, 2)}\n`);
}
