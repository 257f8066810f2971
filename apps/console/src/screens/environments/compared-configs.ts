import { infiniteQueryOptions } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import type { Compared } from '../../api/comparison';

/** A value that an environment overrides. Promotions do not change it. */
export interface Override {
  readonly pointer: string;
  /** The value as JSON, if the comparison includes it at this pointer. */
  readonly text: string | undefined;
}

/** A config in an environment, compared with the base project. */
export interface EnvironmentConfig {
  readonly version: number;
  readonly differs: boolean;
  /** The base project has a newer version than the one last promoted. */
  readonly isBehindBase: boolean;
  readonly overrides: readonly Override[];
  /** The number of overrides, if there are too many to list. */
  readonly unlistedOverrideCount: number | undefined;
}

export interface GridRow {
  readonly key: string;
  /** The version in the base project, or null if only environments have the config. */
  readonly version: number | null;
  /** One entry per environment, in the given order. */
  readonly environments: readonly (EnvironmentConfig | null)[];
}

/** The read position in the comparison of one environment with the base project. */
interface ListCursor {
  /** Configs that have been fetched but are not shown yet. */
  readonly buffered: readonly Compared[];
  /** The API cursor of the next page. Undefined before the first page, and null after the last. */
  readonly cursor: string | null | undefined;
}

interface GridPage {
  readonly configs: readonly GridRow[];
  readonly next: readonly ListCursor[] | undefined;
}

const initialCursor: ListCursor = { buffered: [], cursor: undefined };

async function refillBuffer(
  left: string,
  right: string,
  { buffered, cursor }: ListCursor,
  signal: AbortSignal,
): Promise<ListCursor> {
  if (buffered.length > 0 || cursor === null) return { buffered, cursor };
  const query = { left, right, limit: 100, ...(cursor && { cursor }) };
  const page = await dataOf(api.GET('/v1/compare', { params: { query }, signal }));
  return { buffered: page.items, cursor: page.nextCursor };
}

function toEnvironmentConfig(compared: Compared | undefined): EnvironmentConfig | null {
  if (!compared?.right) return null;
  const { differs, changes, right } = compared;
  const textAt = (pointer: string): string | undefined =>
    changes.find((change) => change.pointer === pointer && change.after !== undefined)?.after?.text;
  // If the config was never promoted from the base project, its whole content counts as a single override.
  const pointers = right.baseVersion === undefined ? [''] : (right.ownValues ?? []);
  return {
    version: right.version,
    differs,
    isBehindBase: right.isOlder === true,
    overrides: differs ? pointers.map((pointer) => ({ pointer, text: textAt(pointer) })) : [],
    unlistedOverrideCount: right.ownValuesCombined,
  };
}

/**
 * Compares a project's configs with those of all its environments, page by page, including configs that exist only in
 * an environment. The API returns one list per environment, sorted by key. A row is complete only once every list has
 * been read up to its key, so later entries stay buffered for the next page.
 */
export const comparedConfigs = (currentProjectId: string, parentId: string, environmentIds: readonly string[]) =>
  infiniteQueryOptions({
    queryKey: ['project', currentProjectId, 'configs', 'compared', parentId, ...environmentIds],
    initialPageParam: environmentIds.map(() => initialCursor) as readonly ListCursor[],
    getNextPageParam: ({ next }: GridPage) => next,
    select: ({ pages }) => pages.flatMap(({ configs }) => configs),
    queryFn: async ({ pageParam, signal }): Promise<GridPage> => {
      const lists = await Promise.all(
        pageParam.map((list, index) => refillBuffer(parentId, environmentIds[index] ?? '', list, signal)),
      );
      const lastFetchedKeys = lists.flatMap(({ buffered, cursor }) =>
        cursor === null ? [] : (buffered.at(-1)?.key ?? ''),
      );
      const isRowComplete = (key: string): boolean => lastFetchedKeys.every((last) => key <= last);
      const byKey = lists.map(({ buffered }) => new Map(buffered.map((config) => [config.key, config])));
      const keys = new Set(lists.flatMap(({ buffered }) => buffered.map(({ key }) => key)).filter(isRowComplete));
      return {
        configs: [...keys].sort().map((key) => {
          const perEnvironment = byKey.map((configs) => configs.get(key));
          const version = perEnvironment.find((compared) => compared?.left)?.left?.version ?? null;
          return { key, version, environments: perEnvironment.map(toEnvironmentConfig) };
        }),
        next:
          lastFetchedKeys.length === 0
            ? undefined
            : lists.map(({ buffered, cursor }) => ({
                buffered: buffered.filter(({ key }) => !isRowComplete(key)),
                cursor,
              })),
      };
    },
  });
