import { isDeepStrictEqual } from 'node:util';
import {
  applyInverse,
  followBase,
  moveLines,
  parseContent,
  parseInverse,
  serializeOrNull,
} from '@config-guardian/values';
import { temporaryValues } from '../pending-changes/change-request.table';
import type { TemporaryValuesEntity } from '../pending-changes/temporary-values.entity';
import { inExpiryOrder } from '../write-gate/temporary-values.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { environments } from '../../access/projects/projects.table';
import { secretNamesIn } from '../secret-values/secret-references';
import { serializeSecretVersions } from '../secret-values/secret.rules';
import { secrets } from '../secret-values/secrets.table';
import type { ConfigVersions, VersionLookup } from './history/config-versions';
import type { ConfigEntity } from './tables/config.entity';
import { configBases, configs } from './tables/configs.table';
import { presumesTemplates } from './template-activation';

/** The fields of a config that a schema change is checked against. */
export interface CheckedConfig extends Pick<
  ConfigEntity,
  'projectId' | 'key' | 'content' | 'secrets' | 'sourceProjectId'
> {
  /** Set if this is the content that the config will have once that temporary change has expired. */
  readonly afterExpiryOf?: string;
  /** Set if this is the candidate of that change request's rollout. */
  readonly candidateOf?: string;
  /** Set if that content depends on a promotion that arrived during the temporary change. */
  readonly followsPromotion?: boolean;
}

/** Selects the contents that use a schema, or those of a project. */
type Scope = { readonly schemaId: string } | { readonly projectId: string };

/** Returns the base config's versions then and now, if a promotion has arrived since the temporary change began. */
function promotedVersionsOf(state: StateView, { projectId, key, ...row }: TemporaryValuesEntity) {
  const parentId = state.withDeleted(environments).get(projectId)?.parentId;
  const current = state.withDeleted(configBases).get(projectId, key)?.baseVersion ?? null;
  if (parentId === undefined || current === row.baseVersion || current === row.promotedVersion) return [];
  return [row.baseVersion, current].map((version) => ({ projectId: parentId, key, version }));
}

/** Like `configsAfterExpiries`, but with the promoted values that the expiries return to. */
export async function loadConfigsAfterExpiries(
  state: StateView,
  scope: Scope,
  versions: ConfigVersions,
): Promise<readonly CheckedConfig[]> {
  const listNeeded = () =>
    [...state.withDeleted(temporaryValues).all()]
      .filter((row) => isInScope(state, row, scope))
      .flatMap((row) => promotedVersionsOf(state, row));
  for (;;) {
    const needed = listNeeded();
    if (needed.length === 0) return [...configsAfterExpiries(state, scope)];
    const lookUp = await versions.readAll(needed);
    // Another promotion may have arrived while the versions were read.
    if (isDeepStrictEqual(needed, listNeeded())) return [...configsAfterExpiries(state, scope, lookUp)];
  }
}

/** A config is in a schema's scope if it uses the schema now, or after one of its expiries. */
const isInScope = (state: StateView, { projectId, key }: TemporaryValuesEntity, scope: Scope): boolean =>
  'projectId' in scope
    ? projectId === scope.projectId
    : [
        state.withDeleted(configs).get(projectId, key),
        ...state.withDeleted(temporaryValues).list('byConfig', [projectId, key]),
      ].some((row) => row?.schemaId === scope.schemaId);

/**
 * Yields each content that expiries will write in the scope, including in soft-deleted projects. Without `lookUp`,
 * it ignores the values of promotions.
 */
export function* configsAfterExpiries(
  state: StateView,
  scope: Scope,
  lookUp?: VersionLookup,
): Generator<CheckedConfig> {
  const table = state.withDeleted(temporaryValues);
  const names = new Map(Array.from(table.all(), (row) => [`${row.projectId} ${row.key}`, row]));
  for (const name of names.values()) {
    if (!isInScope(state, name, scope)) continue;
    const { projectId, key } = name;
    const current = state.withDeleted(configs).get(projectId, key);
    const rows = inExpiryOrder(state, name);
    const followsPromotion = rows.some((row) => promotedVersionsOf(state, row).length > 0);
    const currentValue = parseContent(current?.content);
    let [value, schemaIdThen] = [currentValue, current?.schemaId];
    for (const row of rows) {
      const inverse = moveLines(parseInverse(row.inverse), currentValue, value);
      const bases = lookUp ? promotedVersionsOf(state, row).map((ref) => parseContent(lookUp(ref)?.content)) : [];
      const isFollowed = inverse !== undefined && value !== undefined && bases.length > 0;
      value = applyInverse(isFollowed ? followBase(inverse, bases[0], bases[1], value) : inverse, value);
      schemaIdThen = row.schemaId ?? schemaIdThen;
      const content = 'projectId' in scope || schemaIdThen === scope.schemaId ? serializeOrNull(value) : null;
      if (content !== null)
        yield {
          projectId,
          key,
          content,
          secrets: currentSecretsOf(state, name, content),
          afterExpiryOf: row.requestId,
          followsPromotion,
        };
    }
  }
}

function currentSecretsOf(state: StateView, config: TemporaryValuesEntity, content: string): string | null {
  const hasTemplates = presumesTemplates(state, config, content);
  const names = secretNamesIn(content, hasTemplates);
  const versionOf = (name: string) => state.withDeleted(secrets).get(config.projectId, name)?.version;
  return names.length === 0 && !hasTemplates ? null : serializeSecretVersions(names, versionOf, hasTemplates);
}
