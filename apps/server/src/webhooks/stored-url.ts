import type { Ciphertext, EncryptedColumn } from '../storage/consensus/encrypted-column';
import type { WebhookEntity } from './webhook.entity';
import { webhooks } from './webhooks.table';

// An encrypted URL is stored in the `url` column as `ORIGIN/#CIPHERTEXT`. Users cannot register a URL with a fragment,
// so this format is unambiguous. It also works unchanged with released commands, which copy the URL and audit its host.

export type StoredUrl = Pick<WebhookEntity, 'id' | 'url'>;

/** Binds a ciphertext to its webhook, so that it cannot be decrypted as the URL of another webhook. */
export const purposeOf = (webhookId: string): string => JSON.stringify(['webhook-url', webhookId]);

export const withFragment = (url: string, fragment: string): string => `${new URL(url).origin}/#${fragment}`;

/** Returns undefined for a plaintext URL. */
export function ciphertextOf({ id, url }: StoredUrl): Ciphertext | undefined {
  const [, sealed] = /^[^#]*#(.+)$/.exec(url) ?? [];
  return sealed === undefined ? undefined : { sealed, purpose: purposeOf(id) };
}

export const encryptedUrls: EncryptedColumn<WebhookEntity> = {
  noun: 'webhook URL',
  tables: [webhooks.name],
  // Includes deleted webhooks, because they can be restored.
  rows: (state) => state.withDeleted(webhooks).all(),
  ciphertextOf,
};
