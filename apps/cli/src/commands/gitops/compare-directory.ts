import { describeDuplicateProperties } from '@config-guardian/protocols';
import { isSameJsonValue, mergeDocuments } from '@config-guardian/values';
import type { Change, JsonValue } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ignoreUnsupported } from '../change-requests/failed-checks';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Output } from '../shared/output';
import { formatShortValuePair } from '../shared/output';
import { hangingIndent } from '../../terminal/terminal-text';
import { findSchema } from '../configs/find-schema';
import type { ConfigItem, StoredConfig } from '../shared/stored-config';
import { holdsPlainData } from '../shared/stored-config';
import { changesBetween, describeChanges } from '../shared/describe-changes';
import { describeNewCiphers } from '../configs/spring-warnings';
import { inferTypes, wholeContent } from '../configs/infer-types';
import type { Project } from '../../api/find-project';
import { describePlainPlaceholder } from '../shared/templates';
import { mappingsFileName } from './file-mappings';
import { AppliedCommits } from './applied-commits';
import { CommitMergeBase } from './commit-merge-base';
import { GitFolder } from './git-folder';
import { requireExactLineEndings } from './line-endings';
import type { LocalConfig } from './local-configs';
import { withKnownTypes } from './local-configs';
import type { MergeRange } from './merged-commits';
import { findUnpublished } from './merged-commits';
import type { SchemasFile } from './schemas-file';
import type { MergeBase, Plan, Step } from './plan';
import { createPlan } from './plan';
import { catchUpWithRequests } from './published-requests';
import { PulledMergeBase } from './pulled-merge-base';
import { PulledVersions } from './pulled-versions';

/** The result of comparing a directory of config files with a project on the server. */
export interface Comparison {
  /** Identifies the checked-out git branch. Empty outside a git checkout. */
  readonly branch: string;
  readonly directory: string;
  readonly project: Project;
  /** The flags to append to suggested commands. */
  readonly targetFlags: string;
  readonly plan: Plan;
  readonly files: ReadonlyMap<string, LocalConfig>;
  readonly serverConfigs: ReadonlyMap<string, StoredConfig>;
  readonly mergeBase: MergeBase;
  /** Undefined when the base is a commit. */
  readonly pulledVersions: PulledVersions | undefined;
  /** The git checkout that contains the files, or the reason why there is none. */
  readonly folder: GitFolder | string;
  /** The commits that are being applied. Undefined when the base is the last pull. */
  readonly merge: MergeRange | undefined;
}

export interface ComparisonOptions {
  readonly keys?: readonly string[];
  /** The commit that the files are based on. */
  readonly base?: string | undefined;
  /** In a dry run, a stale checkout is only a warning. */
  readonly isDryRun?: boolean;
  /**
   * Whether the changes go into a change request, which then also includes the changes of earlier unpublished change
   * requests.
   */
  readonly isRequest?: boolean;
  /** Compare with the server at this point in time. */
  readonly asOf?: string | undefined;
}

/** Runs a three-way comparison of the files and the server, based on the last pull or the given commit. */
export async function compareDirectory(
  { api, currentProject, out, targetFlags }: Pick<Context, 'api' | 'currentProject' | 'out' | 'targetFlags'>,
  directory: string,
  files: ReadonlyMap<string, LocalConfig>,
  { keys = [], base, isDryRun = false, isRequest = false, asOf }: ComparisonOptions,
): Promise<Comparison> {
  const project = await currentProject();
  const pulledVersions = base === undefined ? new PulledVersions(directory, project.id) : undefined;
  const folder = await GitFolder.open(directory);
  const branch = typeof folder === 'string' ? '' : await folder.source();
  if (pulledVersions) await catchUpWithRequests(api, project.id, pulledVersions, branch);
  let mergeBase: MergeBase;
  let merge: MergeRange | undefined;
  if (pulledVersions) mergeBase = new PulledMergeBase(api, project, folder, pulledVersions);
  else if (typeof folder === 'string') abortCommand('failed', `--base requires a git checkout, but ${folder}`);
  else {
    const onStaleCheckout = isDryRun ? (reason: string): void => out.message(reason) : undefined;
    const earlierRequest =
      isRequest && keys.length === 0 ? await findUnpublished(api, project, folder, onStaleCheckout) : undefined;
    const commitBase = await CommitMergeBase.read(
      folder,
      earlierRequest?.base ?? base ?? '',
      new AppliedCommits(api, project, folder, onStaleCheckout),
    );
    merge = { folder, base: commitBase.commit, earlierRequest };
    mergeBase = commitBase;
  }
  const storedConfigs = await api.list<StoredConfig>(`/v1/projects/${project.id}/configs`, {
    include: 'content',
    at: asOf,
  });
  const isSelected = (key: string): boolean => keys.length === 0 || keys.includes(key);
  const serverConfigs = new Map(
    storedConfigs.filter(({ key }) => isSelected(key)).map((config) => [config.key, config]),
  );
  const selectedFiles = new Map(
    [...files]
      .filter(([key]) => isSelected(key))
      .map(([key, local]) => [key, withKnownTypes(local, serverConfigs.get(key)?.content)]),
  );
  const baseKeys = [...mergeBase.keys].filter(isSelected);
  const unknownKey = keys.find((key) => !files.has(key) && !serverConfigs.has(key) && !baseKeys.includes(key));
  if (unknownKey !== undefined)
    abortCommand('failed', `Config "${unknownKey}" was not found in ${project.name} or in ${directory}.`);
  const plan = await createPlan(selectedFiles, serverConfigs, baseKeys, mergeBase);
  if (typeof folder !== 'string') {
    const unchangedKeys = new Set(plan.unchangedConfigs.map(({ key }) => key));
    const changedFiles = [...selectedFiles.values()].filter(({ key }) => !unchangedKeys.has(key));
    await requireExactLineEndings(folder, directory, changedFiles);
  }
  return {
    directory,
    branch,
    mergeBase,
    project,
    targetFlags,
    plan,
    files: selectedFiles,
    serverConfigs,
    pulledVersions,
    folder,
    merge,
  };
}

