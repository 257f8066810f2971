import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { ApiError } from '../../api/api-error';
import type { Output } from '../shared/output';
import { abortCommand } from '../../terminal/command-error';
import type { DeletionPreview } from './deletion-preview';

/** The fields that every deleted project, schema, user or webhook has. */
export type DeletedResource = Required<Pick<ApiSchemas['ProjectDto'], 'id' | 'deletedAt' | 'restorableUntil'>>;

/** Describes how to list the deleted resources of one type. */
export interface DeletedResourceType<Item extends DeletedResource> {
  /** The resource type, such as `schema`. It is also the name of its command group. */
  readonly noun: string;
  /** The API path of the list. */
  readonly path: string;
  /** Limits the list to the resources that this project owns. */
  readonly projectId?: string | undefined;
  readonly nameOf: (item: Item) => string | Promise<string>;
}

/** Fetches all deleted resources with their names. */
async function fetchDeleted<Item extends DeletedResource>(
  api: Api,
  { path, projectId, nameOf }: DeletedResourceType<Item>,
): Promise<ReadonlyMap<Item, string>> {
  const items = await api.list<Item>(path, { deleted: true, projectId });
  return new Map(await Promise.all(items.map(async (item) => [item, await nameOf(item)] as const)));
}

/** Implements `list --deleted`. */
export async function listDeleted<Item extends DeletedResource>(
  api: Api,
  out: Output,
  resourceType: DeletedResourceType<Item>,
): Promise<void> {
  const items = await fetchDeleted(api, resourceType);
  if (items.size === 0) out.message(`No deleted ${resourceType.noun} can be restored.`);
  out.list([...items.keys()], {
    NAME: (item) => items.get(item) ?? null,
    DELETED: ({ deletedAt }) => deletedAt,
    UNTIL: ({ restorableUntil }) => restorableUntil,
    ID: ({ id }) => id,
  });
}

/** Finds a deleted resource by name or ID. */
export async function findDeleted<Item extends DeletedResource>(
  api: Api,
  nameOrId: string,
  resourceType: DeletedResourceType<Item>,
): Promise<Item> {
  const listCommand = `cg ${resourceType.noun} list --deleted`;
  const [match, secondMatch] = [...(await fetchDeleted(api, resourceType))].flatMap(([item, name]) =>
    [item.id, name].includes(nameOrId) ? item : [],
  );
  if (!match)
    return abortCommand(
      'failed',
      `No deleted ${resourceType.noun} "${nameOrId}" can be restored. To see those that can, run: ${listCommand}`,
    );
  return secondMatch
    ? abortCommand(
        'failed',
        `Several deleted ${resourceType.noun}s are named ${nameOrId}. Specify one by ID: ${listCommand}`,
      )
    : match;
}

/** Restores a resource, optionally under a new name or email address. */
export async function restoreAs<Item>(
  api: Api,
  path: string,
  option: 'name' | 'email',
  newValue: string | undefined,
): Promise<Item> {
  try {
    return await api.change<Item>('POST', `${path}/restore`, { [option]: newValue });
  } catch (error) {
    if (error instanceof ApiError && ['name-taken', 'email-taken'].includes(error.code))
      abortCommand('failed', `That ${option} is now in use. To restore it under another one, add --${option} NEW`);
    throw error;
  }
}

/** Describes how to undo a deletion, if that is possible. */
export function describeRestore(preview: DeletionPreview, command: string): string {
  const until = preview.restorableUntil;
  return until ? ` To restore it before ${until}, run: cg ${command}` : '';
}
