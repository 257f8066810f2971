import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole } from '../../roles/roles.permissions';
import { defaultKeyName } from '../api-key-grant';
import { namedApiKeysOf, requireProject } from '../project.rules';
import { namedApiKeys } from '../projects.table';

export interface CreateApiKey {
  readonly projectId: string;
  readonly name: string;
  /** The patterns of the permitted configs, or null for all configs. */
  readonly configs: readonly string[] | null;
  readonly hash: string;
  readonly hint: string;
}

const maxNamedKeys = 100;

export const createApiKey = defineCommand<CreateApiKey, { readonly hint: string }>({
  type: 'api-key.create',
  version: 1,
  since: 5,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, name, configs, hash, hint }, { index: modIndex }) {
    requireProject(state, projectId);
    const existing = namedApiKeysOf(state, projectId);
    if (name === defaultKeyName || existing.some((key) => key.name === name))
      reject('name-taken', `The project already has an API key named "${name}". Choose another name.`);
    if (existing.length >= maxNamedKeys)
      reject('too-many-api-keys', `A project can have at most ${maxNamedKeys} named API keys. Revoke an unused one.`);
    state.of(namedApiKeys).put({ hash, projectId, name, configs: configs && configs.join(), hint, modIndex });
    return { hint };
  },
  audit: ({ projectId, name, configs }) => ({
    subject: { type: 'api-key', id: name, projectId },
    summary: `create API key ${name} for ${configs ? listNames(configs) : 'all configs'}`,
  }),
});
