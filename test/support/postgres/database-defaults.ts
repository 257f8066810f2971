import type { TestDatabase } from './postgres';
import { queryOnce } from './postgres-directory';

const defaults: Readonly<Record<string, string>> = {
  statement_timeout: "'500ms'",
  idle_in_transaction_session_timeout: "'500ms'",
  lock_timeout: "'1ms'",
  DateStyle: "'German'",
  standard_conforming_strings: 'off',
  search_path: 'team, public',
  default_transaction_read_only: 'on',
  // The next two settings also affect the session that sets them, so they come last.
  transaction_timeout: "'500ms'",
  default_transaction_isolation: "'serializable'",
};

/**
 * Sets unusual database defaults that an administrator might have chosen. The server's statements must not depend on
 * them.
 */
export async function setUnusualDefaults({ url, name }: TestDatabase): Promise<void> {
  await queryOnce(url, 'CREATE SCHEMA team');
  const settings = Object.entries(defaults).map(
    ([setting, value]) => `ALTER DATABASE ${name} SET ${setting} = ${value}`,
  );
  await queryOnce(url, settings.join('; '));
}
