import type { Caller } from '../../../common/caller';
import type { StateView } from '../../../storage/consensus/state/state';
import type { RoleName } from '../../../access/roles/role.entity';
import { roleOf } from '../../../access/roles/roles.permissions';
import { secrets as secretsTable } from '../../secret-values/secrets.table';
import { requireActor } from '../../../access/users/users.permissions';
import { configs } from '../tables/configs.table';
import { type CheckedConfig, configsAfterExpiries } from '../expired-configs';
import { isCopy } from '../copies/copy.rules';

/**
 * Controls what the author of a schema change may learn about the configs that use the schema. Every validation result
 * leaks something about a config's values, so project admins get results only for configs that they can read.
 */
export interface ImpactVisibility {
  /** The number of configs that are not validated even though the change might break them. */
  readonly hidden: number;
  readonly mayValidate: (config: CheckedConfig) => boolean;
  /** Whether errors may name the config. If not, it is only counted. */
  readonly mayBeNamed: (config: CheckedConfig) => boolean;
}

const always = (): boolean => true;
export const fullVisibility: ImpactVisibility = { hidden: 0, mayValidate: always, mayBeNamed: always };

/**
 * Returns a cached lookup of the caller's role per project, including soft-deleted projects. System administrators are
 * `admin` everywhere.
 */
export function createRoleLookup(state: StateView, caller: Caller): (projectId: string) => RoleName | null {
  if (requireActor(state, caller).isAdmin) return () => 'admin';
  const { clusterVersion } = state;
  const withDeleted: StateView['withDeleted'] = (table) => state.withDeleted(table);
  const stateWithDeleted = { clusterVersion, of: withDeleted, withDeleted };
  const cache = new Map<string, RoleName | null>();
  return (projectId) => {
    let role = cache.get(projectId);
    if (role === undefined) cache.set(projectId, (role = roleOf(stateWithDeleted, caller, projectId)));
    return role;
  };
}

/**
 * Determines which configs may be validated and named for this caller. `isWider` reports whether the new schema
 * accepts everything that the old one did. If so, no config can break, so all of them may be validated.
 */
export function impactVisibilityFor(
  state: StateView,
  caller: Caller,
  schemaIds: readonly string[],
  isWider: () => boolean,
): ImpactVisibility {
  if (requireActor(state, caller).isAdmin) return fullVisibility;
  const roleIn = createRoleLookup(state, caller);
  // Resolved secrets are visible only to project admins, who can create the API keys that read them.
  // A promoted value is not in memory, so it may refer to any secret of its project.
  const hasSecrets = (projectId: string): boolean => {
    const [first] = state.withDeleted(secretsTable).list('byProject', [projectId]);
    return first !== undefined;
  };
  const mayRead = ({ projectId, secrets, followsPromotion }: CheckedConfig): boolean =>
    secrets || (followsPromotion && hasSecrets(projectId)) ? roleIn(projectId) === 'admin' : roleIn(projectId) !== null;
  const unreadable = new Set<string>();
  for (const schemaId of schemaIds)
    for (const rows of [
      state.withDeleted(configs).list('bySchema', [schemaId]),
      configsAfterExpiries(state, { schemaId }),
    ])
      for (const config of rows)
        if (!isCopy(config) && !mayRead(config)) unreadable.add(`${config.projectId} ${config.key}`);
  const unreadableCount = unreadable.size;
  if (unreadableCount === 0) return fullVisibility;
  return isWider()
    ? { hidden: 0, mayValidate: always, mayBeNamed: mayRead }
    : { hidden: unreadableCount, mayValidate: mayRead, mayBeNamed: mayRead };
}
