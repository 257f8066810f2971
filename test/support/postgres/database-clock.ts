import { queryOnce } from './postgres-directory';

/**
 * Makes `clock_timestamp()` continue from `time` for new connections to the database. Replicas that share a database
 * stamp log entries with that function, so setting only their own clocks would leave the log at today's date.
 */
export async function setDatabaseClock(databaseUrl: string, time: string): Promise<void> {
  await queryOnce(
    databaseUrl,
    `CREATE SCHEMA test_clock;
    CREATE FUNCTION test_clock.clock_timestamp() RETURNS timestamptz LANGUAGE sql
      AS $$ SELECT pg_catalog.clock_timestamp() + interval '${Date.parse(time) - Date.now()} milliseconds' $$;
    DO $$ BEGIN
      EXECUTE format('ALTER DATABASE %I SET search_path = public, test_clock, pg_catalog', current_database());
    END $$`,
  );
}
