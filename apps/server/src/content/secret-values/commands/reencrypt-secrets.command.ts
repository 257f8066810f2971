import { type AuditNote, defineCommand, theSystem } from '../../../storage/consensus/command';
import type { SecretIdentity } from '../encrypted-secrets';
import { keptSecrets, secrets, pendingSecrets } from '../secrets.table';

export interface ReencryptSecrets {
  readonly items: readonly {
    readonly projectId: string;
    readonly name: string;
    readonly version: number;
    /** The encrypted value. */
    readonly sealed: string;
  }[];
}

/**
 * Stores the same values encrypted with the newest key. A secret that was rotated in the meantime already uses that key
 * and is skipped.
 */
export const reencryptSecrets = defineCommand<ReencryptSecrets, { readonly count: number }>({
  type: 'secret.reseal',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { items }, { index: modIndex }) {
    let count = 0;
    for (const { projectId, name, version, sealed } of items) {
      // Include soft-deleted projects, because they can be restored.
      const current = state.withDeleted(secrets).get(projectId, name);
      if (current?.version !== version || current.sealed === null) continue;
      state.of(secrets).put({ ...current, sealed, modIndex });
      count += 1;
    }
    return { count };
  },
  audit: describeReencryption,
});

export const reencryptSecretsAndKept = defineCommand<ReencryptSecrets, { readonly count: number }>({
  ...reencryptSecrets,
  version: 2,
  since: 5,
  apply(state, { items }, context) {
    let { count } = reencryptSecrets.apply(state, { items }, context);
    for (const { projectId, name, version, sealed } of items) {
      const kept = state.withDeleted(keptSecrets).get(projectId, name);
      if (kept?.version !== version) continue;
      state.of(keptSecrets).put({ ...kept, sealed, modIndex: context.index });
      count += 1;
    }
    return { count };
  },
});

export interface ReencryptAllSecrets {
  readonly items: readonly (SecretIdentity & { readonly sealed: string })[];
}

/** Also covers the pending values of change requests, which do not exist below its cluster version. */
export const reencryptAllSecrets = defineCommand<ReencryptAllSecrets, { readonly count: number }>({
  type: 'secret.reseal',
  version: 3,
  since: 6,
  requires: theSystem,
  apply(state, { items }, context) {
    const versions = items.filter((item) => 'version' in item);
    let { count } = reencryptSecretsAndKept.apply(state, { items: versions }, context);
    for (const { requestId, sealed } of items.filter((item) => 'requestId' in item)) {
      const pending = state.withDeleted(pendingSecrets).get(requestId);
      if (!pending) continue;
      state.of(pendingSecrets).put({ ...pending, sealed, modIndex: context.index });
      count += 1;
    }
    return { count };
  },
  audit: describeReencryption,
});

function describeReencryption({ items }: ReencryptAllSecrets): AuditNote {
  return { subject: { type: 'cluster', id: 'secrets' }, summary: `encrypt ${items.length} secrets anew` };
}
