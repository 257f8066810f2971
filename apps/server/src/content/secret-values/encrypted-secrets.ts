import type { EncryptedColumn } from '../../storage/consensus/encrypted-column';
import type { PendingSecretEntity } from './pending-secret.entity';
import type { SecretEntity } from './secret.entity';
import { keptSecrets, secrets, pendingSecrets } from './secrets.table';

type VersionIdentity = Pick<SecretEntity, 'projectId' | 'name' | 'version'>;
/** A pending value has no version, because another write may take the next one. */
type PendingIdentity = Pick<PendingSecretEntity, 'projectId' | 'name' | 'requestId'>;
export type SecretIdentity = VersionIdentity | PendingIdentity;
export type EncryptedSecret = SecretIdentity & Pick<SecretEntity, 'sealed'>;

/**
 * Returns the associated data for encrypting a secret, so that the ciphertext cannot be decrypted under another
 * project, name, version or change request.
 */
export function purposeOf(secret: SecretIdentity): string {
  const { projectId, name } = secret;
  if ('version' in secret) return JSON.stringify(['secret', projectId, name, secret.version]);
  return JSON.stringify(['pending secret', projectId, name, secret.requestId]);
}

export function identityOf(secret: SecretIdentity): SecretIdentity {
  const { projectId, name } = secret;
  return 'version' in secret
    ? { projectId, name, version: secret.version }
    : { projectId, name, requestId: secret.requestId };
}

export const encryptedSecrets: EncryptedColumn<EncryptedSecret> = {
  noun: 'secret',
  tables: [secrets.name, keptSecrets.name, pendingSecrets.name],
  // Includes deleted projects, because they can be restored.
  rows: (state) => [
    ...state.withDeleted(secrets).all(),
    ...state.withDeleted(keptSecrets).all(),
    ...state.withDeleted(pendingSecrets).all(),
  ],
  ciphertextOf: (row) => (row.sealed === null ? undefined : { sealed: row.sealed, purpose: purposeOf(row) }),
};
