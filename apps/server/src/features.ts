import type { Type } from '@nestjs/common';
import { authFeature } from './auth/auth.feature';
import { changeRequestsFeature } from './change-requests/change-requests.feature';
import { changeRequestCoreFeature } from './change-requests/core/change-request-core.feature';
import { changesetsFeature } from './changesets/changesets.feature';
import { cliLoginFeature } from './cli-login/cli-login.feature';
import { clusterFeature } from './cluster/cluster.feature';
import { configsFeature } from './configs/configs.feature';
import { CommandRegistry } from './consensus/command.registry';
import type { Feature } from './consensus/command.registry';
import { environmentsFeature } from './environments/environments.feature';
import { projectsFeature } from './projects/projects.feature';
import { retentionFeature } from './retention/retention.feature';
import { rolesFeature } from './roles/roles.feature';
import { rolloutsFeature } from './rollouts/rollouts.feature';
import { schemasFeature } from './schemas/schemas.feature';
import { secretsCoreFeature } from './secrets/core/secrets-core.feature';
import { secretsFeature } from './secrets/secrets.feature';
import { ssoFeature } from './sso/sso.feature';
import { tokensFeature } from './tokens/tokens.feature';
import { usersFeature } from './users/users.feature';
import { webhooksFeature } from './webhooks/webhooks.feature';

/** All features with tables or commands, in dependency order. A test checks that no `*.feature.ts` is missing. */
const features: readonly Feature[] = [
  usersFeature,
  authFeature,
  rolesFeature,
  projectsFeature,
  tokensFeature,
  ssoFeature,
  cliLoginFeature,
  schemasFeature,
  changeRequestCoreFeature,
  secretsCoreFeature,
  configsFeature,
  secretsFeature,
  changesetsFeature,
  environmentsFeature,
  changeRequestsFeature,
  rolloutsFeature,
  retentionFeature,
  webhooksFeature,
  clusterFeature,
];

/** The OpenAPI tags of all features, with their descriptions. */
export const featureTags: Readonly<Record<string, string>> = Object.assign({}, ...features.map(({ tags }) => tags));

export const createRegistry = (): CommandRegistry => new CommandRegistry(...features);

/**
 * Loads the features' modules in reverse order, because Express matches routes in order, and those of
 * projects, roles and users get the fewest requests.
 */
export const loadFeatureModules = (): Promise<readonly Type[]> =>
  Promise.all(features.toReversed().flatMap(({ module }) => (module ? [module()] : [])));
