// The server plans every undo. The console only shows the plan and sends it back.
import { pluralize } from '@config-guardian/values';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { hasCode, messageOf } from '../../api/problem';
import { changesetQuery, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { fetchDryRun, isRisk } from '../../api/dry-run';
import { formatPointer } from '../../json/pointer-labels';
import { PublishTarget } from './connected-instances';
import { reportPublished } from './pending-restarts';
import { notifyError, notifyWarning } from '../../ui/notices';
import { targetIdsOf } from './effective-changes';
import { offerChangeRequest, truncateTitle } from './request-notices';
import { undoTitle } from './undo-title';
import { notifyRisks, WriteWarnings } from './write-warnings';

/** A part of a change that the undo does not reverse, for example because it was changed again later. */
export type LeftAlone = ApiSchemas['LeftAloneDto'] | { readonly reason: 'project-deleted' };
export type UndoPlan = Omit<ApiSchemas['ProposedUndoDto'], 'leftAlone'> & { readonly leftAlone: readonly LeftAlone[] };

/** A change in the activity feed. */
export interface PastChange {
  readonly index: number;
  readonly title: string;
}

export async function fetchUndoPlan(index: number): Promise<UndoPlan> {
  const plan = await dataOf(api.POST('/v1/activity/{index}/undo', { params: { path: { index } } }));
  const inDeletedProject = plan.hasDeletedProject ? [{ reason: 'project-deleted' } as const] : [];
  return { ...plan, leftAlone: [...inDeletedProject, ...plan.leftAlone] };
}

/** The body of the changeset or change request that carries out a plan. */
export const toUndoBody = (title: string, { items, reverts }: UndoPlan) => ({
  title: truncateTitle(undoTitle(title)),
  note: truncateTitle(undoTitle(title)),
  items,
  reverts,
});

const reasons: Readonly<Record<ApiSchemas['LeftAloneDto']['reason'], string>> = {
  changed: 'was changed later',
  deleted: 'was deleted later',
  'schema-changed': 'got another schema later',
};

export function describeLeftAlone(part: LeftAlone): string {
  if (part.reason === 'project-deleted') return 'a deleted project keeps the change if it is restored';
  const { key, pointer, reason, lines = [] } = part;
  if (lines.length > 0) return `${key} (${pluralize(lines.length, 'line')} ${lines.join(', ')}) ${reasons[reason]}`;
  return `${key}${pointer === '' || reason === 'deleted' ? '' : ` › ${formatPointer(pointer)}`} ${reasons[reason]}`;
}

const maxNamed = 3;

export function summarizeLeftAlone(leftAlone: readonly LeftAlone[]): string {
  const parts = [...new Set(leftAlone.map(describeLeftAlone))];
  return parts.slice(0, maxNamed).join(', ') + (parts.length > maxNamed ? `, and ${parts.length - maxNamed} more` : '');
}

interface UndoOptions {
  /** Shown only if everything was undone. */
  readonly successMessage?: string;
  /** Called only if everything was undone. */
  readonly onUndone?: () => Promise<void>;
  /** Set if the affected environment is shown next to the button, so that a complete undo needs no confirmation. */
  readonly isTargetShown?: boolean;
}

interface PlannedUndo extends PastChange {
  readonly plan: UndoPlan;
}

/** Undoes changes of different configs from a button that has no dialog. Asks and reports in notifications. */
export async function undoChanges(
  loadChanges: () => readonly PastChange[] | Promise<readonly PastChange[]>,
  options: UndoOptions,
): Promise<void> {
  try {
    const planned: PlannedUndo[] = [];
    for (const change of (await loadChanges()).toReversed())
      planned.push({ ...change, plan: await fetchUndoPlan(change.index) });
    const leftAlone = planned.flatMap(({ plan }) => plan.leftAlone);
    const undos = planned.filter(({ plan }) => plan.items.length > 0);
    if (undos.length === 0)
      return notifyWarning(
        `Nothing was undone: ${leftAlone.length > 0 ? summarizeLeftAlone(leftAlone) : 'the change is undone already'}.`,
      );
    const isPartial = leftAlone.length > 0;
    if (options.isTargetShown && !isPartial) return await applyUndos(undos, leftAlone, options);
    // A failed check must not prevent an undo.
    const dryRun = await fetchDryRun(undos.map(({ title, plan }) => toUndoBody(title, plan))).catch(() => undefined);
    const risks = dryRun?.warnings.filter(isRisk);
    const targetIds = targetIdsOf(undos.flatMap(({ plan }) => plan.preview));
    notifyWarning(
      <>
        {isPartial ? `This change can only be undone in part: ${summarizeLeftAlone(leftAlone)}.` : 'The undo changes:'}
        {targetIds[0] && <PublishTarget projectId={targetIds[0]} targetIds={targetIds} />}
        {risks ? (
          <WriteWarnings warnings={risks} projectIds={targetIds} />
        ) : (
          <div>Could not check it for warnings.</div>
        )}
      </>,
      { label: isPartial ? 'Undo the rest' : 'Undo now', run: () => void applyUndos(undos, leftAlone, options) },
    );
  } catch (error) {
    notifyError(error);
  }
}

/** Publishes the undos in order. If one needs approval, offers a change request for that one and all later ones. */
async function applyUndos(
  undos: readonly PlannedUndo[],
  leftAlone: readonly LeftAlone[],
  { successMessage, onUndone }: UndoOptions,
): Promise<void> {
  let remaining = undos;
  let undoneCount = 0;
  try {
    for (let [next] = remaining; next; [next] = remaining) {
      const body = toUndoBody(next.title, next.plan);
      const created = await retryWrite((header) => dataOf(api.POST('/v1/changesets', { params: { header }, body })));
      notifyRisks(created.warnings ?? []);
      undoneCount += body.items.length;
      // A large undo takes several changesets, so its next part goes to the front of the queue.
      const nextPart = next.plan.hasMore ? await fetchUndoPlan(next.index) : undefined;
      remaining = [...(nextPart?.items.length ? [{ ...next, plan: nextPart }] : []), ...remaining.slice(1)];
    }
  } catch (error) {
    const needsApproval = hasCode(error, 'approval-required');
    if (undoneCount > 0)
      notifyWarning(`Partly undone: ${undoneCount} of its configs. ${needsApproval ? '' : messageOf(error)}`);
    else if (hasCode(error, 'stages-required'))
      notifyWarning('This undo requires a rollout. To start one, choose Undo under Activity.');
    else if (!needsApproval) notifyError(error);
    if (!needsApproval) return;
    if (remaining.some(({ plan }) => plan.hasMore))
      notifyWarning('This undo does not fit in one change request. Undo the rest from Activity once it is published.');
    offerChangeRequest(() => remaining.map(({ title, plan }) => toUndoBody(title, plan)));
    return;
  }
  if (leftAlone.length > 0) return notifyWarning(`Partly undone: ${summarizeLeftAlone(leftAlone)}.`);
  await onUndone?.().catch(notifyError);
  if (successMessage !== undefined)
    reportPublished(
      successMessage,
      undos.flatMap(({ plan }) => plan.items),
    );
}

export const undoChangesets = (changesetIds: readonly string[], options: UndoOptions): Promise<void> =>
  undoChanges(() => Promise.all(changesetIds.map((id) => queryClient.fetchQuery(changesetQuery(id)))), options);
