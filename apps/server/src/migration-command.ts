import './common/no-debugger';
import 'reflect-metadata';
import { revertMigration } from './storage/database/revert-migration';
import { runMigrations } from './storage/database/run-migrations';
import { withDatabase, runCommand, printLines, UsageError } from './node/operator/operator-command';

/** Implements `npm run migration:run` and `npm run migration:revert`, for the database of a stopped node. */
async function migrate(direction: string | undefined): Promise<void> {
  if (direction !== 'run' && direction !== 'revert') throw new UsageError(`Usage: node ${process.argv[1]} run|revert`);
  await withDatabase(async (dataSource) => {
    if (direction === 'revert') return printLines(`Reverted ${await revertMigration(dataSource)}.`);
    const applied = await runMigrations(dataSource);
    printLines(applied.length === 0 ? 'No pending migrations.' : `Ran ${applied.join(', ')}.`);
  });
}

void runCommand(() => migrate(process.argv[2]));
