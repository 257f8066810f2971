// `cg promote` copies values from a source, which is the base project or the --from environment, to an environment.
// Whole configs go through the server's promotion API. For paths (`fields`), `cg` builds the patches itself and sends
// them as an ordinary changeset. A dry run always comes first, and supplies the warnings and the diffs.
import { countInstances, pointerOf, shorten, textOf } from '@config-guardian/values';
import type { Command } from 'commander';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas, WithOptional } from '../../api/api-schemas';
import { errorMessage, isDirectWriteError } from '../../api/policy-errors';
import { reportStoppedSchedules, warnAboutAffectedRequests } from '../change-requests/affected-requests';
import { type ChangeOptions, withChangeOptions } from '../change-requests/change-options';
import type { ChangeRequest } from '../change-requests/change-request';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import {
  type RequestDraft,
  approvalHint,
  applyOrOpenRequest,
  createChangeRequest,
} from '../change-requests/open-request';
import { publishInPhases, requirePossible, toPhases } from '../rollouts/phases';
import { requireOneRollout } from '../rollouts/start-rollout';
import { listPendingIfPossible, reportRunningChanges } from '../change-requests/remaining-requests';
import { type Context, defineCommand, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { hangingIndent } from '../../terminal/terminal-text';
import { parseConfigPath } from '../../api/config-path';
import { describeChanges, describeSchemas } from '../shared/describe-changes';
import { describeInstances } from '../deletions/deletion-preview';
import { findEnvironment, type Project } from '../../api/find-project';
import { missingSecretHints } from '../shared/missing-secrets';
import { yesOption } from '../shared/risky-changes';
import { type FieldPlan, type Sides, planFields } from './promoted-fields';
import { type Promotion, findingsOf, reportTargetOverrides, reportUnpromoted } from './promotion-report';
import { findBaseProject } from './environments.command';
import { inPromotionOrder, listEnvironments } from '../shared/sibling-environments';
import type { Query } from '../../api/api';
import { toDryRunFields } from '../change-requests/write-preview';

interface Options extends ChangeOptions {
  readonly from?: string;
  readonly include?: readonly string[];
  readonly mergeText?: boolean;
  readonly keepConflicts?: true;
  readonly dryRun?: true;
}

/** Only the items of a dry run have `changes`, `errors` and schemas. */
type PromotedItem = WithOptional<ApiSchemas['DryRunItemDto'], 'changes' | 'errors' | 'schema' | 'previousSchema'>;

interface PromotionPlan {
  /** The target environment and the keys or paths, as on the command line. */
  readonly name: string;
  readonly keys: readonly string[];
  readonly baseProject: Project;
  /** The --from environment. */
  readonly source: Project | undefined;
  readonly environment: Project;
  readonly sides: Sides;
  /** The instances that use the target environment. */
  readonly instances: ApiSchemas['InstancesDto']['items'];
  /** Set if the arguments are paths. Otherwise `selection` tells the server which configs to promote. */
  readonly fields: FieldPlan | undefined;
  readonly selection: Omit<ApiSchemas['RequestedPromotionDto'], 'projectId'>;
  readonly title: string;
  /** The value of -p for the target environment, for hints. */
  readonly projectArgument: string;
}

const noChanges: Promotion = { changesets: [], kept: [], ended: [] };

export const promoteCommand = (): Command =>
  withChangeOptions(
    defineCommand('promote', 'Promote configs or single fields to an environment', [
      '# Copy one tested value from staging',
      "cg promote production --from staging 'flags#/newCheckout'",
      '# Promote all configs from the base project',
      'cg promote staging',
      '# Promote only one config',
      'cg promote staging checkout',
      '# Preview promoting the versions in staging to production',
      'cg promote production --from staging --dry-run',
      "# Roll out in the environment's default stages",
      'cg promote production --from staging --stages',
      '# Make an override of staging the default',
      "cg promote production --from staging --include 'flags#/newCheckout'",
      '# Promote a config that was created in staging',
      'cg promote production --from staging banner --include banner',
    ]),
  )
    .argument('<environment>', 'Target environment')
    .argument('[keys...]', "Config keys to promote, or paths such as 'flags#/newCheckout'; defaults to all configs")
    .option('--from <environment>', 'Promote the versions that this environment has, instead of the latest')
    .option(
      '--include <key#/path>',
      'Move this override of the --from environment into the base project, and promote it too. Repeatable',
      (path: string, earlier: readonly string[] = []) => [...earlier, path],
    )
    .option('--merge-text', "Merge the base's changed lines into texts that the environment has edited (default)")
    .option('--no-merge-text', 'Leave those texts as they are')
    .option('--keep-conflicts', "In a merged text, keep the environment's lines where both changed them")
    .option('--dry-run', 'Show the changes without applying them')
    .addOption(yesOption())
    .action(withContext(promote));

async function promote(context: Context, name: string, keys: readonly string[], options: Options): Promise<void> {
  const { out, risks } = context;
  const plan = await planPromotion(context, name, keys, options);
  if (plan.fields?.items.length === 0) {
    await risks.review(plan.fields.risks);
    return out.object(noChanges, []);
  }
  const pending = await listPendingIfPossible(context, plan.environment.id);

  // The dry run comes first, because warnings must precede the write, and a change request does not report what it
  // leaves out. Its promise is awaited again below: as the result of --dry-run, and to report its failure.
  const dryRunResponse = sendPromotion(context, plan, { note: options.note, ...toDryRunFields(options) });
  const preview = await dryRunResponse.catch(ignoreApiError);
  await reviewPreview(context, plan, preview, options);

  const response = options.dryRun ? dryRunResponse : submitPromotion(context, plan, preview, options);
  const promotion = await response.catch((error: unknown) => rethrowUnlessEmptyRequest(error, plan, preview));
  // A rejected preview is reported only now, because the promotion usually fails with the same error.
  await dryRunResponse.catch(warnAboutFailedCheck(context, 'affected change requests'));

  // The changes went into a change request, or there were none.
  if (!promotion) return preview && reportOmissions(context, plan, preview, pending);
  printPromotion(context, plan, promotion, preview);
  await reportOmissions(context, plan, promotion, pending);
  if (options.dryRun) return concludeDryRun(context, plan, itemsOf(promotion), options);
  if (preview) await reportStoppedSchedules(context, itemsOf(preview));
  await concludePromotion(context, plan, itemsOf(promotion));
}

/** Checks the arguments, and looks up the projects and the fields that they name. */
async function planPromotion(
  context: Context,
  name: string,
  keys: readonly string[],
  options: Options,
): Promise<PromotionPlan> {
  const { api, risks } = context;
  const { from, mergeText, keepConflicts } = options;
  const paths = keys.map(parseConfigPath);
  const isByField = keys.some((key) => key.includes('#'));
  requireCompatibleSelection(keys, isByField, options);
  const include = parseIncludes(options);

  const baseProject = await findBaseProject(context);
  const environment = await findEnvironment(api, baseProject, name);
  const source = from === undefined ? undefined : await findEnvironment(api, baseProject, from);
  // Fetch the instances before promoting, so that a failed lookup cannot hide how many of them are affected.
  const instances = await api.get<ApiSchemas['InstancesDto']>(`/v1/projects/${environment.id}/instances`);
  const sides = { source: source ?? baseProject, target: environment };
  if (isByField && source?.id === environment.id) abortCommand('failed', '--from must name another environment.');
  const fields = isByField ? await planFields(context, sides, paths, options) : undefined;
  // The server gets fields as an ordinary patch, so it cannot know that the source already stores their values.
  if (fields) risks.dismiss('plain-password');

  return {
    name,
    keys,
    baseProject,
    source,
    environment,
    sides,
    instances: instances.items,
    fields,
    selection: { from: source?.id, ...(keys.length > 0 && { keys }), include, mergeText, keepConflicts },
    title: `Promote ${keys.length > 0 ? keys.join(', ') : (from ?? baseProject.name)} to ${name}`,
    projectArgument: quoteForShell(`${baseProject.name}/${name}`),
  };
}

function parseIncludes({ include, from, stages }: Options): PromotionPlan['selection']['include'] {
  if (!include) return undefined;
  const paths = include.map(parseConfigPath).map(({ key, tokens }) => ({ key, pointer: pointerOf(tokens) }));
  if (from === undefined) abortCommand('failed', '--include needs --from, the environment that has the override.');
  if (stages)
    abortCommand(
      'failed',
      '--include changes three projects, but a rollout is for one. Name the path without --include, or omit --stages for a new config.',
    );
  return paths;
}

/** `intent` has the fields of the body that differ between a dry run and a write. */
async function sendPromotion(
  { api }: Context,
  { environment, fields, selection, title }: PromotionPlan,
  intent: object,
  query: Query = {},
): Promise<Promotion> {
  if (!fields)
    return api.change('POST', `/v1/projects/${environment.id}/promotions`, { ...selection, ...intent }, query);
  const body = { title: shorten(title, 200), items: fields.items, ...intent };
  const changeset = await api.change<ApiSchemas['ChangesetDto']>('POST', '/v1/changesets', body, query);
  return { ...noChanges, changesets: [changeset], ...(changeset.warnings && { warnings: changeset.warnings }) };
}

/** A preview does more work than the promotion, so it can fail where the promotion, with its own checks, succeeds. */
function ignoreApiError(error: unknown): undefined {
  if (!(error instanceof ApiError)) throw error;
  return undefined;
}

/** Shows the warnings, and fails if a risk is refused. `preview` is undefined if the server has rejected the dry run. */
async function reviewPreview(
  context: Context,
  { fields }: PromotionPlan,
  preview: Promotion | undefined,
  options: Options,
): Promise<void> {
  if (preview) warnAboutAffectedRequests(context, itemsOf(preview));
  await context.risks.review([...(fields?.risks ?? []), ...(preview ? findingsOf(preview) : [])]);
  requireOneRollout(options, preview !== undefined && preview.changesets.length > 1);
}

/** Resolves with undefined if the changes went into a change request. */
async function submitPromotion(
  context: Context,
  plan: PromotionPlan,
  preview: Promotion | undefined,
  options: Options,
): Promise<Promotion | undefined> {
  const { environment, fields, selection, title } = plan;
  const { note, emergency, confirm } = options;
  const changes = fields ? { items: fields.items } : { promotion: { projectId: environment.id, ...selection } };
  const buildDraft = (): RequestDraft => ({ title, note, ...changes });
  if (options.stages && preview && preview.changesets.length > 0) {
    const items = itemsOf(preview);
    if (toPhases(items).length > 1) requireValid(items, plan.projectArgument);
    await promoteInPhases(context, environment, items, buildDraft(), options);
    return undefined;
  }
  const apply = (query: Query): Promise<Promotion> => sendPromotion(context, plan, { note, emergency, confirm }, query);
  return applyOrOpenRequest(context, options, buildDraft, apply);
}

/** The server rejects a change request without changes. That is no failure: the preview explains why there are none. */
function rethrowUnlessEmptyRequest(error: unknown, plan: PromotionPlan, preview: Promotion | undefined): undefined {
  if (!(error instanceof ApiError)) throw error;
  error.advice = missingSecretHints(error.errors, ` -p ${plan.projectArgument}`);
  const isEmptyRequest = error.code === 'request-not-ready' && preview?.changesets.length === 0;
  if (!isEmptyRequest) throw error;
  return undefined;
}

function printPromotion(
  { out }: Context,
  { baseProject, source, fields }: PromotionPlan,
  promotion: Promotion,
  preview: Promotion | undefined,
): void {
  const labels = new Map([baseProject, source].map((other) => [other?.id, `  (${other?.name})`]));
  const items = withPreviewedChanges(itemsOf(promotion), preview ?? noChanges, fields !== undefined);
  const lines = items.flatMap((item) => describeItem(item, labels.get(item.projectId)));
  out.object(promotion, lines);
}

/** Explains what the promotion leaves as it is. `pending` has the open change requests of the target. */
async function reportOmissions(
  context: Context,
  { name, keys, baseProject, source, sides, fields }: PromotionPlan,
  result: Promotion,
  pending: readonly ChangeRequest[],
): Promise<void> {
  if (!fields) await reportTargetOverrides(context, sides, keys, result, itemsOf(result));
  reportUnpromoted(context, result, { target: name, base: baseProject.name, source: source?.name });
  if (result.changesets.length === 0) reportRunningChanges(context, pending);
}

/** With --include, the items may all be for the base project and the source. */
const changesTarget = ({ environment }: PromotionPlan, items: readonly PromotedItem[]): boolean =>
  items.some(({ projectId }) => projectId === environment.id);

async function concludeDryRun(
  context: Context,
  plan: PromotionPlan,
  items: readonly PromotedItem[],
  options: Options,
): Promise<void> {
  const { out } = context;
  const { name, baseProject, source, environment, instances } = plan;
  requireValid(items, plan.projectArgument);
  await requirePossible(context, { projectId: environment.id, items, previews: items }, options);
  if (items.length === 0) return;
  if (!changesTarget(plan, items)) return out.message(`Dry run: nothing would be promoted to ${name}.`);
  if (!source) await suggestPromotingFrom(context, baseProject, environment);
  const effect = instances.length > 0 ? ` and would affect ${describeInstances(countInstances(instances))}` : '';
  out.message(`Dry run: the promotion to ${name} is valid${effect}.${approvalHint(items, options)}`);
}

async function concludePromotion(context: Context, plan: PromotionPlan, items: readonly PromotedItem[]): Promise<void> {
  const { out } = context;
  const { name, baseProject, source, environment, instances, projectArgument } = plan;
  requireValid(items, projectArgument);
  for (const { key, operation } of items)
    if (operation === 'delete')
      out.message(`Deleted ${key} from ${name}. To restore it, run: cg restore ${key} -p ${projectArgument}`);
  if (items.length === 0) return;
  if (!changesTarget(plan, items)) return out.message(`Nothing was promoted to ${name}.`);
  if (!source) await suggestPromotingFrom(context, baseProject, environment);
  if (instances.length > 0)
    out.message(
      `${name} is in use by ${describeInstances(countInstances(instances))}. To undo the promotion, run cg undo with its number from: cg activity -p ${projectArgument}`,
    );
}

function requireCompatibleSelection(keys: readonly string[], isByField: boolean, options: Options): void {
  const { include, mergeText, keepConflicts } = options;
  const mergesText = mergeText !== false;
  if (keepConflicts && !mergesText) abortCommand('failed', '--keep-conflicts merges texts, so omit --no-merge-text.');
  if (isByField && (include || mergeText || keepConflicts || !keys.every((key) => key.includes('#'))))
    abortCommand('failed', 'Paths cannot be mixed with keys, --include or merging of texts. Run two commands.');
}

const itemsOf = ({ changesets }: Promotion): readonly PromotedItem[] =>
  changesets.flatMap((changeset): readonly PromotedItem[] => changeset.items);

/**
 * Adds the diffs of single fields and of texts, which may have been merged. Only a dry run returns diffs, so a config
 * that has changed since then gets none.
 */
function withPreviewedChanges(
  items: readonly PromotedItem[],
  preview: Promotion,
  isByField: boolean,
): readonly PromotedItem[] {
  const idOf = ({ projectId, key, version }: PromotedItem): string => `${projectId} ${key} ${version}`;
  const changesText = ({ changes: [change] = [] }: PromotedItem): boolean =>
    change?.pointer === '' && textOf(change.before)?.includes('\n') === true;
  const shownItems = itemsOf(preview).filter((item) => isByField || changesText(item));
  const previewed = new Map(shownItems.map((item) => [idOf(item), item]));
  return items.map((item) => ({ ...previewed.get(idOf(item)), ...item }));
}

function requireValid(items: readonly PromotedItem[], projectArgument: string): void {
  const errors = items.flatMap((item) =>
    (item.errors ?? []).flatMap((error) =>
      isDirectWriteError(error)
        ? []
        : `${error.pointer?.replace(/^\/items\/\d+/, `/configs/${item.key}`) ?? item.key} ${errorMessage(error)}`,
    ),
  );
  const hints = missingSecretHints(
    items.flatMap((item) => item.errors ?? []),
    ` -p ${projectArgument}`,
  );
  if (errors.length > 0) abortCommand('differs', [...errors, ...hints]);
}

/** Pins each phase to the preview, because the source can change while an earlier phase runs. */
function promoteInPhases(
  context: Context,
  environment: Project,
  items: readonly PromotedItem[],
  { promotion, ...draft }: RequestDraft,
  options: Options,
): Promise<void> {
  const change = { projectId: environment.id, items, previews: items };
  return publishInPhases(context, change, options, ({ operation, keys }, phaseOptions) => {
    if (!promotion) return createChangeRequest(context, draft, phaseOptions);
    const expected = items
      .filter((item) => item.operation === operation)
      .map(({ key, baseVersion, previousVersion }) => ({ key, baseVersion: baseVersion as number, previousVersion }));
    const title = keys.length < items.length ? `${draft.title}: ${operation} ${keys.join(', ')}` : draft.title;
    return createChangeRequest(context, { ...draft, title, promotion: { ...promotion, expected } }, phaseOptions);
  });
}

/** Points out --from, because versions from the base project may not have been tested in any environment. */
async function suggestPromotingFrom(context: Context, baseProject: Project, environment: Project): Promise<void> {
  const environments = inPromotionOrder(await listEnvironments(context, baseProject));
  const position = environments.findIndex(({ id }) => id === environment.id);
  for (const { id, name } of environments.slice(0, position).toReversed()) {
    const { items } = await context.api.get<{ readonly items: readonly object[] }>(`/v1/projects/${id}/configs`, {
      limit: 1,
    });
    if (items.length > 0)
      return context.out.message(
        `These versions come directly from ${baseProject.name}. To promote only the versions in ${name}, use --from ${quoteForShell(name)}`,
      );
  }
}

/** `label` names the project of an item that is not in the target environment. */
const describeItem = (item: PromotedItem, label = ''): readonly string[] =>
  hangingIndent(
    [
      `${item.operation} ${item.key}${item.version === null ? '' : ` ${item.version}`}${label}`,
      ...describeSchemas(item),
      ...describeChanges(item.changes ?? [], { key: item.key, isPlainData: item.isPlainData }),
    ],
    4,
  );
