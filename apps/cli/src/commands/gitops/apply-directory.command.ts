// `cg apply` compares the files with the server (`planApply`), and then sends the changes (`applyPlan`) as a dry run, one
// changeset, several changesets (--in-parts) or change requests. The `record...` calls save local state for the next run.
import { formatCount } from '@config-guardian/values';
import { type Command, Option } from 'commander';
import type { Query } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { type Context, defineCommand, withContext } from '../shared/command';
import { type ExpandOptions, expandOption, noExpandOption } from '../shared/expand-options';
import type { Output } from '../shared/output';
import { remindToPromote } from '../shared/sibling-environments';
import { type ChangeOptions, opensChangeRequest, withChangeOptions } from '../change-requests/change-options';
import {
  type ChangesetItem,
  type RequestDraft,
  approvalHint,
  applyOrOpenRequest,
  createChangeRequest,
} from '../change-requests/open-request';
import { shortId, showItems } from '../change-requests/change-request';
import { type PlannedChange, publishInPhases, requirePossible, toPhases } from '../rollouts/phases';
import { reportStoppedSchedules, warnAboutAffectedRequests } from '../change-requests/affected-requests';
import { listPendingIfPossible, reportRunningChanges } from '../change-requests/remaining-requests';
import type { CreatedSchema } from '../configs/inferred-schema';
import { type Finding, yesOption } from '../shared/risky-changes';
import { warnAboutExposedValues } from '../secrets/reference-changes';
import { type Part, requireOnePart, sendParts, splitIntoParts, validateParts } from './apply/changeset-parts';
import { findOlderSecrets, findReusedNames } from './checks/cipher-secrets';
import { applyTitlePrefix, formatCommitNote, formatRangeNote } from './git/commit-notes';
import { findCommitRequest, findRequestOrigin, withdrawEarlierRequest } from './merge-base/commit-requests';
import {
  type Comparison,
  compareDirectory,
  convertUntypedValues,
  warnAboutFiles,
} from './comparison/compare-directory';
import { requireMergedFiles, requireNoConflict } from './comparison/conflicts';
import { warnAboutOverrides } from './checks/deletion-warnings';
import { type Difference, describeDifferences, describeDrift, listDifferences } from './comparison/differences';
import { describeLinkedFiles, findLinkedEdits } from './comparison/linked-files';
import { earlierAppliesIn, reportEarlierApplies } from './apply/earlier-applies';
import { withHaltedCommits } from './checks/halted-commits';
import { parseDirectory, readDirectory } from './directory/local-configs';
import { toOrderedPatch } from './plan/ordered-patch';
import { type Step, deletedKeys } from './plan/plan';
import { createSchemas, deleteUnusedSchemas, findMissingSchemas } from './plan/proposed-schemas';
import { describeLostMapping, findNeededConfigs, requireSafePrune } from './checks/prune-guard';
import { awaitsPublication } from './merge-base/published-requests';
import { recordApplied, recordRequested, recordSent, recordUnchanged } from './apply/record-apply';
import { findLostSchemas } from './checks/renamed-configs';
import { SchemasFile } from './directory/schemas-file';
import {
  type Changeset,
  rethrowWithFileLocations,
  sendChangeset,
  toChangesetItems,
  withFileLocations,
} from './apply/send-changeset';
import { findStaleValues, toStaleRisks } from './checks/stale-values';
import {
  findKeptExpiries,
  findTemporaryDeletionsOrWarn,
  warnAboutTemporaryMatches,
} from './comparison/temporary-changes';
import { findTemporaryCommits } from './checks/temporary-commits';
import { findSchemaEdits, findSkippedKeys } from './checks/unapplied-edits';
import { findUnmappedFiles } from './checks/unmapped-files';
import { previewSteps } from './apply/preview-steps';
import { findTemporaryLists } from './checks/temporary-lists';
import { describeKeptReferences } from '../secrets/kept-references';
import { findNewPasswords, offerSecrets } from '../secrets/offer-secrets';
import {
  canHoldReferences,
  describeManualMove,
  findPasswordFiles,
  reviewKeptSecrets,
  withSecretFiles,
} from '../secrets/secret-files';

interface Options extends ChangeOptions, ExpandOptions {
  readonly base?: string;
  readonly dryRun?: true;
  readonly prune?: true;
  readonly inParts?: true;
  readonly inferSchema?: true;
  readonly secrets?: true;
}

