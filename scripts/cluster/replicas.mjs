// Configures the local nodes as replicas of one PostgreSQL, which also holds their log. It is an embedded server
// started by this process; in production you would use a highly available one.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { encryptionKeyVariables, ensureSecret, isSet } from './ensure-secret.mjs';

export async function createSharedDatabaseTopology(directory, root) {
  const [jwtSecrets, password] = [
    ensureSecret(directory, 'jwt-secrets', 'local:'),
    ensureSecret(directory, 'admin-password'),
  ];
  const modulePath = join(root, 'dist/apps/server/src/storage/database/embedded-postgres/embedded-postgres.js');
  const { startEmbeddedPostgres } = createRequire(import.meta.url)(modulePath);
  const log = (level, message) => level !== 'info' && console.log(`postgres | ${level} ${message}`);
  const postgres = await startEmbeddedPostgres({ dataDirectory: join(directory, 'postgres'), log });
  console.log(`postgres | running, shared by all replicas (process ${postgres.processId})`);
  return {
    directory,
    variablesOf: () => ({
      CONSENSUS: 'database',
      DATABASE_URL: postgres.connectionUrl,
      ...encryptionKeyVariables(directory),
      ...(!isSet('JWT_SECRETS') && { JWT_SECRETS_FILE: jwtSecrets }),
      ...(!isSet('ADMIN_PASSWORD') && { ADMIN_PASSWORD_FILE: password }),
    }),
    passwordFile: () => password,
    stop: () => postgres.stop(),
  };
}
