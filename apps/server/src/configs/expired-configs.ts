import { applyInverse } from '@config-guardian/values';
import { changeRequests, temporaryValues } from '../change-requests/core/change-request.table';
import { parseContent, parseInverse, serializeOrNull } from '../change-requests/core/temporary-values.rules';
import type { StateView } from '../consensus/state/state';
import { secretNamesIn } from '../secrets/core/secret-references';
import { secrets } from '../secrets/core/secrets.table';
import type { ConfigEntity } from './config.entity';
import { configs } from './configs.table';

/** The fields of a config that a schema change is checked against. */
export interface CheckedConfig extends Pick<ConfigEntity, 'projectId' | 'key' | 'content' | 'secrets'> {
  /** Set if this is the content that the config will have once that temporary change has expired. */
  readonly afterExpiryOf?: string;
  /** Set if this is the candidate of that change request's rollout. */
  readonly candidateOf?: string;
}

/** Yields each content that expiries will write under the schema, including in soft-deleted projects. */
export function* configsAfterExpiries(state: StateView, schemaId: string): Generator<CheckedConfig> {
  const table = state.withDeleted(temporaryValues);
  const untilOf = (requestId: string): number =>
    Date.parse(state.withDeleted(changeRequests).get(requestId)?.until ?? '');
  const names = new Map(Array.from(table.all(), (row) => [`${row.projectId} ${row.key}`, row]));
  for (const { projectId, key } of names.values()) {
    const current = state.withDeleted(configs).get(projectId, key);
    const rows = [...table.list('byConfig', [projectId, key])];
    if (current?.schemaId !== schemaId && rows.every((row) => row.schemaId !== schemaId)) continue;
    let [value, schemaIdThen] = [parseContent(current?.content), current?.schemaId];
    for (const row of rows.sort((a, b) => untilOf(a.requestId) - untilOf(b.requestId))) {
      value = applyInverse(parseInverse(row.inverse), value);
      schemaIdThen = row.schemaId ?? schemaIdThen;
      const content = schemaIdThen === schemaId ? serializeOrNull(value) : null;
      if (content !== null)
        yield {
          projectId,
          key,
          content,
          secrets: currentSecretsOf(state, projectId, content),
          afterExpiryOf: row.requestId,
        };
    }
  }
}

function currentSecretsOf(state: StateView, projectId: string, content: string): string | null {
  const versions = secretNamesIn(content).map((name) => [
    name,
    state.withDeleted(secrets).get(projectId, name)?.version,
  ]);
  return versions.length === 0 ? null : JSON.stringify(Object.fromEntries(versions));
}
