import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { kidOf } from '../../common/string-cipher';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { Keyring } from '../../storage/encryption/keyring';
import { reencryptAllSecrets, type ReencryptAllSecrets } from './commands/reencrypt-secrets.command';
import { encryptedSecrets, identityOf } from './encrypted-secrets';
import { SecretValues } from './secret-values';

const scanIntervalMs = 5_000;
const batchSize = 20;

interface ScanResult {
  /** The secrets to store, already re-encrypted with the newest key. */
  readonly items: ReencryptAllSecrets['items'][number][];
  /** The names of keys that this node does not have. */
  readonly missingKeys: Set<string>;
  /** The number of secrets scanned. */
  count: number;
}

/** A leader task that re-encrypts secrets with the newest key, and logs when old keys can be removed. */
@Injectable()
export class SecretReencryption implements LeaderTask, OnModuleInit {
  readonly name = 're-encrypt secrets with the newest key';
  #lastScanAt = 0;
  /** Used to avoid logging the same message repeatedly. */
  #lastMessage = '';

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly values: SecretValues,
    private readonly keyring: Keyring,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const { now } = this.consensus;
    const newestKey = this.keyring.rotationTarget;
    if (now - this.#lastScanAt < scanIntervalMs) return;
    if (newestKey === undefined) return;
    const { items, missingKeys, count } = this.#scan(newestKey);
    if (items.length < batchSize) this.#lastScanAt = now;
    if (items.length > 0) {
      this.#logOnce('info', `re-encrypting secrets with the key "${newestKey}"`);
      await this.consensus.executeAsSystem(reencryptAllSecrets, { items });
    } else if (missingKeys.size > 0) {
      const keys = Array.from(missingKeys, (kid) => `"${kid}"`).join(', ');
      this.#logOnce('warn', `some secrets are still encrypted with a key that is missing from SECRETS_KEYS: ${keys}`);
    } else if (count > 0) this.#logOnce('info', `all secrets are encrypted with the key "${newestKey}"`);
  }

  #scan(newestKey: string): ScanResult {
    const result: ScanResult = { items: [], missingKeys: new Set(), count: 0 };
    for (const secret of encryptedSecrets.rows(this.consensus.state)) {
      if (secret.sealed === null) continue;
      result.count += 1;
      const kid = kidOf(secret.sealed);
      if (kid === newestKey) continue;
      const value = this.values.tryDecrypt(secret);
      if (value === undefined) result.missingKeys.add(kid);
      else result.items.push({ ...identityOf(secret), sealed: this.values.encrypt(secret, value) });
      if (result.items.length === batchSize) break;
    }
    return result;
  }

  #logOnce(level: 'info' | 'warn', message: string): void {
    if (message !== this.#lastMessage) this.logger[level](message);
    this.#lastMessage = message;
  }
}