interface ApplyPlan {
  /** The keys from the command line. Empty means all keys. */
  readonly keys: readonly string[];
  readonly comparison: Comparison;
  /** One creation, update or deletion for each config that changes. */
  readonly steps: readonly Step[];
  /** The steps in the format of the API, in the same order. */
  readonly items: readonly ChangesetItem[];
  /** The steps as diffs, for output. A dry run also lists the new configs that it cannot validate. */
  readonly differences: readonly Difference[];
  /** The server's dry run of the steps. */
  readonly previews: readonly ApiSchemas['DryRunItemDto'][];
}

export const applyCommand = (): Command =>
  withChangeOptions(
    defineCommand('apply', 'Apply changes in local files to the server atomically', [
      'cg apply configs --dry-run',
      'cg apply configs --note "Raise the checkout timeout"',
      '# In CI: open a change request for the last commit',
      'cg apply configs --base HEAD~1 --prune --request',
      '# Publish new configs, roll the updates out in stages, and then delete',
      'cg apply configs --prune --stages',
      '# Send an import that is too large for one changeset',
      'cg apply configs --in-parts',
    ]),
  )
    .argument('<dir>', 'Directory with one file per config, as written by cg pull', parseDirectory)
    .argument('[keys...]', 'Config keys to apply; defaults to all')
    .option('--base <commit>', 'Compare against this commit instead of the last pull, for CI pipelines')
    .option('--dry-run', 'Show and validate the changes without applying them')
    .option('--prune', 'Delete configs whose files were removed')
    .option('--infer-schema', 'Create the schema PROJECT.KEY from the content of each new config that has no schema')
    .option('--in-parts', 'If one changeset cannot hold the changes, apply them as several. Each is atomic on its own')
    .addOption(
      new Option('--secrets', 'Move passwords into secrets, and write references to them into the files').conflicts(
        'base',
      ),
    )
    .addOption(yesOption())
    .addOption(expandOption())
    .addOption(noExpandOption())
    .action(withContext(applyDirectory));

async function applyDirectory(
  context: Context,
  directory: string,
  keys: readonly string[],
  options: Options,
): Promise<void> {
  const { out, risks, targetFlags } = context;
  const apply = (movedKeys: readonly string[] = []) => applyFiles(context, directory, { keys, movedKeys }, options);
  const mayOfferSecrets = options.base === undefined && risks.wouldAsk('plain-password');
  if (!options.secrets && !mayOfferSecrets) return apply();
  const passwordFiles = await findPasswordFiles(context, readDirectory(directory, keys, options.expand).values());
  const movable = passwordFiles.filter(({ file }) => canHoldReferences(file));
  if (!options.secrets) {
    const passwords = movable.flatMap(({ file: { key, value }, current }) =>
      findNewPasswords({ key, before: current?.content, after: value }),
    );
    if (!(await offerSecrets(context, passwords))) return apply();
  }
  const unmovable = passwordFiles.filter((each) => !movable.includes(each));
  out.message(unmovable.map((each) => describeManualMove(each, targetFlags)));
  if (!options.dryRun) return withSecretFiles(context, movable, apply);
  await reviewKeptSecrets(context, movable);
  for (const { file } of movable) out.message(`The passwords of ${file.path} would become secrets.`);
  await apply(movable.map(({ file }) => file.key));
}

interface Selection {
  readonly keys: readonly string[];
  /** In a dry run, the configs whose passwords the real run would first move into secrets. */
  readonly movedKeys: readonly string[];
}

async function applyFiles(context: Context, directory: string, selection: Selection, options: Options): Promise<void> {
  // Planning creates the proposed or inferred schemas of new configs. A failed run deletes them again.
  const createdSchemas: CreatedSchema[] = [];
  try {
    const plan = await planApply(context, directory, selection, options, (schema) => createdSchemas.push(schema));
    await applyPlan(context, plan, options);
  } catch (error) {
    await deleteUnusedSchemas(context, createdSchemas);
    throw error;
  }
}

