// Shows and changes one kind of settings, such as protection, in all projects that match a pattern.
import { formatCount, isProductionName } from '@config-guardian/values';
import { Option } from 'commander';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { type Project, findProject, labelOf, listVisibleProjects } from '../../api/find-project';
import { findByPattern, sortByLabel } from '../../api/project-pattern';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import { quoteForShell } from '../../terminal/shell-quoting';
import { hangingIndent } from '../../terminal/terminal-text';
import type { Context } from './command';

/** The settings of one project as text, by column heading. */
export type Cells = Readonly<Record<string, string>>;

export interface SettingsKind<Settings extends object> {
  readonly read: (project: Project) => Promise<Settings>;
  readonly toCells: (settings: Settings, project: Project) => Cells | Promise<Cells>;
}

export interface SettingsChange<Settings extends object> extends SettingsKind<Settings> {
  /** Predicts the result of `write`, for the preview. */
  readonly plan: (current: Settings) => Settings;
  readonly write: (project: Project, mode: WriteMode) => Promise<unknown>;
}

/** Fields of the request body that protection and safeguards share. */
export interface WriteMode {
  readonly tightenOnly?: true;
  readonly dryRun?: true;
}

export const weakenOption = (): Option =>
  new Option('--weaken', 'With a pattern or --all-environments, also change projects that this makes less strict');

/** A change of several projects weakens none, unless the user asks for that, or only turns settings off. */
export const modeForMany = (weaken: true | undefined, onlyTurnsOff: boolean): WriteMode =>
  weaken || onlyTurnsOff ? {} : { tightenOnly: true };

export const listOption = (): Option =>
  new Option('--list', 'Print one row for each project and environment, or for those that match the pattern');

export const confirmPatternOption = (): Option => new Option('--yes', 'Confirm the changes that a pattern selects');

export const projectOrPatternHelp = "Project name, PROJECT/ENVIRONMENT, or a pattern such as '*/production'";

export const requireProjectName = (name: string | undefined): string =>
  name ?? abortCommand('failed', 'Name a project or a pattern, or use --list.');

async function selectForList(api: Api, name: string | undefined): Promise<readonly Project[]> {
  const projects = sortByLabel(await listVisibleProjects(api));
  if (name === undefined) return projects;
  const { id } = await findProject(api, name);
  return projects.filter((project) => project.id === id || project.parentId === id);
}

/** Implements `--list`. */
export async function listSettings<Settings extends object>(
  { api, out }: Context,
  name: string | undefined,
  { read, toCells }: SettingsKind<Settings>,
): Promise<void> {
  const cellsByRow = new Map<object, Cells>();
  const matches = await findByPattern(api, name);
  for (const project of matches ?? (await selectForList(api, name))) {
    const settings = await read(project);
    const row = { projectId: project.id, project: labelOf(project), ...settings };
    cellsByRow.set(row, { PROJECT: labelOf(project), ...(await toCells(settings, project)) });
  }
  const [firstCells = {}] = cellsByRow.values();
  const columns = Object.keys(firstCells).map(
    (heading) => [heading, (row: object) => cellsByRow.get(row)?.[heading] ?? null] as const,
  );
  out.list([...cellsByRow.keys()], Object.fromEntries(columns));
  if (matches) out.message(describeMissedProductions(matches, await listVisibleProjects(api)));
}

/** Previews the differences, asks once, and changes the projects. Fails with exit code 1 if any is left. */
export async function changeSettings<Settings extends object>(
  { api, out }: Context,
  projects: readonly Project[],
  change: SettingsChange<Settings>,
  { yes, mode }: { readonly yes?: true | undefined; readonly mode: WriteMode },
): Promise<void> {
  const differences = new Map<Project, string>();
  const skipped = new Map<Project, string>();
  for (const project of projects) {
    const difference = await describeDifference(project, change);
    if (difference === '') continue;
    if (mode.tightenOnly && (await wouldWeaken(project, change)))
      skipped.set(project, `Skipped, because it would weaken a setting (${difference})`);
    else differences.set(project, difference);
  }
  const unchangedCount = projects.length - differences.size - skipped.size;
  const { isAdmin } = await api.get<ApiSchemas['MeDto']>('/v1/auth/me');
  const preview = [
    ...(isAdmin ? [] : ['The pattern covers only the projects in which you have a role. Others may match it too.']),
    ...describeGroups(differences),
    ...describeGroups(skipped),
    ...(unchangedCount > 0 ? [`Already as requested: ${formatCount(unchangedCount, 'project')}.`] : []),
    ...describeMissedProductions(projects, await listVisibleProjects(api)),
  ];
  if (yes || differences.size === 0) out.message(preview);
  else await requireConfirmation(`Change ${formatCount(differences.size, 'project')}?`, preview);

  const refusals = await writeUntilStuck([...differences.keys()], (project) => change.write(project, mode));
  const resultOf = (project: Project): string => {
    if (refusals.has(project) || skipped.has(project)) return 'refused';
    return differences.has(project) ? 'changed' : 'unchanged';
  };
  const results = projects.map((project) => ({
    projectId: project.id,
    project: labelOf(project),
    result: resultOf(project),
  }));
  out.object(results, `Changed ${formatCount(differences.size - refusals.size, 'project')}.`);
  const leftCount = refusals.size + skipped.size;
  if (leftCount > 0)
    abortCommand('differs', [
      ...describeGroups(refusals),
      ...(skipped.size > 0 ? [`To weaken ${[...skipped.keys()].map(labelOf).join(', ')}, add --weaken.`] : []),
      `Incomplete: ${formatCount(leftCount, 'project')} did not change.`,
    ]);
}

