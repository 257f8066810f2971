// Finds the commands that end a stop of restarts. They concern the change that the restarts first stopped for, which may
// be older than the awaited version, or belong to another config.
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import type { Context } from '../shared/command';
import { findWaysBack } from './last-good-advice';
import { describeUndo, fetchChange } from './wait-for-health';

type AppRestarts = ApiSchemas['AppRestartsDto'];
type Change = ApiSchemas['ActivityDto'];

const logAdvice = "See that instance's log.";
const approvalAdvice = 'That needs approval, so add --request --publish-on-approval, or --emergency REASON.';

export async function adviseOnStop(
  context: Context,
  project: Project,
  { stop, changes, laterChanges = [] }: AppRestarts,
): Promise<readonly string[]> {
  if (stop?.wasUnready)
    return ['The change may not be the cause. Repair that instance, or remove it and restart any other instance.'];
  if (stop?.kind === 'gone') return ['If that instance is lost, restart any instance to continue.'];
  // The change may be a harmless edit on top of the failing value, which its undo would return to.
  const waysBack = stop?.kind === 'worse' ? await findWaysBack(context, project) : [];
  if (waysBack.length > 0) return waysBack;
  if (changes.length === 0) return [logAdvice];
  const lines =
    laterChanges.length > 0 ? [`Later changes have not ended the failure: ${laterChanges.join(', ')}.`] : [];
  for (const index of changes) {
    const change = await fetchChange(context, project, index);
    const advice = change ? await adviseOnChange(context, project, change) : [logAdvice];
    lines.push(`The restarts stopped for change ${index}.`, ...advice);
  }
  return lines;
}

async function adviseOnChange(context: Context, project: Project, change: Change): Promise<readonly string[]> {
  if (change.rotation) return adviseOnRotation(context, project, change);
  const obstacle = await findUndoObstacle(context, change);
  if (obstacle === undefined)
    return [describeUndo(change, context.targetFlags), ...(change.undo?.needsApproval ? [approvalAdvice] : [])];
  const waysBack = await findWaysBack(context, project);
  return [obstacle, ...(waysBack.length > 0 ? waysBack : describeRollbacks(context, project, change))];
}

async function adviseOnRotation(context: Context, project: Project, change: Change): Promise<readonly string[]> {
  const waysBack = await findWaysBack(context, project);
  if (waysBack.length > 0) return waysBack;
  // The verdict on a failed start, and with it the last good value of the secret, can come later than the stop.
  if (change.undoableSecret)
    return [`To see whether the rotation can be undone, run: cg restore --last-good${context.targetFlags}`];
  return [describeUndo(change, context.targetFlags)];
}

/** Explains why `cg undo` would not help. It leaves alone the values that a later change, such as a failed fix, has set. */
async function findUndoObstacle(context: Context, { index, isUndone, undo }: Change): Promise<string | undefined> {
  if (isUndone) return 'It has been undone, and the start still fails.';
  if (undo?.isExact) return undefined;
  const plan = await context.api
    .check<ApiSchemas['ProposedUndoDto']>(`/v1/activity/${index}/undo`, {})
    .catch(warnAboutFailedCheck(context, 'later changes of the same values'));
  if (!plan || (plan.items.length > 0 && !plan.leftAlone?.length)) return undefined;
  return 'Its values have changed again, so it cannot be undone.';
}

function describeRollbacks({ targetFlags }: Context, project: Project, { items }: Change): readonly string[] {
  const commands = items
    .filter(({ projectId, operation, source }) => projectId === project.id && operation !== 'create' && !source)
    .map(
      ({ key, version }) => `To discard it and all later changes, run: cg rollback ${key} ${version - 1}${targetFlags}`,
    );
  return commands.length > 0 ? commands : [`${logAdvice} Then publish a fix.`];
}
