import type { AgreedContext } from '../../approvals/agreed-changes.rules';
import type { Precondition } from '../../common/http/precondition';
import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { projectRole, requireProjectRole } from '../../roles/roles.permissions';
import { configUpdated } from '../config.events';
import type { CheckedContent, ConfigSummary } from '../config.rules';
import {
  appendRevision,
  configSubject,
  configSummary,
  putNextVersion,
  requireConfig,
  requireKnownVersion,
  withUrgency,
} from '../config.rules';

export interface UpdateConfig extends CheckedContent, Precondition {
  readonly projectId: string;
  readonly key: string;
  /** True if the caller specified the schema. Otherwise `schemaId` is the config's schema at validation time. */
  readonly namesSchema: boolean;
  /** The version whose content and schema this update restores. Only sent once all nodes support it. */
  readonly targetVersion?: number;
}

export const updateConfig = defineCommand<UpdateConfig, ConfigSummary>({
  type: 'config.update',
  version: 1,
  requires: projectRole('editor'),
  isForPrograms: true,
  apply(state, payload, context: AgreedContext) {
    const { projectId, key, schemaId, namesSchema } = payload;
    const before = requireConfig(state, projectId, key);
    requireKnownVersion(before, payload);
    if (schemaId !== before.schemaId) {
      if (!namesSchema) reject('schema-changed');
      // Expiry runs as the system, so skip the role check: the author may have left.
      if (context.agreedBy !== 'end') requireProjectRole(state, context, projectId, 'admin');
    }
    const config = putNextVersion(state, before, payload, context);
    appendRevision(state, config, { ...payload, operation: 'update', before }, context);
    state.emit(configUpdated({ config }));
    return configSummary(config);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: withUrgency(`update config ${payload.key}`, payload),
    versionBefore: result && result.version - 1,
    versionAfter: result?.version,
  }),
});
