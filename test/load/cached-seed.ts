import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { SeedCounts, SeededData } from './queries-seed';
import { seedDatabase } from './queries-seed';

/** `SeededData` as stored in a file, with the `configsOf` function replaced by an array. */
interface SavedSeed {
  readonly amounts: SeedCounts;
  readonly filled: Omit<SeededData, 'configsOf'>;
  readonly configsOf: readonly number[];
}

/** Seeds the node in this directory unless an earlier run already has, because seeding takes minutes. */
export async function loadOrSeed(
  directory: string,
  variables: Readonly<Record<string, string>>,
  amounts: SeedCounts,
): Promise<SeededData> {
  const file = join(directory, 'filled.json');
  if (existsSync(file)) {
    const saved = JSON.parse(readFileSync(file, 'utf8')) as SavedSeed;
    if (!isDeepStrictEqual(saved.amounts, amounts))
      throw new Error(`${directory} was seeded with ${JSON.stringify(saved.amounts)}: use another directory`);
    return { ...saved.filled, configsOf: (project) => saved.configsOf[project] ?? 0 };
  }
  const { configsOf, ...filled } = await seedDatabase(variables, amounts);
  const saved: SavedSeed = { amounts, filled, configsOf: filled.projects.map((_id, project) => configsOf(project)) };
  writeFileSync(file, JSON.stringify(saved));
  return { ...filled, configsOf };
}
