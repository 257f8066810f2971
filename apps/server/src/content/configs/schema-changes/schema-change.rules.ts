import { temporaryValues } from '../../pending-changes/change-request.table';
import type { Caller } from '../../../common/caller';
import { listNames, maxListedNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { restorableUntil } from '../../../storage/consensus/deletions/deletion.rules';
import type { StateView } from '../../../storage/consensus/state/state';
import { findDeletedProject } from '../../../access/projects/deleted-project.rules';
import { projectNamesOf } from '../../../access/projects/project.rules';
import { candidates } from '../../pending-changes/rollouts.table';
import type { SchemaEntity } from '../../schemas/schema.entity';
import { dependentsOf, referencesOf, requireSchema } from '../../schemas/schema.rules';
import type { ConfigEntity } from '../tables/config.entity';
import { configs } from '../tables/configs.table';
import { createRoleLookup } from './impact-visibility.rules';

/** Returns the schema and all schemas that depend on it. A change to it affects the configs of all of them. */
export function schemasAffectedBy(state: StateView, schemaId: string): readonly SchemaEntity[] {
  const dependents = dependentsOf(state, schemaId).filter(({ id }) => id !== schemaId);
  return [requireSchema(state, schemaId), ...dependents];
}

/**
 * Rejects if anything used to validate a new schema version has changed since `checkedIndex`: the configs, the
 * dependent schemas, or the schemas that those reference. Two changes that are each harmless can together break a
 * config. Configs of soft-deleted projects count too, because they can be restored.
 */
export function requireNoChangesSince(state: StateView, schemaId: string, checkedIndex: number): void {
  const affected = schemasAffectedBy(state, schemaId);
  for (const schema of affected) {
    for (const involvedSchema of [schema, ...referencesOf(state, schema.id)]) {
      if (involvedSchema.id !== schemaId && involvedSchema.modIndex > checkedIndex) reject('schema-changed');
    }
  }
  const ids = new Set(affected.map(({ id }) => id));
  for (const config of state.withDeleted(configs).changedAfter(checkedIndex))
    if (ids.has(config.schemaId)) reject('schema-changed');
  for (const candidate of state.of(candidates).all())
    if (candidate.modIndex > checkedIndex && ids.has(candidate.schemaId)) reject('schema-changed');
  // These configs use another schema, or do not exist, until a temporary change expires.
  for (const { projectId, key, schemaId: originalId, modIndex } of state.withDeleted(temporaryValues).all()) {
    if (originalId === null || !ids.has(originalId)) continue;
    const changedIndex = Math.max(modIndex, state.withDeleted(configs).get(projectId, key)?.modIndex ?? 0);
    if (changedIndex > checkedIndex) reject('schema-changed');
  }
}

/**
 * Rejects if configs use the schema. Keeps the message of the released `schema.delete` versions, which lists project
 * IDs.
 */
export function requireNoConfigs(state: StateView, schemaId: string): void {
  rejectIfInUse(state, schemaId, ({ projectId, key }) => `${projectId}/${key}`);
}

/**
 * Rejects if configs use the schema, including configs of soft-deleted projects, or will use it again after an expiry.
 * Names the configs that the caller can see and counts the rest.
 */
export function requireUnused(state: StateView, schemaId: string, caller: Caller): void {
  const roleIn = createRoleLookup(state, caller);
  const nameConfig = ({ projectId, key }: ConfigEntity): string => {
    const { projectName, parentName } = projectNamesOf(state, projectId);
    return `${key} in ${parentName === undefined ? '' : `${parentName}/`}${projectName}`;
  };
  rejectIfInUse(state, schemaId, nameConfig, ({ projectId }) => roleIn(projectId) !== null);
  const candidate = [...state.of(candidates).all()].find((row) => row.schemaId === schemaId);
  if (candidate)
    reject(
      'schema-in-use',
      roleIn(candidate.projectId) === null
        ? 'A rollout in a project that you do not see uses it.'
        : `${candidate.key} uses it in the rollout ${candidate.requestId}.`,
    );
  const expiry = [...state.withDeleted(temporaryValues).all()].find((row) => row.schemaId === schemaId);
  if (!expiry) return;
  reject(
    'schema-in-use',
    roleIn(expiry.projectId) === null
      ? 'A config in a project that you do not see uses it again when a temporary change expires.'
      : `${expiry.key} uses it again when the temporary change ${expiry.requestId} expires. Delete the schema after that.`,
  );
}

function rejectIfInUse(
  state: StateView,
  schemaId: string,
  nameConfig: (config: ConfigEntity) => string,
  isVisible: (config: ConfigEntity) => boolean = () => true,
): void {
  const dependentConfigs = [...state.of(configs).list('bySchema', [schemaId])];
  if (dependentConfigs.length > 0)
    reject('schema-in-use', describeUse(dependentConfigs.filter(isVisible), dependentConfigs.length, nameConfig));
  const [deletedConfig] = state.withDeleted(configs).list('bySchema', [schemaId]);
  const deleted = deletedConfig && findDeletedProject(state, deletedConfig.projectId);
  if (!deleted) return;
  const project = isVisible(deletedConfig)
    ? `the deleted project ${JSON.stringify(deleted.name)} (${deletedConfig.projectId})`
    : 'a deleted project';
  const until = restorableUntil(state, deleted.deletion);
  reject('schema-in-use', `Configs of ${project} use it. That can be brought back until ${until}.`);
}

function describeUse(
  visibleConfigs: readonly ConfigEntity[],
  count: number,
  nameConfig: (config: ConfigEntity) => string,
): string {
  const names = listNames(visibleConfigs.slice(0, maxListedNames).map(nameConfig), visibleConfigs.length);
  const hiddenCount = count - visibleConfigs.length;
  if (hiddenCount === 0) return `Configs use it: ${names}.`;
  const hiddenText = `${hiddenCount} in projects that you do not see`;
  return `Configs use it: ${names === '' ? hiddenText : `${names}, and ${hiddenText}`}.`;
}
