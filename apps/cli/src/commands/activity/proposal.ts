// Previews and applies the changes that the server proposes for `cg replace`, `cg undo` and `cg rollback`.
//
// - A batch is a part of the proposal that fits in one changeset. `preview[n]` is the dry run of `items[n]`.
// - A round previews, reviews and submits one or more batches. If the server has more changes afterwards (`hasMore`),
//   the next round asks for them.
// - A policy error means that a valid change needs approval, a rollout or a confirmation. Other errors make it invalid.
import {
  findStagedProjects,
  formatCount,
  patchesForReplacement,
  shorten,
  splitByStages,
  isPolicyError,
  isApprovalError,
} from '@config-guardian/values';
import type { Query } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { errorMessage } from '../../api/policy-errors';
import { reportStoppedSchedules, warnAboutAffectedRequests } from '../change-requests/affected-requests';
import { type ChangeOptions, opensChangeRequest } from '../change-requests/change-options';
import { describeItems } from '../change-requests/change-request';
import { applyOrOpenRequest, approvalHint, type RequestDraft } from '../change-requests/open-request';
import type { Context } from '../shared/command';
import { type Finding } from '../shared/risky-changes';
import { abortCommand, exitCodes } from '../../terminal/command-error';
import { loadProjectLabels, loadQualifiedNames } from '../projects/project-labels';
import { requireOneRollout } from '../rollouts/start-rollout';
import { openSplitRequests } from './split-requests';
import { findRestoredTemporaryValues, previewWrite } from '../change-requests/write-preview';

/** Changes that the server has computed but not applied. */
export type Proposal = ApiSchemas['ProposedChangesDto'];

interface ProposalOptions {
  readonly title: string;
  readonly proposal: Proposal;
  /** All batches, if the caller has already fetched them. By default, `proposal` is the first batch. */
  readonly batches?: readonly Proposal[];
  /** Asks the server for the next batch: the one after the given item, or else what is left to do now. */
  readonly proposeRest?: (after?: Proposal['items'][number]) => Promise<Proposal>;
  /** The items are sorted by key, so the next round continues after the last item instead of starting over. */
  readonly isSortedByKey?: true;
  /** The proposal only replaces values, so a change request gets patches instead of whole documents. */
  readonly isReplacement?: true;
  /** Each project that requires stages gets its own change request. */
  readonly isSplit?: true | undefined;
  /** Names the project even if there is only one, because it may not be the current one. */
  readonly namesProjects?: true | undefined;
  /** Printed after the preview, before anything is changed. */
  readonly notes?: readonly string[];
  /** The risks that a dry run of the items does not reveal. */
  readonly findings?: readonly Finding[];
  /** The items restore an earlier state, so the server only reports their risks. */
  readonly isRollback?: true;
  /** The change that the proposal undoes. */
  readonly reverts?: number | undefined;
  /** The change may affect more than the user expects, so it requires `--yes`. */
  readonly needsConfirmation: boolean;
  /** Previewing is the command's default mode, so a missing `--yes` is not a failure. */
  readonly previewsByDefault?: true;
  /** The message to print if there are no changes. */
  readonly emptyMessage: string;
}

/**
 * Removes the errors of the server's write policy, which are worded for API callers. `cg` prints its own hint, which
 * names the flags.
 */
const withoutPolicyErrors = (item: ApiSchemas['DryRunItemDto']): ApiSchemas['DryRunItemDto'] => ({
  ...item,
  errors: item.errors.filter((error) => !isPolicyError(error)),
});

const isInvalid = ({ errors }: ApiSchemas['DryRunItemDto']): boolean => errors.some((error) => !isPolicyError(error));

type ProposalContext = Pick<Context, 'api' | 'out' | 'risks' | 'targetFlags'>;

/** One call of `applyProposal`, and its progress. */
interface Run {
  readonly options: ChangeOptions;
  readonly plan: ProposalOptions;
  /** Opening a change request prints its changes, so the preview is not printed too. */
  readonly opensRequest: boolean;
  /** The rounds so far, each with its batches merged. */
  readonly rounds: Proposal[];
  /** The number of configs that were changed, and of those that went into change requests. */
  readonly counts: { changed: number; requested: number };
}

interface Obstacles {
  /** Set if required stages block the change. */
  readonly stagesHint: string | undefined;
  readonly findings: readonly Finding[];
}

