import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import { actorName } from '../../access/roles/actor-name.rules';
import { schemaName } from '../schemas/named-schema';
import type { ConfigSummary } from './config.rules';

/** Display names that are looked up at read time. Renaming a schema or user changes them, but not the config's ETag. */
export interface ConfigNames {
  readonly schemaName: string | null;
  readonly createdByName: string | null;
  readonly updatedByName: string | null;
}

export type ConfigView = ConfigSummary & ConfigNames;

/** Adds the names of the config's schema and authors, as visible to the caller. */
export function toConfigView<Config extends ConfigSummary>(
  state: StateView,
  caller: Caller,
  config: Config,
): Config & ConfigNames {
  const { projectId, schemaId, createdBy, updatedBy } = config;
  return {
    ...config,
    schemaName: schemaName(state, schemaId),
    createdByName: actorName(state, caller, createdBy, [projectId]),
    updatedByName: actorName(state, caller, updatedBy, [projectId]),
  };
}
