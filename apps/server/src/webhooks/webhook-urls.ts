import { isChatFormat } from '@config-guardian/values';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { kidOf } from '../common/string-cipher';
import { ConsensusService } from '../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../storage/consensus/leader-tasks';
import { Keyring } from '../storage/encryption/keyring';
import { type EncryptedUrl, encryptWebhookUrls } from './commands/encrypt-webhook-urls.command';
import { ciphertextOf, purposeOf, type StoredUrl, withFragment } from './stored-url';
import { webhooks } from './webhooks.table';

const batchSize = 50;

/**
 * Encrypts the URLs of chat webhooks, because they contain credentials. On the leader, it also re-encrypts URLs stored
 * in plaintext or with an older key.
 */
@Injectable()
export class WebhookUrls implements LeaderTask, OnModuleInit {
  readonly name = 'encrypt the URLs of chat webhooks';

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly keyring: Keyring,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  /**
   * Returns the URL to store. It stays in plaintext while there is no key that all nodes have, and the leader encrypts
   * it later.
   */
  encrypt({ id, url }: StoredUrl): string {
    const encrypted = this.keyring.tryEncrypt(url, purposeOf(id));
    return encrypted === undefined ? url : withFragment(url, encrypted);
  }

  /** Returns undefined if this node lacks the key. */
  decrypt(stored: StoredUrl): string | undefined {
    const ciphertext = ciphertextOf(stored);
    return ciphertext ? this.keyring.decrypt(ciphertext.sealed, ciphertext.purpose) : stored.url;
  }

  /**
   * Returns the URL for API responses. If the key is missing, returns a placeholder with a fragment, so that a client
   * cannot overwrite the real URL by sending it back.
   */
  toDisplayUrl(stored: StoredUrl): string {
    return this.decrypt(stored) ?? withFragment(stored.url, 'encrypted');
  }

  async perform(): Promise<void> {
    const targetKeyId = this.keyring.rotationTarget;
    if (targetKeyId === undefined) return;
    const items: EncryptedUrl[] = [];
    for (const webhook of this.consensus.state.withDeleted(webhooks).all()) {
      const ciphertext = ciphertextOf(webhook);
      const isOutdated = ciphertext ? kidOf(ciphertext.sealed) !== targetKeyId : isChatFormat(webhook.format);
      const url = isOutdated ? this.decrypt(webhook) : undefined;
      if (url === undefined) continue;
      const { id: webhookId, modIndex } = webhook;
      items.push({ webhookId, modIndex, url: this.encrypt({ id: webhookId, url }) });
      if (items.length === batchSize) break;
    }
    if (items.length > 0) await this.consensus.executeAsSystem(encryptWebhookUrls, { items });
  }
}
