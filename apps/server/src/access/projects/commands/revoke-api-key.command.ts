import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole } from '../../roles/roles.permissions';
import { apiKeyRevoked } from '../project.events';
import { namedApiKeys } from '../projects.table';

export const revokeApiKey = defineCommand<{ readonly projectId: string; readonly name: string }, null>({
  type: 'api-key.revoke',
  version: 1,
  since: 5,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, name }) {
    const keys = state.of(namedApiKeys);
    const { hash } = keys.find('name', projectId, name) ?? reject('api-key-not-found');
    keys.delete(hash);
    state.emit(apiKeyRevoked({ projectId }));
    return null;
  },
  audit: ({ projectId, name }) => ({
    subject: { type: 'api-key', id: name, projectId },
    summary: `revoke API key ${name}`,
  }),
});
