import { describeDuplicateProperties } from '@config-guardian/protocols';
import type { Api } from '../../api/api';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Output } from '../shared/output';
import { findSchema } from '../configs/find-schema';
import type { StoredConfig } from '../shared/stored-config';
import { describeNewCiphers } from '../configs/spring-warnings';
import { inferTypes, wholeContent } from '../configs/infer-types';
import type { Project } from '../../api/find-project';
import { describePlainPlaceholder } from '../shared/templates';
import { AppliedCommits } from './applied-commits';
import { CommitMergeBase } from './commit-merge-base';
import { type CommitRange, findUnpublishedRequest } from './commit-requests';
import { mappingsFileName } from './file-mappings';
import { GitFolder } from './git-folder';
import { requireExactLineEndings } from './line-endings';
import { type LocalConfig, withKnownTypes } from './local-configs';
import { type MergeBase, type Plan, type Step, createPlan } from './plan';
import { catchUpWithRequests } from './published-requests';
import { PulledMergeBase } from './pulled-merge-base';
import { PulledVersions } from './pulled-versions';
import type { SchemasFile } from './schemas-file';
import { warnAboutTemporaryLists } from './temporary-changes';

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
  /** The git checkout that contains the files, if any. */
  readonly folder: GitFolder | undefined;
  /** The commits that are being applied. Undefined when the base is the last pull. */
  readonly commitRange: CommitRange | undefined;
}

interface ComparisonOptions {
  /** Empty means all keys. */
  readonly keys: readonly string[];
  /** The commit that the files are based on. */
  readonly base?: string | undefined;
  /** In a dry run, a stale checkout is only a warning. */
  readonly isDryRun?: boolean;
  /** Set if the changes go into a change request, which must include those of an earlier, unpublished one. */
  readonly isRequest?: boolean;
  /** Compare with the server at this point in time. */
  readonly asOf?: string | undefined;
}

/** Runs a three-way comparison of the files and the server, based on the last pull or the given commit. */
export async function compareDirectory(
  { api, currentProject, out, targetFlags }: Context,
  directory: string,
  files: ReadonlyMap<string, LocalConfig>,
  { keys, base, isDryRun, isRequest, asOf }: ComparisonOptions,
): Promise<Comparison> {
  const project = await currentProject();
  const folderOrError = await GitFolder.open(directory);
  const folder = folderOrError instanceof GitFolder ? folderOrError : undefined;
  const branch = (await folder?.sourceId()) ?? '';

  let mergeBase: MergeBase;
  let pulledVersions: PulledVersions | undefined;
  let commitRange: CommitRange | undefined;
  if (base === undefined) {
    pulledVersions = new PulledVersions(directory, project.id);
    await catchUpWithRequests(api, project.id, pulledVersions, branch);
    mergeBase = new PulledMergeBase(api, project, folder, pulledVersions);
  } else {
    if (!folder) abortCommand('failed', `--base requires a git checkout, but ${folderOrError as string}`);
    const onStaleCheckout = (reason: string): void =>
      isDryRun ? out.message(reason) : abortCommand('differs', `Nothing was changed. ${reason}`);
    const earlierRequest =
      isRequest && keys.length === 0 ? await findUnpublishedRequest(api, project, folder, onStaleCheckout) : undefined;
    const appliedCommits = new AppliedCommits(api, project, folder, onStaleCheckout);
    const commitBase = await CommitMergeBase.read(folder, earlierRequest?.base ?? base, appliedCommits);
    commitRange = { folder, base: commitBase.commit, earlierRequest };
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
  if (folder) {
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
    commitRange,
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

/** Warns about likely mistakes in the files that are about to be sent, such as a `${NAME}` that is not expanded. */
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
