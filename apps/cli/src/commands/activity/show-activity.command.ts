import { type Command, Option } from 'commander';
import { describeDistanceFromOnset, formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api, Query } from '../../api/api';
import { defineCommand, withContext, parsePositiveInteger } from '../shared/command';
import { hangingIndent, printMessage } from '../../terminal/terminal-text';
import { describePreviewedChange } from '../shared/describe-changes';
import { shortId } from '../change-requests/change-request';
import { quoteForShell } from '../../terminal/shell-quoting';
import { formatTime, parsePastTime, parseRangeEnd } from '../../terminal/time-arguments';
import { describeMissingChanges } from '../shared/removed-content';
import { loadUserNames } from '../shared/user-names';

type Activity = ApiSchemas['ActivityDto'];
type RolloutEntry = ApiSchemas['ActivityRolloutDto'];
type Person = Readonly<Record<'id' | 'name', string | null>>;
type NameOf = (person: Person) => string | null;

interface Options {
  readonly limit: number;
  readonly since?: string;
  readonly until?: string;
  readonly around?: string;
  readonly environment?: string;
  readonly production?: true;
  readonly key?: string;
  readonly mine?: true;
  readonly everywhere?: true;
}

const aroundMinutes = 30;

export const activityCommand = (): Command =>
  defineCommand('activity', 'List recent changes and rollouts in a project and its environments', [
    'cg activity --since 2h',
    'cg activity --everywhere --production --around "yesterday 14:05"',
    'cg activity --environment staging --key checkout',
    'cg activity --mine --everywhere --limit 5',
  ])
    .option('-n, --limit <n>', 'Maximum number of changes to list', parsePositiveInteger, 20)
    .option('--since <time>', 'Only changes since this time: 2h, "yesterday 18:00" or 2026-12-24T18:00')
    .option('--until <time>', 'Only changes up to this time')
    .addOption(
      new Option('--around <time>', `Only changes within ${aroundMinutes} minutes of this time`).conflicts([
        'since',
        'until',
      ]),
    )
    .option('--environment <name>', 'Only changes in environments with this name')
    .option('--production', 'Only changes in production environments')
    .option('--key <key>', 'Only changes to this config')
    .option('--mine', 'Only your own changes')
    .option('--everywhere', 'Include all projects and environments in which you have a role')
    .action(
      withContext(async ({ api, out, currentProject, profileFlags }, options: Options) => {
        const { limit, environment, production, key, mine, everywhere } = options;
        const query = {
          projectId: everywhere ? undefined : (await currentProject()).id,
          ...parseTimeRange(options),
          environment,
          production,
          key,
          actorId: mine && (await api.get<ApiSchemas['MeDto']>('/v1/auth/me')).id,
        };
        const { changes, active, events, hasMore, omitsDeletedProjects } = await fetchLatest(api, query, limit);
        if (changes.length === 0) out.message('No changes found.');
        const people = [...changes.flatMap(peopleOf), ...[...active, ...events].map(actorOf)];
        const nameOf = await loadUserNames(api, people, ({ id, name }) => [id, name]);
        const entries = [...active, ...[...changes, ...events].sort((a, b) => b.index - a.index)];
        out.object(
          changes,
          entries.flatMap((entry) => ('type' in entry ? formatRollout(entry, nameOf) : formatActivity(entry, nameOf))),
        );
        if (hasMore && (options.since ?? options.around))
          out.message('This time range has earlier changes. To list them, raise --limit.');
        if (omitsDeletedProjects)
          out.message(
            'Deleted projects and environments are not listed. For their records, run: cg audit list -p NAME',
          );
        out.message(describeRestores(changes, profileFlags));
        if (changes.length > 0) out.message('To undo a change, run: cg undo NUMBER');
      }),
    );

