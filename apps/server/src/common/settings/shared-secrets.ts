import { createHash, createHmac, hkdfSync, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Settings, JwtSecret } from './settings';
import { readOrCreateSecret } from './secret-file';

/** The same minimum as for JWT_SECRETS. */
const minSecretLength = 32;

type SecretSources = Pick<Settings, 'jwtSecrets' | 'clusterSecrets' | 'dataDir'>;

/** Returns the secrets that all nodes share, current one first. A single node generates and stores its own. */
export function sharedSecrets({ jwtSecrets, clusterSecrets, dataDir }: SecretSources): readonly JwtSecret[] {
  return jwtSecrets ?? clusterSecrets?.map(deriveSecret) ?? [ensureSecret(join(dataDir, 'jwt-secret'))];
}

/** All nodes derive the same secret, so a token issued by one is valid on all. */
function deriveSecret(clusterSecret: string): JwtSecret {
  const key = Buffer.from(hkdfSync('sha256', clusterSecret, '', 'config-guardian access tokens', 32));
  return withKeyId('cluster', key.toString('base64url'));
}

function ensureSecret(path: string): JwtSecret {
  return withKeyId(
    'generated',
    readOrCreateSecret(path, minSecretLength, () => randomBytes(32).toString('base64url')),
  );
}

/** The kid is derived from the secret, so a new secret is never confused with the old one. */
function withKeyId(origin: string, secret: string): JwtSecret {
  return { kid: `${origin}-${createHash('sha256').update(secret).digest('hex').slice(0, 8)}`, secret };
}

/**
 * Returns a function that pseudonymizes personal data such as email addresses with a keyed hash, identically on all
 * nodes.
 */
export function createPseudonymizer(settings: SecretSources): (value: string) => string {
  let key: Buffer | undefined;
  return (value) => {
    key ??= Buffer.from(
      hkdfSync('sha256', sharedSecrets(settings)[0]?.secret ?? '', '', 'config-guardian private names', 32),
    );
    return createHmac('sha256', key).update(value).digest('base64url');
  };
}
