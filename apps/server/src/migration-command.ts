import './common/no-debugger';
import 'reflect-metadata';
import { revertMigration } from './database/revert-migration';
import { runMigrations } from './database/run-migrations';
import { onDatabase, runCommand, say, WrongUsage } from './operator/operator-command';

/** Implements `npm run migration:run` and `npm run migration:revert`, for the database of a stopped node. */
async function migrate(way: string | undefined): Promise<void> {
  if (way !== 'run' && way !== 'revert') throw new WrongUsage(`Usage: node ${process.argv[1]} run|revert`);
  await onDatabase(async (dataSource) => {
    if (way === 'revert') return say(`Reverted ${await revertMigration(dataSource)}.`);
    const done = await runMigrations(dataSource);
    say(done.length === 0 ? 'No pending migrations.' : `Ran ${done.join(', ')}.`);
  });
}

void runCommand(() => migrate(process.argv[2]));
