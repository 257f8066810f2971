import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { updateProjectV2 } from '../../apps/server/src/access/projects/commands/update-project.command';
import { createManageToken } from '../../apps/server/src/access/tokens/commands/create-manage-token.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { type GoldenStep, step } from './golden-step';

const [baseId, projectId] = ['renamed-base', 'renamed'];
const identity = (name: string) => ({ name, description: null, apiKeyHash: `key of ${name}`, apiKeyHint: 'hint' });
const token = { userId: 'root', tokenId: 'renamer', name: 'Renamer', tokenHash: 'hash of renamer', projectId: baseId };
const withToken = { actor: 'root', token: 'renamer' };
const rename = (name: string) => ({ projectId, name, ifMatch: null });

export const renameSteps: readonly GoldenStep[] = [
  step('rename-project', createProject, { projectId: baseId, ...identity(baseId) }, 'root'),
  step(
    'rename-environment',
    createEnvironment,
    { projectId: baseId, environmentId: projectId, ...identity('first name') },
    'root',
  ),
  step('rename-token', createManageToken, { ...token, ttlMs: 3_600_000 }, 'root'),
  step('rename-unprotected', updateProjectV2, rename('second name'), withToken),
  step('rename-protect', setProtectionV2, { projectId, approvals: 1, undoHours: 0, emergency: 'admin' }, 'root'),
  step('rename-protected-by-token', updateProjectV2, rename('third name'), withToken),
  step('rename-same-name', updateProjectV2, { ...rename('second name'), description: 'Described' }, withToken),
  step('rename-protected', updateProjectV2, { ...rename('third name'), description: null }, 'root'),
];
