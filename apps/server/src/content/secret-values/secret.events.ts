import { defineEvent } from '../../storage/consensus/domain-event';
import type { SecretEntity } from './secret.entity';

export const secretPut = defineEvent('secret.put')<{
  readonly secret: SecretEntity;
  /** The replaced version, if any. */
  readonly before: SecretEntity | undefined;
}>();