/** Converts values from .env and .properties files to the types that the schema expects. */
export async function convertUntypedValues(
  api: Api,
  steps: readonly Step[],
  schemas: SchemasFile,
): Promise<readonly Step[]> {
  const convertedSteps: Step[] = [];
  for (const step of steps) {
    if (step.kind === 'delete' || !step.local.isUntyped) {
      convertedSteps.push(step);
      continue;
    }
    const { local } = step;
    const stored = step.kind === 'update' ? step.stored : undefined;
    const schema = schemas.get(local.key);
    // If a new config has no known schema, its values remain strings.
    const schemaId = stored?.schemaId ?? (schema === undefined ? undefined : await findSchema(api, schema));
    const value =
      schemaId === undefined
        ? local.value
        : await inferTypes(api, schemaId, local.value, wholeContent(stored?.content));
    convertedSteps.push({ ...step, local: { ...local, value } });
  }
  return convertedSteps;
}

/** Prints what the readers noticed in the files that are about to be sent, such as a `${NAME}` that is not expanded. */
export function warnAboutFiles(out: Output, steps: readonly Step[]): void {
  for (const step of steps) {
    if (step.kind === 'delete') continue;
    const { key, path, format, value, warnings } = step.local;
    for (const warning of describeDuplicateProperties(key, value)) out.message(`Warning: ${warning}`);
    for (const { line, message } of warnings) out.message(`${path}:${line}: ${message}`);
    const remedy =
      format === 'text' ? `add template: true to its entry in ${mappingsFileName}.` : 'write {"$template": "..."}.';
    const previous = step.kind === 'update' ? step.stored.content : undefined;
    out.message(describeNewCiphers(key, value, previous));
    for (const hint of describePlainPlaceholder(value, remedy, previous)) out.message(`${path}: ${hint}`);
    if (step.kind === 'update') warnAboutTemporaryLists(out, step.stored, value);
  }
}

function warnAboutTemporaryLists(out: Output, { key, content, permanentContent }: StoredConfig, sent: JsonValue): void {
  if (permanentContent === undefined) return;
  for (const { pointer, value, parentValue } of mergeDocuments(permanentContent, content, sent).kept) {
    if (!Array.isArray(value) || !Array.isArray(parentValue)) continue;
    const [localText, serverText] = formatShortValuePair(value, parentValue);
    out.message(
      `Warning: ${pointer === '' ? key : `${key}#${pointer}`} has a temporary change, but lists are not merged. ` +
        `Applying the file replaces ${serverText} with ${localText}.`,
    );
  }
}

/** Names the local changes that cannot be sent yet, because a temporary change has the same result. */
export function warnAboutTemporaryMatches(
  out: Output,
  { plan, pulledVersions }: Comparison,
  temporaryDeletions: ReadonlySet<string> | undefined,
): void {
  const warn = (key: string, command: string): void =>
    out.message(
      `Warning: ${key} matches the directory only until a temporary change expires. ` +
        `To make that change permanent, use ${command} after the expiry.`,
    );
  for (const stored of plan.unchangedConfigs)
    if (pulledVersions?.isPendingEdit(stored) ?? stored.isTemporary ?? stored.permanentContent !== undefined)
      warn(stored.key, pulledVersions ? 'cg apply' : 'cg set');
  for (const key of plan.goneKeys) {
    if (!temporaryDeletions?.has(key)) continue;
    if (!pulledVersions) warn(key, 'cg delete');
    else if (pulledVersions.versionOf(key) !== undefined) warn(key, 'cg apply --prune');
  }
}