async function applyPlan(context: Context, plan: ApplyPlan, options: Options): Promise<void> {
  if (plan.differences.length === 0) return reportNoChanges(context, plan, options);
  if (options.inParts) {
    const parts = splitIntoParts(plan);
    if (parts.length > 1) return applyInParts(context, plan, parts, options);
  }
  requireOnePart(plan.items);
  // A rerun of a CI job finds the change request that it has already opened.
  const commitRequest = findCommitRequest(plan.comparison.commitRange, options);
  const coversAllPhases = commitRequest && toPhases(commitRequest.items).length >= toPhases(plan.items).length;
  if (coversAllPhases && !options.stages && !options.dryRun) {
    showItems(context.out, commitRequest);
    return context.out.message(`Change request ${shortId(commitRequest)} already contains these changes.`);
  }

  const pendingRequests = await listPendingIfPossible(context, plan.comparison.project.id);
  // Change requests of earlier runs may be replaced by this run, so `reportEarlierApplies` covers them at the end.
  const earlierIds = opensChangeRequest(options) ? earlierAppliesIn(pendingRequests).map(({ id }) => id) : [];
  const replacedIds = earlierIds.filter((id) => mayReplace(plan, id));
  const change = { projectId: plan.comparison.project.id, items: plan.items, commitRequest, replacedIds };
  if (options.dryRun) return previewApply(context, plan, change, options);
  const { previews } = plan;
  warnAboutAffectedRequests(context, previews, earlierIds);

  if (options.stages) await applyInPhases(context, plan, { ...change, previews }, options);
  const changeset = options.stages ? undefined : await submitApply(context, plan, options);
  if (changeset) {
    context.out.differences(changeset, describeDifferences(plan.differences));
    recordApplied(plan.comparison, plan.steps, changeset, context.out);
    await reportApplied(context, plan);
    await reportStoppedSchedules(context, previews);
  }
  await reportEarlierApplies(context, pendingRequests);
}

/** Only a change request from this directory is replaced. With `--base` and keys, its origin is unknown. */
function mayReplace({ keys, comparison }: ApplyPlan, requestId: string): boolean {
  const { pulledVersions, branch, commitRange } = comparison;
  if (pulledVersions) return pulledVersions.requestIdsOf(branch).has(requestId);
  return keys.length > 0 || commitRange?.earlierRun?.request.id === requestId;
}

async function applyInPhases(
  context: Context,
  plan: ApplyPlan,
  change: PlannedChange,
  options: Options,
): Promise<void> {
  if (toPhases(plan.items).length > 1) await validateApply(context, plan, options);
  await publishInPhases(context, change, options, async ({ operation }, phaseOptions) => {
    const steps = plan.steps.filter(({ kind }) => kind === operation);
    const items = plan.items.filter((item) => item.operation === operation);
    const draft = await draftChangeRequest(context.out, { ...plan, steps, items }, options);
    return createChangeRequest(context, draft, phaseOptions).catch((error: unknown) =>
      rethrowWithFileLocations(error, steps, context.targetFlags),
    );
  });
}

/** Validates all parts, and then applies one after another. Applied configs match their files, so a rerun omits them. */
async function applyInParts(
  context: Context,
  plan: ApplyPlan,
  parts: readonly Part[],
  options: Options,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const { comparison, differences } = plan;
  const send = (
    { steps, items }: Part,
    overrides: Partial<ApiSchemas['CreateChangesetDto']>,
    query?: Query,
  ): Promise<Changeset> =>
    withFileLocations(steps, targetFlags, () =>
      sendChangeset(api, { ...toChangesetBody({ ...plan, items }, options), ...overrides }, query),
    );
  const previews = await validateParts(comparison.project, parts, options, (part, earlierGrowthBytes) =>
    send(part, { dryRun: true, earlierGrowthBytes }),
  );
  warnAboutAffectedRequests(context, previews);
  if (options.dryRun) {
    out.differences(differences, describeDifferences(differences));
    return out.message(`${describeDryRun(plan)}, in ${parts.length} parts.`);
  }
  const pendingRequests = await listPendingIfPossible(context, comparison.project.id);
  context.risks.settleDeletions();
  const changesets = await sendParts(out, parts, async (part) => {
    recordSent(comparison, part.steps);
    const changeset = await context.risks.send((query) => send(part, { emergency: options.emergency }, query));
    recordApplied(comparison, part.steps, changeset, out);
    return changeset;
  });
  out.differences({ items: changesets.flatMap(({ items }) => items), changesets }, describeDifferences(differences));
  await reportApplied(context, plan);
  await reportStoppedSchedules(context, previews);
  await reportEarlierApplies(context, pendingRequests);
}

