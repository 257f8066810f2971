import { withIntent } from '../../write-gate/change-intent.rules';
import type { AuthorizedContext } from '../../write-gate/enforce-protection.rules';
import type { Precondition } from '../../../common/http/precondition';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole, requireProjectRole } from '../../../access/roles/roles.permissions';
import { configUpdated } from '../config.events';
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

export interface UpdateConfig extends ValidatedContent, Precondition {
  readonly projectId: string;
  readonly key: string;
  /** True if the caller specified the schema. Otherwise `schemaId` is the config's schema at validation time. */
  readonly namesSchema: boolean;
  /** The version whose content and schema this update restores. */
  readonly targetVersion?: number;
}

export const updateConfig = defineCommand<UpdateConfig, ConfigSummary>({
  type: 'config.update',
  version: 1,
  requires: projectRole('editor'),
  allowsApiTokens: true,
  admit(state, payload) {
    enforceComparisonLimit(state, [payload]);
    enforceServedSize(state, [payload]);
  },
  isExemptFromBudget: ({ targetVersion }) => targetVersion !== undefined,
  apply(state, payload, context: AuthorizedContext) {
    const { projectId, key, schemaId, namesSchema } = payload;
    const before = requireConfig(state, projectId, key);
    requireConfigPrecondition(before, payload);
    if (schemaId !== before.schemaId) {
      if (!namesSchema) reject('schema-changed');
      // Expiry runs as the system, so skip the role check: the author may have left.
      if (context.authorization !== 'expiry') requireProjectRole(state, context, projectId, 'admin');
    }
    const config = putNextVersion(state, before, payload, context);
    appendRevision(state, config, { ...payload, operation: 'update', before }, context);
    state.emit(configUpdated({ config }));
    return configSummary(config);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: withIntent(`update config ${payload.key}`, payload),
    versionBefore: result && result.version - 1,
    versionAfter: result?.version,
  }),
});
