// A rollout only updates existing configs. With --stages, `cg apply` and `cg promote` therefore make a change in up to
// three phases, each a change request: creations, which the updates may refer to, then the rollout, then deletions.
import { isDeepStrictEqual } from 'node:util';
import type { ApiSchemas } from '../../api/api-schemas';
import { errorMessage } from '../../api/policy-errors';
import { abortCommand, CommandError, errorLinesOf } from '../../terminal/command-error';
import type { Context } from '../shared/command';
import { type ChangeOptions, opensChangeRequest } from '../change-requests/change-options';
import { type ChangeRequestDetails, shortId } from '../change-requests/change-request';
import { type RolloutContext, awaitChangeRequest, withExitNotice } from './follow-rollout';
import { listNames } from './rollout';
import { previewRollout, printWarnings } from './rollout-warnings';
import { hasRequestedStages, rollOut, showDiff } from './start-rollout';

type Item = { readonly key: string; readonly operation: string };
type Preview = Item & Partial<Pick<ApiSchemas['DryRunItemDto'], 'changes' | 'errors' | 'affectedRequests' | 'schema'>>;

export interface Phase {
  readonly operation: string;
  readonly keys: readonly string[];
}

export interface PlannedChange {
  readonly projectId: string;
  readonly items: readonly Item[];
  /** The dry run of the items. It may be omitted if no change request is pending. */
  readonly previews: readonly Preview[];
  /** The open change request that an earlier run has opened for the same commit. */
  readonly commitRequest?: ChangeRequestDetails | undefined;
  /** The change requests that a new one replaces, which also halts their rollouts. */
  readonly replacedIds?: readonly string[];
}

export const toPhases = (items: readonly Item[]): readonly Phase[] =>
  ['create', 'update', 'delete'].flatMap((operation) => {
    const keys = items.filter((item) => item.operation === operation).map(({ key }) => key);
    return keys.length === 0 ? [] : { operation, keys };
  });

const describePhases = (phases: readonly Phase[]): string =>
  phases.map(({ operation, keys }) => `${operation} ${listNames(keys)}`).join('; ');

const describeHaltedCommit = (request: ChangeRequestDetails, targetFlags: string): readonly string[] => [
  `The rollout ${shortId(request)} of this commit was halted: ${request.rollout?.reason}`,
  `A rerun does not retry it. Commit a fix, or first run: cg rollout start ${shortId(request)}${targetFlags}`,
];

/** Fails if required stages, another rollout or the instances would stop a change whose contents are valid. */
export async function requirePossible(
  context: RolloutContext,
  change: PlannedChange,
  options: ChangeOptions,
): Promise<void> {
  const { stages } = options;
  const resumed = stages ? await findResumable(context, change, options) : undefined;
  requireNoBlockingError(change, resumed, options);
  if (!stages) return;

  const phases = toPhases(change.items);
  requireWaitingBetween(phases, options);
  if (resumed?.rollout?.state === 'halted' && 'dryRun' in options)
    abortCommand('differs', describeHaltedCommit(resumed, context.targetFlags));
  const updates = phases.find(({ operation }) => operation === 'update');
  if (updates && !resumed?.rollout) await checkRollout(context, change.projectId, updates, options);
  if (phases.length > 1) context.out.message(`This change has ${phases.length} phases: ${describePhases(phases)}.`);
}

/** False for a scheduled change, and for a change request without a rollout. */
const startsNow = (options: ChangeOptions): boolean =>
  options.at === undefined && (options.stages !== undefined || !opensChangeRequest(options));

function requireNoBlockingError(
  change: PlannedChange,
  resumed: ChangeRequestDetails | undefined,
  options: ChangeOptions,
): void {
  // The rollouts of these change requests are no obstacle, because this run resumes or replaces them.
  const ownIds = [resumed?.id, ...(change.replacedIds ?? [])];
  for (const error of change.previews.flatMap(({ errors = [] }) => errors)) {
    const isInOtherRollout = error.rolloutId !== undefined && !ownIds.includes(error.rolloutId);
    const lacksStages = error.keyword === 'stages-required' && !options.stages;
    if ((isInOtherRollout && startsNow(options)) || lacksStages || options.emergency !== undefined)
      abortCommand('failed', errorMessage(error));
  }
}

function requireWaitingBetween(phases: readonly Phase[], { detach, at }: ChangeOptions): void {
  if (phases.length > 1 && (detach || at !== undefined))
    abortCommand('failed', [
      `Nothing was changed: cg has to wait between these phases: ${describePhases(phases)}.`,
      `Remove ${detach ? '--detach' : '--at'}, or list only the keys of one phase.`,
    ]);
}

/** Fails if the server would not start the rollout of the updates. */
async function checkRollout(
  context: RolloutContext,
  projectId: string,
  updates: Phase,
  options: ChangeOptions,
): Promise<void> {
  const { stages, check: checks, ignore, requireWork, unstaged } = options;
  const body = {
    keys: startsNow(options) ? updates.keys : [],
    ...(stages !== true && { stages }),
    checks,
    ignore,
    requireWork,
    unstaged,
  };
  const preview = await previewRollout(context, projectId, body);
  // A real run prints the warnings when it reaches the rollout.
  if ('dryRun' in options) printWarnings(context, preview);
}

