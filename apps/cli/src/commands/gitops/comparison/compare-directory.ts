// The first step of `cg pull`, `diff` and `apply`: finds the common ancestor of the files and the server, loads the
// configs, and builds the `plan`, which lists the conflicts and the local changes to send (`steps`).
import type { Api } from '../../../api/api';
import type { Context } from '../../shared/command';
import { abortCommand } from '../../../terminal/command-error';
import type { ExpandOptions } from '../../shared/expand-options';
import type { Output } from '../../shared/output';
import { createSchemaLookup } from '../../configs/find-schema';
import type { StoredConfig } from '../../shared/stored-config';
import { inferTypes, wholeContent } from '../../configs/infer-types';
import type { Project } from '../../../api/find-project';
import { AppliedCommits } from '../git/applied-commits';
import { CommitMergeBase, resolveBaseCommit } from '../merge-base/commit-merge-base';
import { type CommitRange, findUnpublishedRequest } from '../merge-base/commit-requests';
import { GitFolder } from '../git/git-folder';
import { requireExactLineEndings } from '../git/line-endings';
import { type LocalConfig, normalizeLike } from '../directory/local-configs';
import { type MergeBase, type Plan, type Step, createPlan } from '../plan/plan';
import { readPulledVersions } from '../merge-base/published-requests';
import { PulledMergeBase } from '../merge-base/pulled-merge-base';
import type { PulledVersions } from '../merge-base/pulled-versions';
import type { SchemasFile } from '../directory/schemas-file';
import { type LinkedFile, findLinkedFiles } from './linked-files';
import { type Finding, createRisk } from '../../shared/risky-changes';

/** The common ancestor of the files and the server: the last pull, or the commit that --base names. */
interface Baseline {
  readonly mergeBase: MergeBase;
  /** The local record of the last pull. Set only without --base. */
  readonly pulledVersions?: PulledVersions;
  /**
   * The same record as `pulledVersions`, but also set with --base HEAD. Such a run sends uncommitted edits, so only this
   * record shows which edits were sent.
   */
  readonly workingCopy?: PulledVersions;
  /** The commits that are being applied. Set only with --base. */
  readonly commitRange?: CommitRange;
}

/** The result of comparing a directory of config files with a project on the server. */
export interface Comparison extends Baseline {
  /** Identifies the checked-out git branch. Empty outside a git checkout. */
  readonly branch: string;
  readonly directory: string;
  readonly project: Project;
  /** The flags to append to suggested commands. */
  readonly targetFlags: string;
  readonly plan: Plan;
  readonly files: ReadonlyMap<string, LocalConfig>;
  readonly serverConfigs: ReadonlyMap<string, StoredConfig>;
  /** The linked configs. They and their files are in neither `plan`, `files` nor `serverConfigs`. */
  readonly linkedFiles: readonly LinkedFile[];
  /** The git checkout that contains the files, if any. */
  readonly git: GitFolder | undefined;
  /** The failures of git, which are already printed. The list grows if a later query of `git` fails. */
  readonly gitFailures: readonly Finding[];
}

interface ComparisonOptions extends ExpandOptions {
  /** Empty means all keys. */
  readonly keys: readonly string[];
  /** The commit that the files are based on. */
  readonly base?: string | undefined;
  /** In a dry run, a stale checkout (one that is older than a commit already applied) is only a warning. */
  readonly isDryRun?: boolean;
  /** Set if the changes go into a change request. */
  readonly isRequest?: boolean;
  /** Compare with the server at this point in time. */
  readonly asOf?: string | undefined;
}

