import { withIntent } from '../../write-gate/change-intent.rules';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { stampCreation } from '../../../storage/consensus/stamp';
import { configCreator } from '../config-creation.rules';
import { configCreated } from '../config.events';
import {
  appendRevision,
  configSubject,
  type ConfigSummary,
  configSummary,
  firstVersionOf,
  requireStillValid,
  type ValidatedContent,
} from '../config.rules';
import { configs, configTombstones } from '../tables/configs.table';

export interface CreateConfig extends ValidatedContent {
  readonly projectId: string;
  readonly key: string;
}

/** The permission check guarantees that the project exists. */
export const createConfig = defineCommand<CreateConfig, ConfigSummary>({
  type: 'config.create',
  version: 1,
  requires: configCreator,
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { projectId, key, schemaId, content } = payload;
    if (state.of(configs).get(projectId, key)) reject('key-taken');
    const validation = requireStillValid(state, projectId, payload);
    const version = firstVersionOf(state, projectId, key);
    if (version > 1) state.of(configTombstones).delete(projectId, key);
    const row = { projectId, key, schemaId, ...validation, version, content, ...stampCreation(context) };
    const config = state.of(configs).put(row);
    appendRevision(state, config, { ...payload, operation: 'create', before: undefined }, context);
    state.emit(configCreated({ config }));
    return configSummary(config);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: withIntent(`create config ${payload.key}`, payload),
    versionAfter: result?.version,
  }),
});
