import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Amounts, Filled } from './queries-fill';
import { fill } from './queries-fill';

/** `Filled` as stored in a file. */
interface Kept {
  readonly amounts: Amounts;
  readonly filled: Omit<Filled, 'configsOf'>;
  readonly configsOf: readonly number[];
}

/** Seeds the node in this directory unless an earlier run already has, because seeding takes minutes. */
export async function filledOnce(
  directory: string,
  variables: Readonly<Record<string, string>>,
  amounts: Amounts,
): Promise<Filled> {
  const file = join(directory, 'filled.json');
  if (existsSync(file)) {
    const kept = JSON.parse(readFileSync(file, 'utf8')) as Kept;
    if (!isDeepStrictEqual(kept.amounts, amounts))
      throw new Error(`${directory} was seeded with ${JSON.stringify(kept.amounts)}: use another directory`);
    return { ...kept.filled, configsOf: (project) => kept.configsOf[project] ?? 0 };
  }
  const { configsOf, ...filled } = await fill(variables, amounts);
  const kept: Kept = { amounts, filled, configsOf: filled.projects.map((_id, project) => configsOf(project)) };
  writeFileSync(file, JSON.stringify(kept));
  return { ...filled, configsOf };
}
