import { namedApiKeys } from '../../access/projects/projects.table';
import { type LeftOutKind, leftOutKinds } from '../../access/projects/projects.dto';
import { retentionPolicies } from '../../changes/retention/retention.table';
import { configs } from '../../content/configs/tables/configs.table';
import { secrets } from '../../content/secret-values/secrets.table';
import { safeguardsOf } from '../../content/write-gate/safeguards.rules';
import { webhooks } from '../../webhooks/webhooks.table';
import type { StateView } from '../../storage/consensus/state/state';

function hasAny(rows: Iterable<object>): boolean {
  const [first] = rows;
  return first !== undefined;
}

const existsIn: Readonly<Record<LeftOutKind, (state: StateView, projectId: string) => boolean>> = {
  configs: (state, projectId) => hasAny(state.of(configs).list('byProject', [projectId])),
  secrets: (state, projectId) => hasAny(state.of(secrets).list('byProject', [projectId])),
  'api-keys': (state, projectId) => hasAny(state.of(namedApiKeys).list('byProject', [projectId])),
  webhooks: (state, projectId) => hasAny(state.of(webhooks).list('byProject', [projectId])),
  checks: (state, projectId) => Boolean(safeguardsOf(state, projectId)?.checks),
  retention: (state, projectId) => state.of(retentionPolicies).get(projectId) !== undefined,
};

/** Returns the kinds of data that at least one of these projects has, and that a copy does not get. */
export const findLeftOut = (state: StateView, sourceIds: readonly string[]): readonly LeftOutKind[] =>
  leftOutKinds.filter((kind) => sourceIds.some((projectId) => existsIn[kind](state, projectId)));