/** Previews the changes, then applies the valid ones batch by batch, or opens a change request for each batch. */
export async function applyProposal(
  context: ProposalContext,
  options: ChangeOptions,
  plan: ProposalOptions,
): Promise<void> {
  const { out, risks } = context;
  const { proposal } = plan;
  const isConfirmed = !plan.needsConfirmation || options.yes || opensChangeRequest(options);
  if (proposal.items.length === 0) {
    await (isConfirmed ? risks.review(plan.findings ?? []) : risks.report(plan.findings ?? []));
    out.object(proposal, '');
    return out.message(plan.emptyMessage);
  }
  await requireValidRollout(context, options, plan);

  const opensRequest = opensChangeRequest(options) && validItemsOf(proposal).length > 0;
  const run: Run = { options, plan, opensRequest, rounds: [], counts: { changed: 0, requested: 0 } };
  try {
    if (!isConfirmed) return await previewUnconfirmed(context, run);
    let nextBatch: Proposal | undefined = proposal;
    while (nextBatch) nextBatch = await submitRound(context, run, nextBatch);
  } catch (error) {
    reportIncomplete(context, run);
    throw error;
  } finally {
    // Programs expect one JSON document, however many batches there were.
    if (!opensRequest && !printsText(out) && run.rounds.length > 0) out.object(mergeBatches(proposal, run.rounds), '');
  }
  await reportResult(context, run);
}

/** With `--stages`, fails unless the changes fit in one rollout and are all valid. */
async function requireValidRollout(
  context: ProposalContext,
  options: ChangeOptions,
  plan: ProposalOptions,
): Promise<void> {
  const { proposal } = plan;
  const batchCount = plan.batches?.filter(({ items }) => items.length > 0).length ?? 1;
  requireOneRollout(options, proposal.hasMore || batchCount > 1);
  // Otherwise these errors would appear only when the rollout has ended.
  if (options.stages && validItemsOf(proposal).length < proposal.items.length) {
    context.out.message(await describePreview(context, plan, proposal.preview.filter(isInvalid)));
    abortCommand('differs', 'Nothing was changed: a rollout needs all of its changes to be valid.');
  }
}

/** Shows the first round and how to confirm it. Changes nothing. */
async function previewUnconfirmed(context: ProposalContext, run: Run): Promise<void> {
  const { out, risks } = context;
  const { proposal, batches = [proposal], previewsByDefault } = run.plan;
  const { stagesHint, findings } = await previewRound(context, run, mergeBatches(proposal, batches), batches);
  await risks.report(findings);
  const validCount = validItemsOf(proposal).length;
  // A confirmation would change nothing.
  if (validCount === 0 && !proposal.hasMore) requireAllValid(proposal.preview);
  const count = `${formatCount(validCount, 'config')}${proposal.hasMore ? ', and more that are not shown' : ''}`;
  const flags = ['--yes', risks.flagFor(findings) ?? []].flat().join(' ');
  const nextStep = stagesHint ?? `Add ${flags} to change ${count}.${approvalHint(proposal.preview, run.options)}`;
  const hint = `Nothing was changed. ${nextStep}`;
  if (!previewsByDefault) abortCommand('failed', hint);
  out.message(hint);
  requireAllValid(proposal.preview);
}

/** Runs the round that begins with this batch. Returns the first batch of the next round, if there is one. */
async function submitRound(context: ProposalContext, run: Run, firstBatch: Proposal): Promise<Proposal | undefined> {
  const { options, plan, counts } = run;
  const batches = await listBatchesOfRound(run, firstBatch);
  const round = mergeBatches(firstBatch, batches);
  const { stagesHint, findings } = await previewRound(context, run, round, batches);
  if (stagesHint) abortCommand('failed', stagesHint);
  await context.risks.review(findings);
  if (plan.isSplit) {
    await submitSplit(context, options, plan, batches);
    return undefined;
  }

  const changedBefore = counts.changed;
  // Start with the batches that the write policy restricts, so that a refusal comes before anything is changed.
  for (const batch of batches.toSorted((a, b) => Number(isRestricted(b)) - Number(isRestricted(a)))) {
    const outcome = await submitBatch(context, options, plan, batch);
    counts[outcome] += validItemsOf(batch).length;
  }
  if (counts.changed === changedBefore) return undefined;
  await reportStoppedSchedules(context, round.preview);

  const { proposeRest, isSortedByKey } = plan;
  if (!round.hasMore || !proposeRest) return undefined;
  return withoutEarlierItems(await proposeRest(isSortedByKey && round.items.at(-1)), run.rounds);
}