export function parseTimeRange({ since, until, around }: Pick<Options, 'since' | 'until' | 'around'>): Query {
  const now = new Date();
  const parse = (text: string | undefined, option: string, offsetMinutes = 0) =>
    text && new Date(parsePastTime(text, { option, now }).getTime() + offsetMinutes * 60_000).toISOString();
  if (around !== undefined)
    return { since: parse(around, '--around', -aroundMinutes), until: parse(around, '--around', aroundMinutes) };
  const start = parse(since, '--since');
  const end = until && parseRangeEnd(until, { option: '--until', now }).toISOString();
  if (start && end && start >= end) printMessage('The time range is empty: --since must be earlier than --until.');
  return { since: start, until: end };
}

async function fetchLatest(api: Api, query: Query, maxItems: number) {
  const changes: Activity[] = [];
  const active: RolloutEntry[] = [];
  const events: RolloutEntry[] = [];
  let omitsDeletedProjects = false;
  for (let cursor: string | undefined; ;) {
    const limit = Math.min(200, maxItems - changes.length);
    const page = await api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', {
      ...query,
      limit,
      cursor,
      rollouts: true,
    });
    changes.push(...page.items);
    active.push(...(page.activeRollouts ?? []));
    events.push(...(page.rolloutEvents ?? []));
    omitsDeletedProjects ||= page.omitsDeletedProjects === true;
    if (page.nextCursor === null || changes.length >= maxItems)
      return { changes, active, events, hasMore: page.nextCursor !== null, omitsDeletedProjects };
    cursor = page.nextCursor;
  }
}

export const formatProject = ({ projectName, environment }: ApiSchemas['AuditPlaceDto']): string =>
  environment === null ? (projectName ?? '') : `${projectName}/${environment}`;

/** Suggests a restore in each project in which one of the changes has made an app worse, and can be reversed. */
export function describeRestores(changes: readonly Activity[], profileFlags: string): readonly string[] {
  const edits = changes.filter(({ rotation, items }) => !rotation && items.some(({ source }) => !source));
  const names = edits.flatMap(({ health, places }) => {
    const worseApps = health?.apps.filter(({ state }) => state === 'worse') ?? [];
    const projectIds = worseApps.map(({ projectId, sourceProjectId }) => sourceProjectId ?? projectId);
    return places.filter(({ projectId }) => projectIds.includes(projectId)).map(formatProject);
  });
  return Array.from(
    new Set(names),
    (name) => `To restore the last good values, run: cg restore --last-good -p ${quoteForShell(name)}${profileFlags}`,
  );
}

const operationLabels = { create: 'create ', update: '', rollback: '', delete: 'delete ' } as const;

const actorOf = ({ actorId: id, actorName: name }: Activity | RolloutEntry): Person => ({ id, name });
const peopleOf = (change: Activity): readonly Person[] =>
  [change.requestedBy ?? [], actorOf(change), change.approvers ?? []].flat();

function formatOrigin(change: Activity, nameOf: NameOf): string | null {
  const { changeRequestId: id, isRollout, requestedBy, approvers = [], emergency } = change;
  if (!id) return null;
  if (emergency) return `emergency change ${shortId({ id })}: ${emergency.reason}`;
  return [
    `${isRollout ? 'rollout' : 'change request'} ${shortId({ id })}`,
    ...(requestedBy && requestedBy.id !== change.actorId ? [`requested by ${nameOf(requestedBy)}`] : []),
    ...(approvers.length > 0 ? [`approved by ${approvers.map(nameOf).join(' and ')}`] : []),
  ].join(', ');
}

function formatOwners({ items }: Activity): readonly string[] {
  const owners = items.flatMap(({ source }) => (source ? formatProject(source) || 'a deleted project' : []));
  return [...new Set(owners)].map((owner) => `shared by ${owner}`);
}

function formatExpiry({ temporary }: Activity): string | null {
  if (!temporary) return null;
  return `temporary change, ${temporary.isLive ? 'due' : 'expired or replaced, was due'} to expire ${formatTime(temporary.until)}`;
}

