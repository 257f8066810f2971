import type { TestDatabase } from './postgres';
import { queryOnce } from './postgres-directory';

const defaultsWith = (timeoutMs: number): Readonly<Record<string, string>> => ({
  statement_timeout: String(timeoutMs),
  idle_in_transaction_session_timeout: String(timeoutMs),
  lock_timeout: "'1ms'",
  DateStyle: "'German'",
  standard_conforming_strings: 'off',
  search_path: 'team, public',
  default_transaction_read_only: 'on',
  // The next two settings also affect the session that sets them, so they come last.
  transaction_timeout: String(timeoutMs),
  default_transaction_isolation: "'serializable'",
});

/**
 * Sets unusual database defaults that an administrator might have chosen. The server's statements must not depend on
 * them.
 */
export async function setUnusualDefaults({ url, name }: TestDatabase, timeoutMs = 500): Promise<void> {
  await queryOnce(url, 'CREATE SCHEMA team');
  const settings = Object.entries(defaultsWith(timeoutMs)).map(
    ([setting, value]) => `ALTER DATABASE ${name} SET ${setting} = ${value}`,
  );
  await queryOnce(url, settings.join('; '));
}
