import type { Change } from '@config-guardian/values';
import type { Api } from '../api/api';
import type { InputError } from '../api/refusal';
import type { Output } from '../command-line/output';
import { hangingIndent } from '../command-line/terminal-text';
import type { SchemaChange } from '../configs/describe-changes';
import { describeChanges, describeSchemas } from '../configs/describe-changes';
import type { Project } from '../projects/find-project';
import { describePlace } from '../projects/find-project';
import { describeMoment } from './moment';

interface Person {
  readonly id: string;
  readonly name: string | null;
}

/** A change request as returned in lists. */
export interface ChangeRequest {
  readonly id: string;
  readonly title: string;
  readonly state: 'open' | 'approved' | 'rejected' | 'failed' | 'published' | 'ended' | 'withdrawn';
  /** A hash of everything that an approval covers. */
  readonly hash: string;
  readonly projectIds: readonly string[];
  readonly authors: readonly Person[];
  readonly approvals: readonly Person[];
  readonly approvalsNeeded: number;
  readonly publishAt: string | null;
  readonly until: string | null;
  readonly timeZone: string | null;
  readonly emergency: string | null;
  /** Why it cannot be published now. */
  readonly problem: string | null;
  /** Whether one of its configs has changed since it was opened. */
  readonly isBehind: boolean;
  readonly createdAt: string;
  readonly createdByName: string | null;
  /** The actions that the current user can take. */
  readonly actions: readonly string[];
}

interface RequestItem extends SchemaChange {
  readonly projectId: string;
  readonly key: string;
  readonly operation: 'create' | 'update' | 'rollback' | 'delete';
  readonly changes: readonly Change[];
  readonly errors: readonly InputError[];
}

interface RequestEvent {
  readonly type: string;
  readonly at: string;
  readonly actorName: string | null;
  readonly note: string | null;
}

export interface WholeRequest extends ChangeRequest {
  readonly note: string | null;
  readonly items: readonly RequestItem[];
  readonly events: readonly RequestEvent[];
  /** The IDs of the other change requests, if the change had to be split. */
  readonly others?: readonly string[];
}

/** An ID prefix that is long enough for use in commands. */
export const shortId = ({ id }: Pick<ChangeRequest, 'id'>): string => id.slice(0, 8);

const marks = { create: '+', update: '~', rollback: '~', delete: '-' } as const;

/** Formats changes like `cg diff`, but never truncates a changed part, because reviewers approve what they see here. */
export const describeItems = (
  items: readonly RequestItem[],
  placeOf?: (projectId: string) => string,
): readonly string[] =>
  items
    .toSorted((one, other) => (one.key < other.key ? -1 : 1))
    .flatMap(({ projectId, key, operation, changes, errors, ...item }) =>
      hangingIndent(
        [
          `${marks[operation]} ${key}${placeOf ? `  (${placeOf(projectId)})` : ''}`,
          ...describeSchemas(item),
          ...describeChanges(changes, { isComplete: true }),
          ...errors.map(
            ({ pointer = '', message }) => `${pointer.replace(/^\/items\/\d+(?:\/content)?/, '')} ${message}`,
          ),
        ],
        4,
      ),
    );

export async function describeRequest(api: Api, request: WholeRequest): Promise<readonly string[]> {
  const places = new Map<string, string>();
  for (const id of request.projectIds)
    places.set(id, await describePlace(api, await api.get<Project>(`/v1/projects/${id}`)));
  const { title, state, problem, isBehind, emergency, note, events } = request;
  const { publishAt, until, timeZone } = request;
  const lines = [
    `${title} (${shortId(request)})`,
    `  in ${[...places.values()].join(', ')}, by ${request.authors.map(nameOf).join(', ')}, ${request.createdAt}`,
    ...(note ? [`  ${note}`] : []),
    ...(publishAt === null ? [] : [`  from ${describeMoment(publishAt, timeZone)}`]),
    ...(until === null ? [] : [`  until ${describeMoment(until, timeZone)}`]),
    `  ${state}${problem === null ? '' : `: ${problem}`}`,
    ...(emergency === null ? [] : [`  emergency change: ${emergency}`]),
    ...(isBehind ? [`  ${howToUpdate(request)}`] : []),
    ...(state === 'failed' && problem === null ? [`  To publish it now, run: cg publish ${shortId(request)}`] : []),
    // Expiry events have no actor. Edit events repeat the change request's note, so omit it.
    ...events.slice(1).map(({ type, actorName, at, ...event }) => {
      const why = event.note === null || event.note === note ? '' : `: ${event.note}`;
      return `  ${type}${actorName ? ` by ${actorName}` : ''}, ${at}${why}`;
    }),
  ];
  const placeOf = places.size > 1 ? (projectId: string): string => places.get(projectId) ?? projectId : undefined;
  const head = lines.map((line) => line.replace(/\s*\n\s*/g, ' '));
  return [...head, ...describeItems(request.items, placeOf)];
}

/** A hint for a change request that is outdated. */
export const howToUpdate = (request: ChangeRequest): string =>
  `Its author can update it with: cg requests update ${shortId(request)}`;

const nameOf = ({ id, name }: Person): string => name ?? id;

/** Prints the whole change request with `-o json`, otherwise its diff. */
export const showItems = (out: Output, request: WholeRequest): void =>
  out.differences(request, describeItems(request.items));