/** Compares the files with the server and decides what to send. Fails on a conflict, an unsafe `--prune` or a risk. */
async function planApply(
  context: Context,
  directory: string,
  selection: Selection,
  options: Options,
  onSchemaCreated: (schema: CreatedSchema) => void,
): Promise<ApplyPlan> {
  const { keys } = selection;
  const { dryRun: isDryRun = false, inferSchema: infersSchemas = false } = options;
  const changes = await findLocalChanges(context, directory, keys, options);
  const { comparison, schemas } = changes;
  const target = { project: comparison.project, directory, schemas, isDryRun, infersSchemas };
  const missingSchemas = await findMissingSchemas(context, target, changes.steps);

  // A new config can be prepared only once its schema exists, and schemas are created only after the review.
  const stepsWithoutSchema: readonly Step[] = missingSchemas.map(({ step }) => step);
  const stepsWithSchema = changes.steps.filter((step) => !stepsWithoutSchema.includes(step));
  const prepared = await prepareSteps(context, changes, stepsWithSchema);
  const preview = await previewSteps(context, comparison, { ...prepared, missingSchemas }, options);
  const allSteps = [...prepared.steps, ...stepsWithoutSchema];
  const warnings = withoutMovedPasswords(preview.warnings, selection);
  const findings = await findRisks(context, changes, { keys, allSteps, warnings }, options);
  // Authors must not approve their own commits, so a failure to list them has to be known before the review.
  if (opensChangeRequest(options)) await findRequestOrigin(comparison, directory, keys);
  await context.risks.review([...findings, ...comparison.gitFailures]);

  const createsSchemas = !isDryRun && missingSchemas.length > 0;
  if (createsSchemas) await createSchemas(context, target, missingSchemas, onSchemaCreated);
  const { steps, items } = createsSchemas ? await prepareSteps(context, changes, changes.steps) : prepared;
  const differences = diffSteps(comparison, steps, isDryRun ? stepsWithoutSchema : []);
  return { keys, comparison, steps, items, differences, previews: preview.items };
}

/** The changes in the files, before the server has validated them. */
interface LocalChanges {
  readonly comparison: Comparison;
  readonly schemas: SchemasFile;
  /** Without `--prune`, it omits the deletions. */
  readonly steps: readonly Step[];
  // The risks that were found along the way.
  readonly unmappedFiles: readonly Finding[];
  readonly temporaryCommits: readonly Finding[];
  readonly lostSchemas: readonly Finding[];
}

/** Compares the files with the server, and prints the warnings about them. Fails on a conflict or an unsafe `--prune`. */
async function findLocalChanges(
  context: Context,
  directory: string,
  keys: readonly string[],
  options: Options,
): Promise<LocalChanges> {
  const { out } = context;
  const { base, expand, dryRun: isDryRun = false, prune = false } = options;
  const isRequest = opensChangeRequest(options);
  const hasExplicitKeys = keys.length > 0;
  const mayPrompt = base === undefined && !isDryRun;
  const unmappedFiles = hasExplicitKeys ? [] : await findUnmappedFiles(out, directory, { mayPrompt });
  // A skipped file can explain a later error, such as an unsafe --prune.
  await context.risks.report(unmappedFiles);
  const files = readDirectory(directory, keys, expand);
  const comparison = await compareDirectory(context, directory, files, { keys, base, isDryRun, isRequest, expand });
  const schemas = new SchemasFile(directory);

  await requireMergedFiles(comparison);
  if (prune) await requireSafePrune(comparison, hasExplicitKeys);
  const temporaryCommits = await checkConflicts(context, comparison, prune);

  const steps = selectSteps(comparison, prune, out);
  warnAboutFiles(out, steps);
  reportKeptReferences(context, steps);
  await warnAboutOverrides(context, comparison);
  const lostSchemas = options.inferSchema ? findLostSchemas(comparison, schemas) : [];
  return { comparison, schemas, steps, unmappedFiles, temporaryCommits, lostSchemas };
}

/** Fails on a conflict. Returns the risks of commits that overlap with temporary changes. */
async function checkConflicts(context: Context, comparison: Comparison, prune: boolean): Promise<readonly Finding[]> {
  const temporaryDeletions = await findTemporaryDeletionsOrWarn(context, comparison);
  requireNoConflict(comparison, prune, temporaryDeletions);
  const temporaryCommits = await findTemporaryCommits(comparison, prune ? temporaryDeletions : new Set());
  if (temporaryCommits.length === 0) warnAboutTemporaryMatches(context.out, comparison, temporaryDeletions);
  return temporaryCommits;
}

