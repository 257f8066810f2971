import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { apiKeysExpired } from '../project.events';
import { apiKeys } from '../projects.table';

export interface ExpireApiKeys {
  readonly projectId: string;
}

/**
 * Deletes a project's replaced API keys whose grace period has ended. This is a command so that the keys stop working
 * at the same log index on every node.
 */
export const expireApiKeys = defineCommand<ExpireApiKeys, { readonly expired: number }>({
  type: 'api-key.expire',
  version: 1,
  requires: theSystem,
  apply(state, { projectId }, { at }) {
    const keys = state.of(apiKeys);
    const expiredKeys = [...keys.list('byProject', [projectId])].filter(
      ({ expiresAt }) => expiresAt !== null && expiresAt <= at,
    );
    for (const { hash } of expiredKeys) keys.delete(hash);
    if (expiredKeys.length > 0) state.emit(apiKeysExpired({ projectId, expired: expiredKeys.length }));
    return { expired: expiredKeys.length };
  },
  audit: ({ projectId }, result) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `end ${result?.expired ?? 0} replaced API keys, whose grace period is over`,
  }),
});