/** Returns the directory's keys whose configs are deleted only until a temporary change expires. */
export async function findTemporaryDeletions(
  api: Api,
  { project, serverConfigs, plan }: Comparison,
): Promise<ReadonlySet<string>> {
  const keys = [...plan.outdatedKeys, ...plan.conflicts.map(({ key }) => key), ...plan.goneKeys];
  const absentKeys = new Set(keys.filter((key) => !serverConfigs.has(key)));
  if (absentKeys.size === 0) return absentKeys;
  const deleted = await api
    .list<ConfigItem>(`/v1/projects/${project.id}/configs`, { deleted: true })
    .catch(ignoreUnsupported);
  return new Set(deleted?.flatMap(({ key, isTemporary }) => (isTemporary && absentKeys.has(key) ? key : [])));
}

export const describeTemporaryValues = (key: string): string =>
  `${key} has temporary values on the server. They are not written to its file.`;

/** Whether the file already has all of the server's changes except for temporary values. */
export function lacksOnlyTemporaryValues({ plan, files }: Pick<Comparison, 'plan' | 'files'>, key: string): boolean {
  const [merged, local] = [plan.permanentFiles.get(key), files.get(key)];
  return merged !== undefined && local !== undefined && isSameJsonValue(merged, local.value);
}

export interface Difference {
  readonly key: string;
  /**
   * What `cg apply` would do on the server. `newer` means that only the server has changed, so the file is outdated.
   */
  readonly state: 'new' | 'changed' | 'deleted' | 'newer' | 'conflict';
  /** The diff from the server to the file, or from the file to the server for `newer`. */
  readonly changes: readonly Change[];
  /** Set for `newer` if all changes are temporary, so that `cg pull` leaves the file as it is. */
  readonly isTemporary?: true;
  readonly isPlainData?: true;
}

const diffMarkers = { new: '+', changed: '~', deleted: '-', newer: '<', conflict: '!' } as const;
const stateLabels: Readonly<Record<Difference['state'], string>> = {
  new: '',
  changed: '',
  deleted: '  (file removed)',
  newer: '  (changed on the server; run cg pull)',
  conflict: '  (changed on both sides, or never pulled)',
};

export function listDifferences(
  { plan, files, serverConfigs }: Comparison,
  temporaryDeletions?: ReadonlySet<string>,
): readonly Difference[] {
  const toDifference = (key: string, state: Difference['state'], local = files.get(key)): Difference => {
    const [serverValue, localValue] = [serverConfigs.get(key)?.content, local?.value];
    const [before, after] = state === 'newer' ? [localValue, serverValue] : [serverValue, localValue];
    const fields = { key, state, ...(holdsPlainData(serverConfigs.get(key)) && { isPlainData: true as const }) };
    if (before !== undefined && after !== undefined) return { ...fields, changes: changesBetween(before, after) };
    const wholeValue: { before?: JsonValue; after?: JsonValue } = before === undefined ? { after } : { before };
    return { ...fields, changes: [{ pointer: '', kind: before === undefined ? 'added' : 'removed', ...wholeValue }] };
  };
  const states = { create: 'new', update: 'changed' } as const;
  return [
    ...plan.steps.map((step) =>
      step.kind === 'delete'
        ? toDifference(step.stored.key, 'deleted')
        : toDifference(step.local.key, states[step.kind], step.local),
    ),
    ...plan.outdatedKeys.map((key) => ({
      ...toDifference(key, 'newer'),
      ...((lacksOnlyTemporaryValues({ plan, files }, key) || temporaryDeletions?.has(key)) && {
        isTemporary: true as const,
      }),
    })),
    ...plan.conflicts.map(({ key }) => toDifference(key, 'conflict')),
  ].sort((a, b) => (a.key < b.key ? -1 : 1));
}

export const describeDifferences = (differences: readonly Difference[]): readonly string[] =>
  differences.flatMap(({ key, state, changes, isTemporary, isPlainData }) =>
    hangingIndent(
      [
        `${diffMarkers[state]} ${key}${isTemporary ? '  (temporary change on the server)' : stateLabels[state]}`,
        ...describeChanges(changes, { isPlainData }),
      ],
      4,
    ),
  );
