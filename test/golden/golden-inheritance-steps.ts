import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { createEnvironmentLikeV2 } from '../../apps/server/src/changes/environments/commands/create-environment-like.command';
import {
  createEnvironment,
  createEnvironmentV2,
} from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { setSafeguardsV2 } from '../../apps/server/src/safety/rollouts/commands/set-safeguards.command';
import { type GoldenStep, step } from './golden-step';

const projectId = 'inheriting';
const identity = (name: string) => ({ name, description: null, apiKeyHash: `inheriting ${name}`, apiKeyHint: 'hint' });
const environment = (name: string) => ({ projectId, environmentId: `${projectId}-${name}`, ...identity(name) });
const inheritance = { protectionFrom: projectId, safeguardsFrom: projectId };
const copy = { ...environment('copy'), sourceId: `${projectId}-open`, ...inheritance };

export const inheritanceSteps: readonly GoldenStep[] = [
  step('inherit-project', createProject, { projectId, ...identity(projectId) }, 'root'),
  step('inherit-nothing', createEnvironment, environment('open'), 'root'),
  step('inherit-protect', setProtectionV2, { projectId, approvals: 2, undoHours: 0, emergency: 'admin' }, 'root'),
  step('inherit-safeguards', setSafeguardsV2, { projectId, stages: null, checks: null, sizeGuard: true }, 'root'),
  step('inherit-both', createEnvironmentV2, { ...environment('heir'), ...inheritance }, 'root'),
  step('inherit-name-taken', createEnvironmentV2, { ...environment('heir'), ...inheritance }, 'root'),
  step('inherit-like', createEnvironmentLikeV2, copy, 'root'),
  step('inherit-like-name-taken', createEnvironmentLikeV2, copy, 'root'),
];
