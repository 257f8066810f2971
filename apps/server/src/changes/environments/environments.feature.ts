import type { Feature } from '../../storage/consensus/command.registry';
import { createEnvironment } from './commands/create-environment.command';

/** The tables are registered by the projects and configs features, whose rules depend on them. */
export const environmentsFeature: Feature = {
  commands: [createEnvironment],
  tags: {
    Environments: 'Stages such as staging and production, which receive configs from a base project through promotion.',
  },
  module: async () => (await import('./environments.module.js')).EnvironmentsModule,
};
