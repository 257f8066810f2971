// Asks the server what a write would do, before anything is changed. Only a dry run has all hints, and names the
// open change requests that the write touches.
import type { JsonValue } from '@config-guardian/values';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { type Finding, createRisk } from '../shared/risky-changes';
import { type ChangeOptions, parseSchedule } from './change-options';

type DryRunItem = ApiSchemas['DryRunItemDto'];

export interface PreviewedWrite {
  readonly items: readonly ApiSchemas['ChangesetItemRequestDto'][];
  /** The change that the items undo. */
  readonly reverts?: number | undefined;
  readonly isRollback?: true | undefined;
}

export interface WritePreview {
  readonly items: readonly DryRunItem[];
  readonly warnings: readonly Finding[];
}

/** Returns the body of a dry run that finds the same risks as the write or change request that `options` describe. */
export function toDryRunFields(options: ChangeOptions): object {
  const { emergency, confirm, ignore } = options;
  const schedule = parseSchedule(options);
  const asRequest = schedule && { publishAt: schedule.publishAt, until: schedule.until, ignore };
  return { dryRun: true, emergency, confirm, asRequest };
}

/** A dry run that fails becomes `not-checked`, unless the write itself will report the same error. */
function toFailureWarnings(error: unknown): readonly Finding[] {
  if (!(error instanceof ApiError)) throw error;
  // The size limit of a changeset does not apply to the write of one config.
  const isErrorOfWrite = error.status < 500 && error.status !== 413 && !error.isTemporary;
  return isErrorOfWrite ? [] : [createRisk('not-checked', `Could not preview the change: ${error.message}`)];
}

export async function previewWrite(
  { api }: Pick<Context, 'api'>,
  { items, reverts, isRollback }: PreviewedWrite,
  options: ChangeOptions,
): Promise<WritePreview> {
  if (items.length === 0) return { items: [], warnings: [] };
  const body = { title: 'Preview', ...toDryRunFields(options), items, reverts, isRollback };
  try {
    const dryRun = await api.check<ApiSchemas['ChangesetDryRunDto']>('/v1/changesets', body, { retryTimeoutMs: 0 });
    return { items: dryRun.items, warnings: dryRun.warnings ?? [] };
  } catch (error) {
    return { items: [], warnings: toFailureWarnings(error) };
  }
}

export interface NewConfig {
  readonly key: string;
  readonly content: JsonValue;
  /** The name of a schema that does not exist yet. */
  readonly schemaName: string;
}

/**
 * Returns the warnings of new configs before their schemas are created. Only an import can be previewed without them.
 * Risks do not depend on the schema, so it gets one that allows any content.
 */
export async function previewNewConfigs(
  { api }: Pick<Context, 'api'>,
  projectId: string,
  configs: readonly NewConfig[],
): Promise<readonly Finding[]> {
  const schema = configs[0]?.schemaName;
  if (schema === undefined) return [];
  const entries = configs.map(({ key, content }) => [key, { schema, content, hasTemplates: true }] as const);
  const body = { format: 1, schemas: { [schema]: {} }, configs: Object.fromEntries(entries) };
  return api
    .check<ApiSchemas['ImportDto']>(`/v1/projects/${projectId}/import`, body, { query: { dryRun: true } })
    .then(({ warnings = [] }) => warnings)
    .catch((error: unknown) => {
      // No later dry run has these configs, and the real run would create their schemas before it fails.
      if (error instanceof ApiError && error.code === 'state-too-large') throw error;
      return toFailureWarnings(error);
    });
}

/** The preview of a rollback or undo knows which change to undo instead, so that a temporary value keeps its expiry. */
export function findRestoredTemporaryValues(
  { targetFlags }: Pick<Context, 'targetFlags'>,
  items: readonly DryRunItem[],
  { until }: ChangeOptions,
): readonly Finding[] {
  if (until !== undefined) return [];
  return items.flatMap(({ projectId, expiryWarnings = [] }) =>
    expiryWarnings
      .filter(({ kind }) => kind === 'brings-back')
      .map(({ message, undoIndex }) => {
        const advice = undoIndex === undefined ? [] : [`To keep the expiry, run: cg undo ${undoIndex}${targetFlags}`];
        return { ...createRisk('temporary-value-restored', message, ...advice), projectId };
      }),
  );
}
