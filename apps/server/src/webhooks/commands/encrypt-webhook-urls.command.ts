import { defineCommand, theSystem } from '../../storage/consensus/command';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import { webhooks } from '../webhooks.table';

export interface EncryptedUrl {
  readonly webhookId: string;
  /** The `modIndex` of the row that the URL was read from. A webhook that has changed since is skipped. */
  readonly modIndex: number;
  readonly url: string;
}

/** Replaces stored URLs with copies encrypted with the newest key. */
export const encryptWebhookUrls = defineCommand<
  { readonly items: readonly EncryptedUrl[] },
  { readonly count: number }
>({
  type: 'webhook.encrypt-urls',
  version: 1,
  since: 4,
  requires: theSystem,
  apply(state, { items }, { index }) {
    let count = 0;
    for (const { webhookId, modIndex, url } of items) {
      const webhook = state.withDeleted(webhooks).get(webhookId);
      if (webhook?.modIndex !== modIndex) continue;
      state.of(webhooks).put({ ...webhook, url, modIndex: index });
      // The deletion record holds a copy of the URL.
      const deletion = state.of(deletions).get(webhookId);
      if (deletion) state.of(deletions).put({ ...deletion, name: url, modIndex: index });
      count += 1;
    }
    return { count };
  },
  audit: ({ items }) => ({
    subject: { type: 'cluster', id: 'webhooks' },
    summary: `encrypt the URLs of ${items.length} webhooks`,
  }),
});
