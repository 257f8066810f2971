import type { DataSource } from 'typeorm';

const waitingCommitsQuery = `SELECT 1 FROM pg_stat_activity
  WHERE datname = current_database() AND usename = current_user AND wait_event = 'SyncRep' LIMIT 1`;

/**
 * Whether commits are blocked on a synchronous standby. In that state PostgreSQL looks healthy, because it still serves
 * queries, but it acknowledges no writes.
 */
export const commitsWaitForStandby = (dataSource: Pick<DataSource, 'transaction'>): Promise<boolean> =>
  dataSource.transaction(async (transaction) => {
    // The login role may have switched to another role, which cannot see the login role's sessions.
    await transaction.query('SET LOCAL ROLE NONE');
    return (await transaction.query<readonly unknown[]>(waitingCommitsQuery)).length > 0;
  });
