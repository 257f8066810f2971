import { anyJsonSchemaId } from '@config-guardian/values';
import { createApiKey } from '../../apps/server/src/access/projects/commands/create-api-key.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { changeRole } from '../../apps/server/src/access/roles/commands/change-role.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { createManageToken } from '../../apps/server/src/access/tokens/commands/create-manage-token.command';
import { createErasableUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { setDelegation } from '../../apps/server/src/content/delegation/commands/set-delegation.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { type GoldenStep, step } from './golden-step';

const projectId = 'delegated';
const userId = 'developer';
const project = { projectId, name: projectId, description: null, apiKeyHash: 'key of delegated', apiKeyHint: 'hint' };
const user = { userId, email: 'developer@example.com', name: null, passwordHash: '-', isAdmin: false };
const schema = { description: null, content: '{}', draft: '2020-12', schemaUri: null, references: [], closure: [] };
const config = (key: string, schemaId: string) => ({
  projectId,
  key,
  schemaId,
  closure: [{ schemaId, version: 1 }],
  content: '1',
});
const token = { userId: 'root', tokenId: 'manage', name: 'Provisioning', tokenHash: 'hash of manage', projectId };
const withToken = { actor: 'root', token: 'manage' };
const role = { projectId, userId, ifMatch: null };
const namedKey = (name: string) => ({ projectId, name, configs: null, hash: `delegated ${name}`, hint: 'hint' });

export const delegationSteps: readonly GoldenStep[] = [
  step('delegation-project', createProject, project, 'root'),
  step('delegation-user', createErasableUser, user, 'root'),
  step('manage-token', createManageToken, { ...token, ttlMs: 3_600_000 }, 'root'),
  step('manage-token-taken', createManageToken, { ...token, tokenId: 'other', ttlMs: 1 }, 'root'),
  step('manage-token-role', grantRole, { projectId, userId, role: 'editor' }, withToken),
  step('manage-token-key', createApiKey, namedKey('first'), withToken),
  step('delegation-create-too-early', createConfig, config('a', 'port'), userId),
  step('delegation-by-editor', setDelegation, { projectId, editorsCreateConfigs: true }, userId),
  step('delegation-set', setDelegation, { projectId, editorsCreateConfigs: true }, withToken),
  step('delegation-copy-by-token', setDelegation, { projectId, adminsCopyProject: true }, withToken),
  step('delegation-copy', setDelegation, { projectId, adminsCopyProject: true }, 'root'),
  step('delegation-create', createConfig, config('a', anyJsonSchemaId), userId),
  step('delegation-schema', createSchema, { ...schema, schemaId: 'theirs', name: 'theirs', projectId: 'shop' }, 'root'),
  step('delegation-create-foreign', createConfig, config('b', 'theirs'), userId),
  step(
    'manage-token-protect',
    setProtectionV2,
    { projectId, approvals: 1, undoHours: 0, emergency: 'admin' },
    withToken,
  ),
  step('manage-token-same-role', changeRole, { ...role, role: 'editor' }, withToken),
  step('manage-token-protected-role', changeRole, { ...role, role: 'admin' }, withToken),
  step('manage-token-protected-key', createApiKey, namedKey('second'), withToken),
];
