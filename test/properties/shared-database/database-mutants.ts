import { PostgresPair } from '../../support/postgres/postgres-pair';
import type { Mutant } from '../../sim/mutants';
import type * as Scenarios from './failover-scenarios';

/**
 * Each scenario must pass on the original code and fail with its mutant. `test/nightly/database-mutations.nightly-spec.ts` runs
 * this and reads one output line per run.
 */
export const mutants: readonly (Mutant & { readonly caughtBy: keyof typeof Scenarios })[] = [
  {
    name: 'the read barrier only runs a SELECT',
    caughtBy: 'readsOfDeposedPrimary',
    file: 'libs/database-log/src/statements.ts',
    find: " CROSS JOIN pg_logical_emit_message(true, 'config-guardian'::text, ''::text) AS message",
    replace: '',
  },
  {
    name: 'an idle read barrier does not wait for the standby',
    caughtBy: 'readsOfDeposedPrimary',
    file: 'libs/database-log/src/statements.ts',
    find: "'remote_write'",
    replace: "'local'",
  },
  {
    name: 'entries are applied before a commit covers them',
    caughtBy: 'waitForStandbyCancelled',
    file: 'libs/database-log/src/session.ts',
    find: 'if (this.#isConfigured && invalidatesResponse(notice))',
    replace: 'if (notice === null)',
  },
  {
    name: 'too few indexes are skipped after a failover',
    caughtBy: 'indexesAfterLoss',
    file: 'libs/database-log/src/options.ts',
    find: 'skippedIndexes: 4_096',
    replace: 'skippedIndexes: 1',
  },
  {
    name: 'two replicas write the tables at once',
    caughtBy: 'twoWriters',
    file: 'apps/server/src/storage/consensus/persister/meta.ts',
    find: 'WHERE id = 1 AND applied_index = $1`',
    replace: 'WHERE id = 1 AND $1::bigint IS NOT NULL`',
  },
];

type Load = (program: string, bug: Mutant | null) => typeof Scenarios;

/** `only` selects the mutants whose name contains it. */
export async function run(load: Load, only = ''): Promise<void> {
  const program = require.resolve('./failover-scenarios');
  const pair = await PostgresPair.start();
  try {
    for (const bug of mutants.filter(({ name }) => name.includes(only))) {
      for (const mutant of [null, bug]) {
        const broken = await load(program, mutant)[bug.caughtBy](pair);
        process.stdout.write(
          `${JSON.stringify({ name: bug.name, isPlanted: mutant !== null, broken: broken ?? null })}\n`,
        );
        await pair.rebuildStandby();
      }
    }
  } finally {
    await pair.close();
  }
}