/** Asks the server in a dry run. Other errors are left to the real write, because they may depend on the order of writes. */
async function wouldWeaken<Settings extends object>(
  project: Project,
  { write }: SettingsChange<Settings>,
): Promise<boolean> {
  try {
    await write(project, { tightenOnly: true, dryRun: true });
    return false;
  } catch (error) {
    if (!(error instanceof ApiError) || error.status === 401) throw error;
    return error.code === 'would-weaken';
  }
}

/**
 * Names the production environments that the pattern probably should have matched. A pattern without a slash matches
 * base projects, but not their environments. A pattern that matches only production environments is meant to cover all
 * of them, but can miss one with another name, such as `prod-eu`.
 */
function describeMissedProductions(matches: readonly Project[], visible: readonly Project[]): readonly string[] {
  const isProduction = ({ parentId, name }: Project): boolean => Boolean(parentId) && isProductionName(name);
  const matchedIds = new Set(matches.map(({ id }) => id));
  const matchedNames = new Set(matches.map(({ name }) => name));
  const isMissed = matches.every(isProduction)
    ? ({ name }: Project): boolean => !matchedNames.has(name)
    : ({ id, parentId }: Project): boolean => matchedIds.has(parentId ?? '') && !matchedIds.has(id);
  const missed = sortByLabel(visible.filter((project) => isProduction(project) && isMissed(project)));
  if (missed.length === 0) return [];
  const patterns = [...new Set(missed.map(({ name }) => quoteForShell(`*/${name}`)))];
  return [
    `Not matched, although they count as production: ${missed.map(labelOf).join(', ')}.`,
    `To match these environments in every project, use ${patterns.join(', then ')}.`,
  ];
}

/** Returns an empty string if nothing would change. */
async function describeDifference<Settings extends object>(
  project: Project,
  { read, toCells, plan }: SettingsChange<Settings>,
): Promise<string> {
  const current = await read(project);
  const [before, after] = [await toCells(current, project), await toCells(plan(current), project)];
  return Object.keys(after)
    .filter((heading) => before[heading] !== after[heading])
    .map((heading) => `${heading.toLowerCase()}: ${before[heading]} → ${after[heading]}`)
    .join('; ');
}

/**
 * A project that shares a config must stay as protected as the projects that link it, so the server accepts the writes
 * only in a certain order. This finds that order by retrying the rejected projects as long as any write succeeds.
 * Returns the reason for each project that is left.
 */
async function writeUntilStuck(
  projects: readonly Project[],
  write: (project: Project) => Promise<unknown>,
): Promise<ReadonlyMap<Project, string>> {
  const refusals = new Map<Project, string>();
  for (const project of projects)
    await write(project).catch((error: unknown) => {
      if (!(error instanceof ApiError) || error.status === 401) throw error;
      refusals.set(project, error.message);
    });
  const isStuck = refusals.size === 0 || refusals.size === projects.length;
  return isStuck ? refusals : writeUntilStuck([...refusals.keys()], write);
}

/** Prints each text once, followed by the projects to which it applies. */
function describeGroups(texts: ReadonlyMap<Project, string>): readonly string[] {
  const labelsByText = new Map<string, string[]>();
  for (const [project, text] of texts) labelsByText.set(text, [...(labelsByText.get(text) ?? []), labelOf(project)]);
  return [...labelsByText].flatMap(([text, labels]) => hangingIndent([text, `in ${labels.join(', ')}`]));
}