/** Finds the change request that an interrupted run has left for the first phase, with its approvals and progress. */
async function findResumable(
  { api }: RolloutContext,
  { items, previews, commitRequest }: PlannedChange,
  options: ChangeOptions,
): Promise<ChangeRequestDetails | undefined> {
  const operation = toPhases(items)[0]?.operation;
  const fitsFirstPhase = (request: ChangeRequestDetails): boolean =>
    request.items.every((item) => item.operation === operation) &&
    (operation === 'update' ? hasRequestedStages(request, options) : request.publishOnApproval);
  if (commitRequest && fitsFirstPhase(commitRequest)) return commitRequest;
  const requested = previews.filter((item) => item.operation === operation);
  const isDiffCut = requested.some(({ changes }) => changes?.some(({ isCut }) => isCut));
  // Any other change request is recognized by its diff, which must therefore be complete.
  if (options.at !== undefined || isDiffCut) return undefined;
  const diffOf = (list: readonly Preview[]) => list.map(({ key, changes, schema }) => [key, changes, schema?.id]);
  for (const { id } of requested[0]?.affectedRequests ?? []) {
    const request = await api.get<ChangeRequestDetails>(`/v1/requests/${id}`);
    if (!canContinue(request, options)) continue;
    if (fitsFirstPhase(request) && isDeepStrictEqual(diffOf(request.items), diffOf(requested))) return request;
  }
  return undefined;
}

/** Whether the user can take over the change request, and it would be published as the options say. */
function canContinue(request: ChangeRequestDetails, options: ChangeOptions): boolean {
  const { actions, isBehind, rollout, publishAt, until, publishOnApproval } = request;
  if (!actions.includes('edit') || isBehind || rollout?.state === 'halted') return false;
  const isTimed = publishAt !== null || until !== null;
  const lacksPublishOnApproval = options.publishOnApproval && !publishOnApproval;
  return !isTimed && !lacksPublishOnApproval;
}

/** Publishes one phase after another. The JSON output is the rollout, or without updates the last change request. */
export async function publishInPhases(
  context: RolloutContext & Pick<Context, 'risks'>,
  change: PlannedChange,
  options: ChangeOptions,
  openRequest: (phase: Phase, options: ChangeOptions) => Promise<ChangeRequestDetails>,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const phases = toPhases(change.items);
  if (phases.length > 1) await requirePossible(context, change, options);
  const resumed = await findResumable(context, change, options);
  if (resumed?.rollout?.state === 'halted') out.message(describeHaltedCommit(resumed, targetFlags));
  else if (resumed) out.message(`Change request ${shortId(resumed)} already contains these changes.`);
  const { stages: _stages, ...unstagedOptions } = { ...options, publishOnApproval: true as const };
  let lastRequest: ChangeRequestDetails | undefined;
  for (const [position, phase] of phases.entries()) {
    const rest = describePhaseProgress(phases, position);
    const exitNotice = phases.length === 1 ? [] : [...rest, 'The next run continues from there.'];
    const isRollout = phase.operation === 'update';
    if (phase.operation === 'delete' && position > 0) context.risks.settleDeletions();
    try {
      const request = (position === 0 && resumed) || (await openRequest(phase, isRollout ? options : unstagedOptions));
      if (isRollout) await rollOut({ api, out, targetFlags, exitNotice }, request, options);
      else lastRequest = await awaitPublication({ api, out, targetFlags, exitNotice }, request, options);
    } catch (error) {
      if (error instanceof CommandError && phases.length > 1)
        abortCommand(error.reason, [...errorLinesOf(error), ...rest]);
      out.message(exitNotice);
      throw error;
    }
  }
  if (lastRequest && phases.every(({ operation }) => operation !== 'update')) out.object(lastRequest, '');
}

const describePhaseProgress = (phases: readonly Phase[], position: number): readonly string[] => [
  ...(position > 0 ? [`Already published: ${describePhases(phases.slice(0, position))}.`] : []),
  `Not published: ${describePhases(phases.slice(position))}.`,
];

async function awaitPublication(
  context: RolloutContext,
  request: ChangeRequestDetails,
  { detach }: ChangeOptions,
): Promise<ChangeRequestDetails> {
  const id = shortId(request);
  showDiff(context, request);
  if (request.state !== 'published') {
    context.out.message(
      `Change request ${id} ${request.state === 'open' ? `needs approval: cg approve ${id}` : 'is open.'}`,
    );
    if (detach) return request;
  }
  const notice = [`Change request ${id} stays open. To withdraw it, run: cg withdraw ${id}${context.targetFlags}`];
  const published = await withExitNotice(context, notice, () => awaitChangeRequest(context, request));
  context.out.message(`Published change request ${id}: ${describePhases(toPhases(published.items))}.`);
  return published;
}