/** Gives untyped values their types, and converts the steps to the format of the API. */
async function prepareSteps(
  { api }: Context,
  { comparison, schemas }: LocalChanges,
  selected: readonly Step[],
): Promise<Part> {
  const steps = await convertUntypedValues(api, selected, schemas);
  return { steps, items: await toChangesetItems(api, comparison.project.id, steps, schemas) };
}

function withoutMovedPasswords(warnings: readonly Finding[], { movedKeys }: Selection): readonly Finding[] {
  const isMoved = ({ code, key = '' }: Finding): boolean =>
    movedKeys.includes(key) && (code === 'plain-password' || code === 'secret-replaced');
  return warnings.filter((warning) => !isMoved(warning));
}

interface PreviewedSteps extends Pick<Selection, 'keys'> {
  /** The prepared steps, followed by those whose schemas are missing. */
  readonly allSteps: readonly Step[];
  /** The warnings of the server's dry run. */
  readonly warnings: readonly Finding[];
}

/** Returns all risks, in the order in which they are shown. */
async function findRisks(
  context: Context,
  changes: LocalChanges,
  { keys, allSteps, warnings }: PreviewedSteps,
  options: Options,
): Promise<readonly Finding[]> {
  const { api } = context;
  const { comparison, schemas } = changes;
  const keepsExpiries = options.until !== undefined && options.base === undefined && allSteps.length === 0;
  return [
    ...changes.unmappedFiles,
    ...findLinkedEdits(comparison.linkedFiles),
    ...changes.temporaryCommits,
    ...(keepsExpiries ? findKeptExpiries(comparison) : []),
    ...(options.prune && options.stages ? findNeededConfigs(comparison) : []),
    ...changes.lostSchemas,
    ...findSkippedKeys(comparison, keys, allSteps),
    ...(await findSchemaEdits(comparison, schemas)),
    ...toStaleRisks(comparison, await findStaleValues(api, comparison, changes.steps)),
    ...findTemporaryLists(allSteps),
    ...(await findOlderSecrets(api, comparison)),
    ...(await findReusedNames(comparison)),
    ...(await withHaltedCommits(context, { keys, comparison, steps: allSteps }, warnings, options)),
  ];
}

/** Shows only what is sent, without the skipped keys. `unvalidatedSteps` are those that a dry run cannot send. */
function diffSteps(
  comparison: Comparison,
  steps: readonly Step[],
  unvalidatedSteps: readonly Step[],
): readonly Difference[] {
  const diff = (shown: readonly Step[]) =>
    listDifferences(comparison, { steps: shown, outdatedKeys: [], conflicts: [] });
  const unvalidated = diff(unvalidatedSteps).map((each) => ({ ...each, isUnvalidated: true as const }));
  return [...diff(steps), ...unvalidated];
}

function reportKeptReferences({ out, targetFlags }: Context, steps: readonly Step[]): void {
  for (const step of steps)
    if (step.kind === 'update' && step.local.isUntyped)
      out.message(describeKeptReferences({ key: step.local.key, tokens: [] }, step.local.value, targetFlags));
}

async function reportNoChanges(context: Context, { comparison }: ApplyPlan, { dryRun }: Options): Promise<void> {
  const { out } = context;
  if (!dryRun) recordUnchanged(comparison, out);
  // Scripts get an empty changeset as JSON. There is no text output.
  out.object({ items: [] }, '');
  out.message(`Nothing to change in ${comparison.project.name}.`);
  if (!dryRun) await withdrawEarlierRequest(context, comparison.commitRange);
  const pendingRequests = await listPendingIfPossible(context, comparison.project.id);
  await reportEarlierApplies(context, pendingRequests);
  reportRunningChanges(context, pendingRequests);
}

function validateApply({ api, targetFlags }: Context, plan: ApplyPlan, options: Options): Promise<Changeset> {
  const body = { ...toChangesetBody(plan, options), emergency: options.emergency, dryRun: true };
  return withFileLocations(plan.steps, targetFlags, () => sendChangeset(api, body));
}

/** Implements `--dry-run`: the server validates the changes, and nothing is written. */
async function previewApply(
  context: Context,
  plan: ApplyPlan,
  change: Omit<PlannedChange, 'previews'>,
  options: Options,
): Promise<void> {
  const { out } = context;
  const result = plan.items.length === 0 ? { items: [] } : await validateApply(context, plan, options);
  out.differences(plan.differences, describeDifferences(plan.differences));
  warnAboutAffectedRequests({ out }, result.items);
  await requirePossible(context, { ...change, previews: result.items }, options);
  out.message(`${describeDryRun(plan)}.${approvalHint(result.items, options)}`);
}

