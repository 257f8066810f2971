import type { Type } from '@nestjs/common';
import { authFeature } from '../../access/auth/auth.feature';
import { changeRequestsFeature } from '../../changes/change-requests/change-requests.feature';
import { pendingChangesFeature } from '../../content/pending-changes/pending-changes.feature';
import { changesetsFeature } from '../../changes/changeset-api/changesets.feature';
import { cliLoginFeature } from '../../access/cli-login/cli-login.feature';
import { clusterFeature } from '../cluster/cluster.feature';
import { configsFeature } from '../../content/configs/configs.feature';
import { CommandRegistry, type Feature } from '../../storage/consensus/command.registry';
import { delegationFeature } from '../../content/delegation/delegation.feature';
import { environmentsFeature } from '../../changes/environments/environments.feature';
import { passwordChangesFeature } from '../../access/password-changes/password-changes.feature';
import { projectsFeature } from '../../access/projects/projects.feature';
import { retentionFeature } from '../../changes/retention/retention.feature';
import { rolesFeature } from '../../access/roles/roles.feature';
import { rolloutsFeature } from '../../safety/rollouts/rollouts.feature';
import { changeHealthFeature } from '../../safety/change-health/change-health.feature';
import { schemasFeature } from '../../content/schemas/schemas.feature';
import { secretValuesFeature } from '../../content/secret-values/secret-values.feature';
import { secretsFeature } from '../../content/secrets/secrets.feature';
import { sharesFeature } from '../../content/shares/shares.feature';
import { ssoFeature } from '../../access/sso/sso.feature';
import { teamsFeature } from '../../access/teams/teams.feature';
import { tokensFeature } from '../../access/tokens/tokens.feature';
import { turnsFeature } from '../../safety/turns/turns.feature';
import { usersFeature } from '../../access/users/users.feature';
import { webhooksFeature } from '../../webhooks/webhooks.feature';

/** All features with tables or commands, in dependency order. A test checks that no `*.feature.ts` is missing. */
const features: readonly Feature[] = [
  usersFeature,
  authFeature,
  rolesFeature,
  projectsFeature,
  teamsFeature,
  tokensFeature,
  passwordChangesFeature,
  ssoFeature,
  cliLoginFeature,
  schemasFeature,
  pendingChangesFeature,
  secretValuesFeature,
  configsFeature,
  secretsFeature,
  delegationFeature,
  sharesFeature,
  changesetsFeature,
  environmentsFeature,
  changeRequestsFeature,
  turnsFeature,
  rolloutsFeature,
  changeHealthFeature,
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
