// Asks the server what a write would do, before anything is changed. Only a dry run has all hints, and names the
// pending change requests that the write touches.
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
export async function previewWrite(
  { api }: Pick<Context, 'api'>,
  { items, reverts }: PreviewedWrite,
  options: ChangeOptions,
): Promise<WritePreview> {
  if (items.length === 0) return { items: [], warnings: [] };
  const body = { title: 'Preview', ...toDryRunFields(options), items, reverts };
  try {
    const dryRun = await api.check<ApiSchemas['ChangesetDryRunDto']>('/v1/changesets', body, { retryTimeoutMs: 0 });
    return { items: dryRun.items, warnings: dryRun.warnings ?? [] };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // The size limit of a changeset does not apply to the write of one config.
    const isErrorOfWrite = error.status < 500 && error.status !== 413 && !error.isTemporary;
    const warnings = isErrorOfWrite
      ? []
      : [createRisk('not-checked', `Could not preview the change: ${error.message}`)];
    return { items: [], warnings };
  }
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