async function listBatchesOfRound({ options, plan, rounds }: Run, firstBatch: Proposal): Promise<readonly Proposal[]> {
  if (plan.batches) return plan.batches;
  // A change request leaves the configs as they are, so a later round would propose the same changes again. All
  // batches are therefore fetched in advance.
  const needsRequest = opensChangeRequest(options) || (options.emergency === undefined && needsApproval(firstBatch));
  return needsRequest ? fetchAllBatches(firstBatch, plan, rounds) : [firstBatch];
}

/** Records and prints a round, which is the merged `batches`, and finds out what stands in its way. */
async function previewRound(
  context: ProposalContext,
  { options, plan, opensRequest, rounds }: Run,
  round: Proposal,
  batches: readonly Proposal[],
): Promise<Obstacles> {
  const { out } = context;
  rounds.push(round);
  if (!opensRequest && printsText(out)) out.differences(round, await describePreview(context, plan, round.preview));
  out.message(plan.notes ?? []);
  warnAboutAffectedRequests(context, round.preview);
  const stagesHint = await describeRequiredStages(context, options, plan, round);
  return { stagesHint, findings: await findRisks(context, options, plan, batches) };
}

function reportIncomplete({ out }: ProposalContext, { counts }: Run): void {
  if (counts.requested > 0)
    out.message(`Incomplete: the change requests cover only ${formatCount(counts.requested, 'config')}.`);
  if (counts.changed > 0)
    out.message(`Incomplete: changed only ${formatCount(counts.changed, 'config')}. ${resumeHint}`);
}

/** Sums up all rounds. Fails if one had an invalid item. */
async function reportResult(context: ProposalContext, { plan, opensRequest, rounds, counts }: Run): Promise<void> {
  const { out } = context;
  if (counts.changed > 0) out.message(`Changed ${formatCount(counts.changed, 'config')}.`);
  const { preview, hasMore } = mergeBatches(plan.proposal, rounds);
  if (opensRequest && preview.some(isInvalid))
    out.message(await describePreview(context, plan, preview.filter(isInvalid)));
  if (hasMore) {
    out.message(`More configs remain. ${resumeHint}`);
    process.exitCode = exitCodes.differs;
  }
  requireAllValid(preview);
}

/** Checks all batches, so that a refusal comes before the first one is written. */
async function findRisks(
  context: ProposalContext,
  options: ChangeOptions,
  { findings = [], isRollback, isReplacement, reverts }: ProposalOptions,
  batches: readonly Proposal[],
): Promise<readonly Finding[]> {
  const found = [...findings];
  for (const batch of batches) {
    if (isRollback) found.push(...findRestoredTemporaryValues(context, batch.preview, options));
    const updates = validItemsOf(batch);
    const patches = isReplacement && opensChangeRequest(options) ? toPatchItems(updates, batch) : undefined;
    const items = updates.map((item, position) => patches?.[position] ?? item);
    found.push(...(await previewWrite(context, { items, reverts, isRollback }, options)).warnings);
  }
  return found;
}

const resumeHint = 'Run the same command again to continue.';

const needsApproval = ({ preview }: Proposal): boolean => preview.some(({ errors }) => errors.some(isApprovalError));

const isRestricted = ({ preview }: Proposal): boolean => preview.some(({ errors }) => errors.some(isPolicyError));

/** Fetches the batches after `first`. Fails if the server is too old to return them. */
async function fetchAllBatches(
  first: Proposal,
  { proposeRest }: ProposalOptions,
  earlier: readonly Proposal[],
): Promise<readonly Proposal[]> {
  const batches = [first];
  for (let batch = first; batch.hasMore; batches.push(batch)) {
    if (!proposeRest) abortCommand('failed', 'No change request was opened: the changes do not fit in one.');
    batch = await proposeRest(batch.items.at(-1));
  }
  return batches.map((batch) => withoutEarlierItems(batch, earlier));
}

/** Applies the valid items of a batch, or opens a change request for them. */
async function submitBatch(
  context: ProposalContext,
  options: ChangeOptions,
  { title, reverts, isRollback, isReplacement }: ProposalOptions,
  batch: Proposal,
): Promise<'changed' | 'requested'> {
  const { note, emergency, confirm } = options;
  const items = validItemsOf(batch);
  if (items.length === 0) return 'changed';
  const draft = { title: shorten(title, 200), note, reverts, isRollback, items };
  const buildDraft = () => (isReplacement ? { ...draft, patches: toPatchItems(items, batch) } : draft);
  const apply = (query: Query): Promise<object> =>
    context.api.change('POST', '/v1/changesets', { ...draft, emergency, confirm }, query);
  return (await applyOrOpenRequest(context, options, buildDraft, apply)) ? 'changed' : 'requested';
}

