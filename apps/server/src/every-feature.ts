import { accountsFeature } from './accounts/accounts.feature';
import { approvalsFeature } from './approvals/approvals.feature';
import { authFeature } from './auth/auth.feature';
import { changesetsFeature } from './changesets/changesets.feature';
import { clusterFeature } from './cluster/cluster.feature';
import { configsFeature } from './configs/configs.feature';
import type { Type } from '@nestjs/common';
import type { Feature } from './consensus/command.registry';
import { CommandRegistry } from './consensus/command.registry';
import { environmentsFeature } from './environments/environments.feature';
import { projectsFeature } from './projects/projects.feature';
import { requestsFeature } from './requests/requests.feature';
import { rolesFeature } from './roles/roles.feature';
import { schemasFeature } from './schemas/schemas.feature';
import { secretsFeature } from './secrets/secrets.feature';
import { tokensFeature } from './tokens/tokens.feature';
import { usersFeature } from './users/users.feature';
import { webhooksFeature } from './webhooks/webhooks.feature';

/** All features with tables or commands, in dependency order. A test checks that no `*.feature.ts` is missing. */
const everyFeature: readonly Feature[] = [
  usersFeature,
  authFeature,
  rolesFeature,
  projectsFeature,
  tokensFeature,
  accountsFeature,
  schemasFeature,
  approvalsFeature,
  secretsFeature,
  configsFeature,
  changesetsFeature,
  environmentsFeature,
  requestsFeature,
  webhooksFeature,
  clusterFeature,
];

/** The OpenAPI tags of all features, with their descriptions. */
export const everyTag: Readonly<Record<string, string>> = Object.assign({}, ...everyFeature.map(({ tags }) => tags));

export const createRegistry = (): CommandRegistry => new CommandRegistry(...everyFeature);

/**
 * Reversed, because Express matches routes in order: configs get the most requests, so they come before projects, roles
 * and users.
 */
export const everyFeatureModule = (): Promise<readonly Type[]> =>
  Promise.all(everyFeature.toReversed().flatMap(({ module }) => (module ? [module()] : [])));
