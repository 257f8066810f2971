import type { Feature } from '../../storage/consensus/command.registry';
import { createEnvironmentLike, createEnvironmentLikeV2 } from './commands/create-environment-like.command';
import { createEnvironment, createEnvironmentV2 } from './commands/create-environment.command';
import { createProjectLike } from './commands/create-project-like.command';
import { projectCopierRule } from './project-copy.rules';

/** The tables are registered by the projects and configs features, whose rules depend on them. */
export const environmentsFeature: Feature = {
  commands: [createEnvironment, createEnvironmentV2, createEnvironmentLike, createEnvironmentLikeV2, createProjectLike],
  permissions: [projectCopierRule],
  tags: {
    Environments: 'Stages such as staging and production, which receive configs from a base project through promotion.',
  },
  module: async () => (await import('./environments.module.js')).EnvironmentsModule,
};
