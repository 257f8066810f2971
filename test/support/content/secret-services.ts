import { parseSettings } from '../../../apps/server/src/common/settings/settings';
import type { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import type { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import { Keyring } from '../../../apps/server/src/storage/encryption/keyring';
import { SecretValidation } from '../../../apps/server/src/content/secret-values/secret-validation';
import { SecretValues } from '../../../apps/server/src/content/secret-values/secret-values';

export const secretsKeys = `a:${'k'.repeat(32)}`;

/** The secret services for a state machine, using these encryption keys. */
export function secretsOf(
  consensus: ConsensusService,
  events: DomainEvents,
  keys = secretsKeys,
): { readonly values: SecretValues; readonly validation: SecretValidation; readonly keyring: Keyring } {
  const settings = parseSettings({ SECRETS_KEYS: keys });
  const keyring = new Keyring(settings);
  const values = new SecretValues(consensus, events, keyring, settings);
  return { values, keyring, validation: new SecretValidation(consensus, values) };
}
