import type { Caller } from '../common/caller';
import { listNames, mostListed } from '../common/problems/list-names';
import { reject } from '../common/problems/rejected';
import { restorableUntil } from '../consensus/deletions/deletion.rules';
import type { StateView } from '../consensus/state/state';
import { findDeletedProject } from '../projects/deleted-project.rules';
import { namedPlaceOf } from '../projects/project.rules';
import type { SchemaEntity } from '../schemas/schema.entity';
import { dependentsOf, referencesOf, requireSchema } from '../schemas/schema.rules';
import type { ConfigEntity } from './config.entity';
import { configs } from './configs.table';
import { roleFinder } from './schema-audience.rules';

/** The schema and all that refer to it: it takes part in validating their configs. */
export function schemasAffectedBy(state: StateView, schemaId: string): readonly SchemaEntity[] {
  const dependents = dependentsOf(state, schemaId).filter(({ id }) => id !== schemaId);
  return [requireSchema(state, schemaId), ...dependents];
}

/**
 * A new version of a schema was checked against all configs that it concerns, as they were at `checkedIndex`. Whatever
 * else takes part in judging those must not have changed since: the configs, the schemas that refer to this one, and
 * what those refer to in turn, because two changes that are harmless each may break a config together. Configs of deleted
 * projects count too, because these may come back.
 */
export function requireNothingNewSince(state: StateView, schemaId: string, checkedIndex: number): void {
  const affected = schemasAffectedBy(state, schemaId);
  for (const schema of affected) {
    for (const part of [schema, ...referencesOf(state, schema.id)]) {
      if (part.id !== schemaId && part.modIndex > checkedIndex) reject('schema-changed');
    }
  }
  const ids = new Set(affected.map(({ id }) => id));
  for (const config of state.withDeleted(configs).changedAfter(checkedIndex))
    if (ids.has(config.schemaId)) reject('schema-changed');
}

/** Rejects as the released versions of `schema.delete` do, which name projects by their ids. */
export function requireNoConfigs(state: StateView, schemaId: string): void {
  refuseUse(state, schemaId, ({ projectId, key }) => `${projectId}/${key}`);
}

/**
 * Rejects a schema that configs use, also those of deleted projects, because these may come back. Names those that the caller
 * may see, and counts the others.
 */
export function requireUnused(state: StateView, schemaId: string, caller: Caller): void {
  const roleIn = roleFinder(state, caller);
  const nameConfig = ({ projectId, key }: ConfigEntity): string => {
    const { projectName, parentName } = namedPlaceOf(state, projectId);
    return `${key} in ${parentName === undefined ? '' : `${parentName}/`}${projectName}`;
  };
  refuseUse(state, schemaId, nameConfig, ({ projectId }) => roleIn(projectId) !== null);
}

function refuseUse(
  state: StateView,
  schemaId: string,
  nameConfig: (config: ConfigEntity) => string,
  isVisible: (config: ConfigEntity) => boolean = () => true,
): void {
  const using = [...state.of(configs).list('bySchema', [schemaId])];
  if (using.length > 0) reject('schema-in-use', describeUse(using.filter(isVisible), using.length, nameConfig));
  const [hidden] = state.withDeleted(configs).list('bySchema', [schemaId]);
  const deleted = hidden && findDeletedProject(state, hidden.projectId);
  if (!deleted) return;
  const project = isVisible(hidden)
    ? `the deleted project ${JSON.stringify(deleted.name)} (${hidden.projectId})`
    : 'a deleted project';
  const until = restorableUntil(state, deleted.deletion);
  reject('schema-in-use', `Configs of ${project} use it. That can be brought back until ${until}.`);
}

function describeUse(
  visible: readonly ConfigEntity[],
  count: number,
  nameConfig: (config: ConfigEntity) => string,
): string {
  const names = listNames(visible.slice(0, mostListed).map(nameConfig), visible.length);
  const others = count - visible.length;
  if (others === 0) return `Configs use it: ${names}.`;
  const unseen = `${others} in projects that you do not see`;
  return `Configs use it: ${names === '' ? unseen : `${names}, and ${unseen}`}.`;
}
