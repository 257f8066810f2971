import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import { actorName } from '../../access/roles/actor-name.rules';
import { schemaName } from '../schemas/named-schema';
import type { ConfigSummary } from './config.rules';
import type { ConfigSourceDto } from './copies/config-source.dto';
import { type SourceColumns, sourceFieldOf } from './copies/copy.rules';

/** Display names that are looked up at read time. Renaming a schema or user changes them, but not the config's ETag. */
export interface ConfigNames {
  readonly schemaName: string | null;
  readonly createdByName: string | null;
  readonly updatedByName: string | null;
  readonly source?: ConfigSourceDto;
}

export type ConfigView = Omit<ConfigSummary, keyof SourceColumns> & ConfigNames;

/** Adds the names of the config's schema, authors and source, as visible to the caller. */
export function toConfigView<Config extends ConfigSummary>(
  state: StateView,
  caller: Caller,
  row: Config,
): Omit<Config, keyof SourceColumns> & ConfigNames {
  const { sourceProjectId: _sourceProjectId, sourceVersion: _sourceVersion, ...config } = row;
  const { projectId, schemaId, createdBy, updatedBy } = row;
  return {
    ...config,
    schemaName: schemaName(state, schemaId),
    createdByName: actorName(state, caller, createdBy, [projectId]),
    updatedByName: actorName(state, caller, updatedBy, [projectId]),
    ...sourceFieldOf(state, row),
  };
}
