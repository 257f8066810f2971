import { withIntent } from '../../write-gate/change-intent.rules';
import type { Precondition } from '../../../common/http/precondition';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole } from '../../../access/roles/roles.permissions';
import { configRolledBack } from '../config.events';
import {
  appendRevision,
  configSubject,
  type ConfigSummary,
  configSummary,
  putNextVersion,
  requireConfig,
  requireConfigPrecondition,
  type ValidatedContent,
} from '../config.rules';
import { enforceServedSize } from '../copies/served-size.rules';
import { enforceComparisonLimit } from '../comparison-limit.rules';

/** The in-memory state has no history, so the command carries the old content. */
export interface RollbackConfig extends ValidatedContent, Precondition {
  readonly projectId: string;
  readonly key: string;
  readonly targetVersion: number;
}

export const rollbackConfig = defineCommand<RollbackConfig, ConfigSummary>({
  type: 'config.rollback',
  version: 1,
  requires: projectRole('admin'),
  allowsApiTokens: true,
  admit(state, payload) {
    enforceComparisonLimit(state, [payload]);
    enforceServedSize(state, [payload]);
  },
  isExemptFromBudget: () => true,
  apply(state, payload, context) {
    const { projectId, key, targetVersion, schemaId } = payload;
    const before = requireConfig(state, projectId, key);
    requireConfigPrecondition(before, payload);
    if (targetVersion > before.version) reject('revision-not-found');
    if (schemaId !== before.schemaId) reject('schema-changed');
    const config = putNextVersion(state, before, payload, context);
    appendRevision(state, config, { ...payload, operation: 'rollback', before }, context);
    state.emit(configRolledBack({ config, targetVersion }));
    return configSummary(config);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: withIntent(`roll config ${payload.key} back to version ${payload.targetVersion}`, payload),
    versionBefore: result && result.version - 1,
    versionAfter: result?.version,
  }),
});
