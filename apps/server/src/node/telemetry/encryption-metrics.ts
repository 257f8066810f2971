import { Injectable } from '@nestjs/common';
import { KeyComparison } from '../../storage/encryption/key-comparison';
import { Metrics } from './metrics';

/** Metrics about this node's SECRETS_KEYS. */
@Injectable()
export class EncryptionMetrics {
  constructor(metrics: Metrics, keys: KeyComparison) {
    metrics.gauge(
      'undecryptable_values',
      'Stored secrets, SSO refresh tokens and webhook URLs that this node cannot decrypt with its SECRETS_KEYS.',
      () => keys.usage?.undecryptable.reduce((sum, { count }) => sum + count, 0),
    );
    metrics.gauge(
      'encryption_key_mismatch',
      "1 if another node lacks this node's preferred key or has a different value for one of its keys, otherwise 0.",
      () => Number(keys.hasMismatch),
    );
  }
}