export function formatHealth({ at: publishedAt, health }: Pick<Activity, 'at' | 'health'>): readonly string[] {
  if (!health) return [];
  const { state, reason, endedFailure, message, apps, suspects, lessLikely = [] } = health;
  const detail = endedFailure ? 'recovered after this change' : reason;
  const { failedAt, restartedAt } = apps.find((app) => app.state === 'worse' || app.state === 'recovered') ?? {};
  return [
    `health: ${state}${detail === undefined ? '' : ` (${detail})`}. ${message}`,
    ...apps.filter((app) => app.state === 'worse' && app.message !== message).map((app) => app.message),
    ...apps.flatMap(({ unexplainedFailure }) => unexplainedFailure ?? []),
    ...(failedAt === undefined ? [] : [describeDistanceFromOnset({ publishedAt, restartedAt, failedAt })]),
    ...(suspects.length > 1 ? [`suspects, most likely first: ${suspects.join(', ')}`] : []),
    ...(lessLikely.length > 0 ? [`less likely suspects: ${lessLikely.join(', ')}`] : []),
  ];
}

function formatActivity(change: Activity, nameOf: NameOf): readonly string[] {
  // `places` are the projects and environments that the change affected, and `configs` is the number of changed
  // configs.
  const { index, at, places, title, items, configs, hasMore, isUndone, isPartlyUndone, rotation } = change;
  const note = rotation?.isUndo ? `The rotation of the secret ${rotation.name} was undone.` : change.note;
  const descriptions = [
    title,
    note === title ? null : note,
    formatOrigin(change, nameOf),
    ...formatOwners(change),
    formatExpiry(change),
    ...formatHealth(change),
  ].flatMap((text) => (text ? [text.replace(/\s+/g, ' ')] : []));
  const moreLines = hasMore ? [`… and more (${formatCount(configs, 'config')} in total)`] : [];
  const entry = [
    `${index}  ${at}  ${nameOf(actorOf(change)) ?? 'the server'}  ${places.map(formatProject).join(', ')}`,
    ...descriptions,
    ...(isUndone ? ['(undone)'] : isPartlyUndone ? ['(partly undone)'] : []),
    ...(places.length > 1 ? places.flatMap((place) => formatItemsIn(place, items)) : items.flatMap(formatItem)),
    ...moreLines,
  ];
  return hangingIndent(entry, 4);
}

function formatRollout(entry: RolloutEntry, nameOf: NameOf): readonly string[] {
  const { requestId: id, type, at, place, title, stage, stages, reason } = entry;
  const position = type === 'started' || type === 'finished' ? '' : ` in stage ${stage} of ${stages.length}`;
  const origin = `${at}  ${nameOf(actorOf(entry)) ?? 'the server'}  ${formatProject(place)}`;
  return hangingIndent(
    [`Rollout ${shortId({ id })} ${type}${position}  ${origin}`, title, ...(reason ? [reason] : [])],
    4,
  );
}

function formatItemsIn(place: ApiSchemas['AuditPlaceDto'], items: Activity['items']): readonly string[] {
  const lines = items.filter(({ projectId }) => projectId === place.projectId).flatMap(formatItem);
  return lines.length === 0 ? [] : hangingIndent([`in ${formatProject(place)}:`, ...lines]);
}

function formatItem({
  key,
  operation,
  changes,
  contentRemoved,
  isPlainData,
}: Activity['items'][number]): readonly string[] {
  const label = `${operationLabels[operation]}${key}`;
  if (contentRemoved) return [`${label} ${describeMissingChanges(contentRemoved)}`];
  return changes.length === 0
    ? [label]
    : changes.flatMap((shown) => withLabel(label, describePreviewedChange(shown, { key, isPlainData })));
}

/** Puts the config's key in front of a change. The lines of a text diff follow below it. */
function withLabel(label: string, lines: readonly string[]): readonly string[] {
  const [first = '', ...rest] = lines;
  if (first.startsWith('/')) return [label + first, ...rest];
  return hangingIndent(first.startsWith('@@') ? [label, ...lines] : [`${label} ${first}`, ...rest]);
}
