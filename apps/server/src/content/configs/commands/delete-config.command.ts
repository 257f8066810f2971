import { withIntent } from '../../write-gate/change-intent.rules';
import type { Precondition } from '../../../common/http/precondition';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole } from '../../../access/roles/roles.permissions';
import { configDeleted } from '../config.events';
import {
  appendRevision,
  configSubject,
  requireConfig,
  requireConfigPrecondition,
  type WriteOptions,
} from '../config.rules';
import { configs, configTombstones } from '../tables/configs.table';

export interface DeleteConfig extends Precondition, WriteOptions {
  readonly projectId: string;
  readonly key: string;
}

export type ConfigDeletion = Readonly<{ version: number }>;

/** Leaves a tombstone with the last version, so that a recreated key never reuses a version number. */
export const deleteConfig = defineCommand<DeleteConfig, ConfigDeletion>({
  type: 'config.delete',
  version: 1,
  requires: projectRole('admin'),
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { projectId, key } = payload;
    const config = requireConfig(state, projectId, key);
    requireConfigPrecondition(config, payload);
    const version = config.version + 1;
    state.of(configs).delete(projectId, key);
    state.of(configTombstones).put({ projectId, key, lastVersion: version, modIndex: context.index });
    const deletion = { ...payload, operation: 'delete', content: null, before: config } as const;
    appendRevision(state, { ...config, version }, deletion, context);
    state.emit(configDeleted({ config, version }));
    return { version };
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: withIntent(`delete config ${payload.key}`, payload),
    versionBefore: result && result.version - 1,
    versionAfter: result?.version,
  }),
});