export async function compareDirectory(
  context: Context,
  directory: string,
  allFiles: ReadonlyMap<string, LocalConfig>,
  options: ComparisonOptions,
): Promise<Comparison> {
  const { api, currentProject, risks, targetFlags } = context;
  const { keys, base, asOf, expand } = options;
  const project = await currentProject();
  const gitFailures: Finding[] = [];
  const onGitFailure = (reason: string): void => {
    gitFailures.push(createRisk('not-checked', `Could not check the files against their history. ${reason}`));
    void risks.report(gitFailures);
  };
  const gitOrError = await GitFolder.open(directory, onGitFailure, expand);
  const git = gitOrError instanceof GitFolder ? gitOrError : undefined;
  const branch = (await git?.sourceId()) ?? '';

  const checkout = { directory, project, git, branch };
  let baseline: Baseline;
  if (base === undefined) baseline = await readPulledBaseline(context, checkout, options);
  else if (git) baseline = await readCommitBaseline(context, { ...checkout, git }, base, options);
  else abortCommand('failed', `--base requires a git checkout, but ${gitOrError as string}`);

  const query = { include: 'content', at: asOf };
  const allConfigs = await api.list<StoredConfig>(`/v1/projects/${project.id}/configs`, query);
  const requestedKeys = new Set(keys);
  const isRequested = (key: string): boolean => keys.length === 0 || requestedKeys.has(key);
  const linkedFiles = await findLinkedFiles(
    allConfigs.filter(({ key }) => isRequested(key)),
    { files: allFiles, mergeBase: baseline.mergeBase, hasExplicitKeys: keys.length > 0 },
  );
  // Otherwise --prune would delete an ordinary config that gets this key after the link has ended.
  for (const { key, state } of linkedFiles) if (state === 'removed') baseline.pulledVersions?.forget(key);
  const linkedKeys = new Set(linkedFiles.map(({ key }) => key));
  const isSelected = (key: string): boolean => isRequested(key) && !linkedKeys.has(key);
  const serverConfigs = new Map(allConfigs.filter(({ key }) => isSelected(key)).map((config) => [config.key, config]));
  const files = new Map<string, LocalConfig>();
  for (const [key, local] of allFiles)
    if (isSelected(key)) files.set(key, normalizeLike(local, serverConfigs.get(key)?.content));
  const baseKeys = [...baseline.mergeBase.keys].filter(isSelected);
  const unknownKey = keys
    .filter(isSelected)
    .find((key) => !files.has(key) && !serverConfigs.has(key) && !baseKeys.includes(key));
  if (unknownKey !== undefined)
    abortCommand('failed', `Config "${unknownKey}" was not found in ${project.name} or in ${directory}.`);

  const plan = await createPlan(files, serverConfigs, baseKeys, baseline.mergeBase);
  if (git) {
    const unchangedKeys = new Set(plan.unchangedConfigs.map(({ key }) => key));
    const changedFiles = [...files.values()].filter(({ key }) => !unchangedKeys.has(key));
    await requireExactLineEndings(git, directory, changedFiles);
  }
  return {
    ...baseline,
    directory,
    branch,
    project,
    targetFlags,
    plan,
    files,
    serverConfigs,
    linkedFiles,
    git,
    gitFailures,
  };
}

type Checkout = Pick<Comparison, 'directory' | 'project' | 'git' | 'branch'>;

async function readPulledBaseline(
  { api }: Context,
  checkout: Checkout,
  { asOf }: ComparisonOptions,
): Promise<Baseline> {
  const record = await readPulledVersions(api, checkout);
  const mergeBase = new PulledMergeBase(api, checkout.project, checkout.git, record, asOf !== undefined);
  return { mergeBase, pulledVersions: record, workingCopy: record };
}

/** `base` is the value of --base. */
async function readCommitBaseline(
  { api, out }: Context,
  checkout: Checkout & { readonly git: GitFolder },
  base: string,
  { keys, isDryRun, isRequest }: ComparisonOptions,
): Promise<Baseline> {
  const { project, git } = checkout;
  const onStaleCheckout = (reason: string): void =>
    isDryRun ? out.message(reason) : abortCommand('differs', `Nothing was changed. ${reason}`);
  // A change request for all keys replaces an earlier unpublished request, so it must cover those commits too.
  const earlierRun =
    isRequest && keys.length === 0 ? await findUnpublishedRequest(api, project, git, onStaleCheckout) : undefined;
  const appliedCommits = new AppliedCommits(api, project, git, onStaleCheckout);
  const commit = await resolveBaseCommit(git, earlierRun?.base ?? base);
  const workingCopy = commit === git.head ? await readPulledVersions(api, checkout) : undefined;
  const mergeBase = await CommitMergeBase.read(git, commit, appliedCommits, new Map(workingCopy?.listAppliedEdits()));
  return { mergeBase, workingCopy, commitRange: { git, base: commit, earlierRun } };
}

/** Converts values from .env and .properties files to the types that the schema expects. */
export async function convertUntypedValues(
  api: Api,
  steps: readonly Step[],
  schemas: SchemasFile,
): Promise<readonly Step[]> {
  const convertedSteps: Step[] = [];
  const findSchemaId = createSchemaLookup(api);
  for (const step of steps) {
    if (step.kind === 'delete' || !step.local.isUntyped) {
      convertedSteps.push(step);
      continue;
    }
    const { local } = step;
    const remote = step.kind === 'update' ? step.remote : undefined;
    const schemaName = schemas.get(local.key);
    let schemaId = remote?.schemaId;
    if (schemaName !== undefined) schemaId ??= await findSchemaId(schemaName);
    // If a new config has no known schema, its values remain strings.
    let { value } = local;
    if (schemaId !== undefined) value = await inferTypes(api, schemaId, value, wholeContent(remote?.content));
    convertedSteps.push({ ...step, local: { ...local, value } });
  }
  return convertedSteps;
}

/** Warns about likely mistakes in the files that are about to be sent, such as a `${NAME}` that is not expanded. */
export function warnAboutFiles(out: Output, steps: readonly Step[]): void {
  for (const step of steps) {
    if (step.kind === 'delete') continue;
    const { path, warnings } = step.local;
    for (const { line, message } of warnings) out.message(`${path}:${line}: ${message}`);
  }
}
