import type { ApiSchemas } from '../api/api-schemas';
import type { Api } from '../api/api';
import type { Output } from '../command-line/output';
import { hangingIndent } from '../command-line/terminal-text';
import type { SchemaChange } from '../configs/describe-changes';
import { describeChanges, describeSchemas } from '../configs/describe-changes';
import type { Project } from '../projects/find-project';
import { qualifiedName } from '../projects/find-project';
import { formatTime } from './time-arguments';

type Person = ApiSchemas['PersonDto'];

/**
 * A change request as returned in lists. `hash` covers everything that an approval applies to, `problem` says why it
 * cannot be published now, and `isBehind` means that one of its configs has changed since it was opened.
 */
export type ChangeRequest = ApiSchemas['RequestDto'];

export type ChangeRequestDetails = ApiSchemas['RequestWithChangesDto'];

/** An ID prefix that is long enough for use in commands. */
export const shortId = ({ id }: Pick<ChangeRequest, 'id'>): string => id.slice(0, 8);

const diffMarkers = { create: '+', update: '~', rollback: '~', delete: '-' } as const;

/** The fields that the items of a change request and of a dry run have in common. */
type ReviewedItem = Pick<ApiSchemas['RequestItemDto'], 'projectId' | 'key' | 'operation' | 'changes' | 'errors'> &
  SchemaChange;

/** Formats changes like `cg diff`, but never truncates a changed part, because reviewers approve what they see here. */
export const describeItems = (
  items: readonly ReviewedItem[],
  projectLabelOf?: (projectId: string) => string,
): readonly string[] =>
  items
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .flatMap(({ projectId, key, operation, changes, errors, ...item }) =>
      hangingIndent(
        [
          `${diffMarkers[operation]} ${key}${projectLabelOf ? `  (${projectLabelOf(projectId)})` : ''}`,
          ...describeSchemas(item),
          ...describeChanges(changes, { isComplete: true }),
          ...errors.map(
            ({ pointer = '', message }) => `${pointer.replace(/^\/items\/\d+(?:\/content)?/, '')} ${message}`,
          ),
        ],
        4,
      ),
    );

export async function describeRequest(api: Api, request: ChangeRequestDetails): Promise<readonly string[]> {
  const projectLabels = new Map<string, string>();
  for (const id of request.projectIds)
    projectLabels.set(id, await qualifiedName(api, await api.get<Project>(`/v1/projects/${id}`)));
  const { title, state, problem, isBehind, emergency, note, events } = request;
  const { publishAt, until, timeZone } = request;
  // The server starts the reason for a rejection with "Rejected: ", which would repeat the state.
  const reason = state === 'rejected' ? problem?.replace(/^Rejected: /, '') : problem;
  const lines = [
    `${title} (${shortId(request)})`,
    `  in ${[...projectLabels.values()].join(', ')}, by ${request.authors.map(nameOf).join(', ')}, ${request.createdAt}`,
    ...(note ? [`  ${note}`] : []),
    ...(publishAt === null ? [] : [`  from ${formatTime(publishAt, timeZone)}`]),
    ...(until === null ? [] : [`  until ${formatTime(until, timeZone)}`]),
    `  ${state}${reason ? `: ${reason}` : ''}`,
    ...(emergency === null ? [] : [`  emergency change: ${emergency}`]),
    ...(isBehind ? [`  ${describeUpdateHint(request)}`] : []),
    ...(state === 'failed' && problem === null ? [`  To publish it now, run: cg publish ${shortId(request)}`] : []),
    // Expiry events have no actor. Edit events repeat the change request's note, so omit it.
    ...events.slice(1).map(({ type, actorName, at, ...event }) => {
      const noteSuffix = event.note === null || event.note === note ? '' : `: ${event.note}`;
      return `  ${type}${actorName ? ` by ${actorName}` : ''}, ${at}${noteSuffix}`;
    }),
  ];
  const projectLabelOf =
    projectLabels.size > 1 ? (projectId: string): string => projectLabels.get(projectId) ?? projectId : undefined;
  const header = lines.map((line) => line.replace(/\s*\n\s*/g, ' '));
  return [...header, ...describeItems(request.items, projectLabelOf)];
}

/** A hint for a change request that is outdated. */
export const describeUpdateHint = (request: ChangeRequest): string =>
  `Its author can update it with: cg requests update ${shortId(request)}`;

const nameOf = ({ id, name }: Person): string => name ?? id;

/** Prints the whole change request with `-o json`, otherwise its diff. */
export const showItems = (out: Output, request: ChangeRequestDetails): void =>
  out.differences(request, describeItems(request.items));