/** Implements `--split`: opens one change request for each project that requires stages, and one for the rest. */
async function submitSplit(
  context: ProposalContext,
  options: ChangeOptions,
  { title }: ProposalOptions,
  batches: readonly Proposal[],
): Promise<void> {
  const previews = batches.flatMap(({ preview }) => preview);
  // A refusal must come before the first change request is opened.
  const blockers = previews
    .flatMap(({ errors }) => errors)
    .filter(({ keyword }) => keyword === 'rollout-running' || (keyword === 'suspicious-change' && !options.confirm));
  if (blockers.length > 0) abortCommand('failed', [...new Set(blockers.map(errorMessage)), 'Nothing was changed.']);
  const previewByConfigId = new Map(previews.map((preview) => [configIdOf(preview), preview]));
  const parts = splitByStages(batches.map(validItemsOf), findStagedProjects(previews)).map(
    ({ stagedProjectId, items }) => {
      const preview = items.flatMap((item) => previewByConfigId.get(configIdOf(item)) ?? []);
      return {
        stagedProjectId,
        draft: { title, note: options.note, items, patches: toPatchItems(items, { preview }) },
      };
    },
  );
  await openSplitRequests(context, parts, options);
  if (parts.length > 1)
    context.out.message(
      'Once all are published, promote these configs. Until then, a value that was replaced apart from its base is an override.',
    );
}

/**
 * Returns a message that names the projects whose required stages block the change. Returns undefined if there are
 * none, or if the server's own error is clear enough, because "this project" can mean only one.
 */
async function describeRequiredStages(
  { api }: ProposalContext,
  { emergency, stages }: ChangeOptions,
  { isSplit, isReplacement, namesProjects }: ProposalOptions,
  { preview }: Proposal,
): Promise<string | undefined> {
  const stagedIds = findStagedProjects(preview);
  if (stagedIds.length === 0 || isSplit || emergency !== undefined) return undefined;
  const isOneProject = preview.every(({ projectId }) => projectId === stagedIds[0]);
  if (isOneProject && (stages || !namesProjects)) return undefined;
  const names = stagedIds.map(await loadQualifiedNames(api)).sort();
  const remedy = isReplacement
    ? 'Use --split to open a staged change request for each, and one for the rest.'
    : 'Use cg rollback --stages in each, or --emergency "REASON" to skip the stages.';
  return `Updates require a rollout in ${names.join(', ')}. ${remedy}`;
}

function toPatchItems(items: Proposal['items'], { preview }: Pick<Proposal, 'preview'>): RequestDraft['patches'] {
  const patches = patchesForReplacement(
    items,
    preview.filter((item) => !isInvalid(item)),
  );
  return items.map(({ projectId, key, expectedVersion }, position) => {
    const patch = patches[position];
    return patch && { projectId, key, operation: 'patch', patch, expectedVersion };
  });
}

const printsText = ({ format }: Context['out']): boolean => format === undefined || format === 'table';

const validItemsOf = ({ items, preview }: Proposal): Proposal['items'] =>
  items.filter((_item, index) => preview[index] !== undefined && !isInvalid(preview[index]));

async function describePreview(
  { api }: ProposalContext,
  { namesProjects }: ProposalOptions,
  preview: Proposal['preview'],
): Promise<readonly string[]> {
  const projectLabelOf = await (namesProjects ? loadQualifiedNames(api) : loadProjectLabels(api, preview));
  return describeItems(preview.map(withoutPolicyErrors), projectLabelOf);
}

const configIdOf = ({ projectId, key }: { readonly projectId: string; readonly key: string }): string =>
  `${projectId} ${key}`;

/** The server proposes invalid items again in every batch. This also ensures that no config is written twice. */
function withoutEarlierItems(batch: Proposal, earlier: readonly Proposal[]): Proposal {
  const seen = new Set(earlier.flatMap(({ items }) => items.map(configIdOf)));
  return {
    ...batch,
    items: batch.items.filter((item) => !seen.has(configIdOf(item))),
    preview: batch.preview.filter((item) => !seen.has(configIdOf(item))),
  };
}

const mergeBatches = (first: Proposal, batches: readonly Proposal[]): Proposal => ({
  ...first,
  items: batches.flatMap(({ items }) => items),
  preview: batches.flatMap(({ preview }) => preview),
  hasMore: batches.at(-1)?.hasMore ?? first.hasMore,
});

function requireAllValid(preview: Proposal['preview']): void {
  const invalidCount = preview.filter(isInvalid).length;
  if (invalidCount > 0)
    abortCommand('differs', `${formatCount(invalidCount, 'config')} could not be changed. See the errors above.`);
}
