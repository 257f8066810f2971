import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { type RiskOptions, confirmRisks, formatWarning } from '../shared/risky-changes';
import { warnAboutFailedCheck } from './failed-checks';

interface Draft {
  readonly items?: readonly ApiSchemas['ChangesetItemRequestDto'][];
}
type BuildDraft = () => Draft | Promise<Draft>;

/** Asks before a direct write that undoes only part of an approved change. */
export async function confirmPartialUndo(
  { api, out }: Pick<Context, 'api' | 'out'>,
  buildDraft: BuildDraft,
  options: RiskOptions,
): Promise<void> {
  const warnings = await findWarnings(api, buildDraft).catch((error: unknown) => {
    if (!(error instanceof ApiError) || error.isTemporary) throw error;
    // The write that follows gets the same client errors, except for the size limit of a changeset.
    if (error.status >= 500 || error.status === 413) warnAboutFailedCheck({ out }, 'a partial undo', options)(error);
    return [];
  });
  const lines = warnings.map((message) => formatWarning({ code: 'undo-incomplete', message }));
  await confirmRisks(lines, options, 'Undo only this part?');
}

/** The dry run validates everything a second time, so it is skipped in a project that is not protected. */
async function findWarnings(api: Context['api'], buildDraft: BuildDraft): Promise<readonly string[]> {
  const { items = [] } = await buildDraft();
  const [projectId, ...others] = new Set(items.map((item) => item.projectId));
  if (projectId === undefined) return [];
  if (others.length === 0) {
    const { approvals } = await api.get<ApiSchemas['ProtectionDto']>(`/v1/projects/${projectId}/protection`);
    if (!approvals) return [];
  }
  const body = { title: 'Preview', dryRun: true, items };
  const dryRun = await api.check<ApiSchemas['ChangesetDryRunDto']>('/v1/changesets', body);
  return dryRun.valid ? [...new Set(dryRun.items.flatMap(({ partlyUndoes }) => partlyUndoes?.message ?? []))] : [];
}
