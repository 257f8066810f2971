import type { DataSource, QueryRunner } from 'typeorm';

// A backup streams the history long after it has read the state. A content that is removed in between may be one that
// the state in the backup still depends on, such as the base of an environment.

export interface HeldSnapshot {
  readonly runner: QueryRunner;
  readonly id: string;
  release(): Promise<void>;
}

/** Opens a transaction for the whole backup. That delays vacuuming, so it is done only if pruning may run. */
export async function holdSnapshotIfPruning(dataSource: DataSource): Promise<HeldSnapshot | undefined> {
  if ((await dataSource.query<unknown[]>('SELECT FROM retention_policies LIMIT 1')).length === 0) return undefined;
  const runner = dataSource.createQueryRunner();
  const release = async (): Promise<void> => {
    await runner.query('ROLLBACK').catch(() => undefined);
    await runner.release();
  };
  try {
    await runner.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
    await runner.query('SET LOCAL idle_in_transaction_session_timeout = 0');
    const [{ id }] = (await runner.query('SELECT pg_export_snapshot() AS id')) as [{ readonly id: string }];
    return { runner, id, release };
  } catch (error) {
    await release();
    throw error;
  }
}

const laterRemovalSql = `SELECT FROM content_removals WHERE index > $1
  UNION ALL SELECT FROM project_erasures WHERE index > $1 LIMIT 1`;

export async function requireNoRemovalAfter(dataSource: DataSource, index: number): Promise<void> {
  const removals = await dataSource.query<unknown[]>(laterRemovalSql, [index]);
  if (removals.length > 0) throw new Error('versions were erased or pruned during the backup: take it again');
}
