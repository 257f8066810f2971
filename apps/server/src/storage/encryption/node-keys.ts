import { hkdfSync, randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import type { Settings } from '../../common/settings/settings';
import { type NamedSecret, namedSecretsFormat, parseNamedSecrets } from '../../common/settings/login-settings';
import { readSecret, readOrCreateSecret } from '../../common/settings/secret-file';
import { InvalidSettingError } from '../../common/settings/setting';

export type KeySettings = Pick<Settings, 'secretsKeys' | 'dataDir' | 'clusterSecrets' | 'consensus'>;

/** Identifies a key to other nodes without revealing it. */
export interface KeyId {
  /** The key ID, which is the key's name in SECRETS_KEYS. */
  readonly kid: string;
  readonly fingerprint: string;
}

export const keyIdOf = ({ kid, secret }: NamedSecret): KeyId => ({
  kid,
  fingerprint: Buffer.from(hkdfSync('sha256', secret, '', 'config-guardian key fingerprint', 8)).toString('hex'),
});

export const isSingleNode = ({ clusterSecrets, consensus }: KeySettings): boolean =>
  clusterSecrets === null && consensus !== 'database';

/**
 * The path of the generated key. The file has the format of SECRETS_KEYS, so another node can use a copy as
 * SECRETS_KEYS_FILE.
 */
export const generatedKeyPath = (dataDir: string): string => resolve(dataDir, 'secrets-keys');

const generatedPrefix = 'generated-';

export const isGeneratedKey = (kid: string): boolean => kid.startsWith(generatedPrefix);

/**
 * Generates a key for a single node that has none, and returns the path of the new file. Cluster nodes never generate
 * one, because each would get a different key.
 */
export function generateMissingKey(settings: KeySettings): string | undefined {
  if (!isSingleNode(settings) || loadKeys(settings).length > 0) return undefined;
  const path = generatedKeyPath(settings.dataDir);
  // The name is random too, so that it never collides with the key of a backup from another machine.
  const kid = `${generatedPrefix}${randomBytes(4).toString('hex')}`;
  readOrCreateSecret(path, 0, () => `${kid}:${randomBytes(32).toString('hex')}`);
  return path;
}

/**
 * Returns SECRETS_KEYS followed by the generated key, so that values encrypted before SECRETS_KEYS was set stay
 * readable.
 */
export function loadKeys({ secretsKeys, dataDir }: KeySettings): readonly NamedSecret[] {
  const configured = secretsKeys ?? [];
  const isConfigured = ({ kid, secret }: NamedSecret): boolean =>
    configured.some((key) => key.kid === kid && key.secret === secret);
  return [...configured, ...readGeneratedKeys(dataDir).filter((key) => !isConfigured(key))];
}

export function readGeneratedKeys(dataDir: string): readonly NamedSecret[] {
  const path = generatedKeyPath(dataDir);
  const text = readSecret(path, 0);
  const keys = text === undefined ? [] : parseNamedSecrets(text);
  if (keys) return keys;
  throw new InvalidSettingError(path, 'a damaged key', `${namedSecretsFormat}; restore the file from your backup`);
}
