import { aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import { createProject } from '../../access/projects/commands/create-project.command';
import { deleteProject } from '../../access/projects/commands/delete-project.command';
import { updateProjectV2 } from '../../access/projects/commands/update-project.command';
import { newestClusterVersion } from '../../common/release';
import type { CommandDefinition } from '../../storage/consensus/command';
import { changeRequestsFeature } from '../change-requests/change-requests.feature';
import { restoreProjectV2 } from '../change-requests/commands/restore-project.command';
import { createEnvironmentLike, createEnvironmentLikeV2 } from './commands/create-environment-like.command';
import { createEnvironment, createEnvironmentV2 } from './commands/create-environment.command';
import { createProjectLike } from './commands/create-project-like.command';

const machine = aConfigMachine(changeRequestsFeature);
const fieldsOf = (name: string) => ({ name, description: null, apiKeyHash: `hash of ${name}`, apiKeyHint: 'hint' });

// `run` applies a command as a replay does, which shows that the names of earlier releases still apply.
beforeAll(() => {
  machine.state.clusterVersion = newestClusterVersion;
  for (const name of ['team/blog', 'team/gone'])
    machine.run(createProject, { projectId: name, ...fieldsOf(name) }, root);
  for (const name of ['base', 'staging'])
    machine.run(createEnvironment, { projectId: 'team/blog', environmentId: name, ...fieldsOf(name) }, root);
  machine.run(deleteProject, { projectId: 'team/gone', ifMatch: null }, root);
});

type Case = readonly [action: string, command: CommandDefinition<never>, projectId: string, name: string];

const admit = (...[, command, projectId, name]: Case): void =>
  command.admit?.(machine.state, { projectId, name, environments: [] } as never);

it.each<Case>([
  ['creating a project', createProject, 'new', 'billing/production'],
  ['copying a project', createProjectLike, 'p1', 'billing/production'],
  ['copying a project with the environment base', createProjectLike, 'team/blog', 'billing'],
  ['renaming a project', updateProjectV2, 'p1', 'billing/production'],
  ['restoring a project under another name', restoreProjectV2, 'team/gone', 'billing/production'],
  ['creating an environment', createEnvironment, 'p1', 'base'],
  ['creating a protected environment', createEnvironmentV2, 'p1', 'Base'],
  ['copying an environment', createEnvironmentLike, 'p1', 'base'],
  ['copying a protected environment', createEnvironmentLikeV2, 'p1', 'eu/live'],
  ['renaming an environment', updateProjectV2, 'staging', 'BASE'],
])('rejects an ambiguous name before proposing, when %s', (...testCase) =>
  expect(() => admit(...testCase)).toThrow(expect.objectContaining({ code: 'validation-failed' })),
);

it.each<Case>([
  ['a project that keeps its name', updateProjectV2, 'team/blog', 'team/blog'],
  ['an environment that keeps its name', updateProjectV2, 'base', 'base'],
  ['a restore under the old name', restoreProjectV2, 'team/gone', 'team/gone'],
  ['a repeated creation, which then finds the name taken', createProject, 'new', 'team/blog'],
  ['a project named base', createProject, 'new', 'base'],
])('admits %s', (...testCase) => expect(() => admit(...testCase)).not.toThrow());