function describeDryRun({ comparison, differences }: ApplyPlan): string {
  const count = differences.filter(({ isUnvalidated }) => isUnvalidated).length;
  const subject = count === 0 ? 'the' : `${formatCount(count, 'new config')} not validated. Any other`;
  return `Dry run: ${subject} changes are valid for ${comparison.project.name}`;
}

/** Sends the changes. Returns the applied changeset, or undefined if the changes are in a change request instead. */
async function submitApply(context: Context, plan: ApplyPlan, options: Options): Promise<Changeset | undefined> {
  const buildDraft = (): Promise<RequestDraft> => draftChangeRequest(context.out, plan, options);
  const applyDirectly = (query: Query): Promise<Changeset> => {
    recordSent(plan.comparison, plan.steps);
    return sendChangeset(context.api, { ...toChangesetBody(plan, options), emergency: options.emergency }, query);
  };
  const send = (): Promise<Changeset | undefined> => applyOrOpenRequest(context, options, buildDraft, applyDirectly);
  return withFileLocations(plan.steps, context.targetFlags, send);
}

async function draftChangeRequest(out: Output, plan: ApplyPlan, { note, until }: Options): Promise<RequestDraft> {
  const { keys, comparison, steps, items } = plan;
  const { directory, commitRange, git } = comparison;
  const patches = steps.map((step) => toOrderedPatch(comparison.project.id, step));
  // With --base, which sets `commitRange`, the files are already committed.
  const mayBeCommittedLater = git !== undefined && !commitRange;
  return {
    title: titleOf(items),
    items,
    patches: patches.map((patch) => (patch.sendAs === 'patch' ? patch.item : undefined)),
    note: commitRange ? formatRangeNote(commitRange.base, commitRange.git.head, note) : note,
    onOpened: (request) => {
      recordRequested(comparison, steps, request.id, out);
      if (until !== undefined && mayBeCommittedLater)
        out.message(
          'Warning: Do not commit this temporary change. A cg apply in another checkout or branch can make it permanent.',
        );
      if (!awaitsPublication(request)) return;
      for (const path of patches.flatMap(({ replacedPaths }) => replacedPaths))
        out.message(
          `To keep the position of a new field, the change request replaces ${path} as a whole. ` +
            'Any other change there, including an expiry, outdates it.',
        );
    },
    ...(await findRequestOrigin(comparison, directory, keys)),
  };
}

async function reportApplied(context: Context, { comparison, steps, items, differences }: ApplyPlan): Promise<void> {
  const { out, targetFlags } = context;
  const { project } = comparison;
  for (const { key, changes } of differences) warnAboutExposedValues(context, key, changes);
  out.message(`Changed ${formatCount(items.length, 'config')} in ${project.name}.`);
  for (const key of deletedKeys(steps))
    out.message(`Deleted ${key} from ${project.name}. To restore it, run: cg restore ${key}${targetFlags}`);
  const changedKeys = items.map(({ key }) => key);
  await remindToPromote(context, project, changedKeys);
}

const maxTitleLength = 200;
const titleOf = (items: readonly ChangesetItem[]): string =>
  `${applyTitlePrefix}${items.map(({ key }) => key).join(', ')}`.slice(0, maxTitleLength);

function toChangesetBody({ comparison, items }: ApplyPlan, options: Options): ApiSchemas['CreateChangesetDto'] {
  const { commitRange } = comparison;
  const note = commitRange ? formatCommitNote(commitRange.git.head, options.note) : options.note;
  return { title: titleOf(items), note, dryRun: options.dryRun, confirm: options.confirm, items };
}

/** Returns the steps to send, and reports those that are skipped. */
function selectSteps(comparison: Comparison, prune: boolean, out: Output): readonly Step[] {
  const { steps } = comparison.plan;
  out.message(describeDrift(comparison));
  out.message(describeLinkedFiles(comparison.linkedFiles, comparison.targetFlags));
  if (prune) return steps;
  for (const key of deletedKeys(steps))
    out.message(
      describeLostMapping(comparison, key) ?? `The file for ${key} was removed. Use --prune to delete the config.`,
    );
  return steps.filter(({ kind }) => kind !== 'delete');
}
