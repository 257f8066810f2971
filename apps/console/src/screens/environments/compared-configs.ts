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
  readonly isOlder: boolean;
  readonly overrides: readonly Override[];
  /** The number of overrides, if there are too many to list. */
  readonly combined: number | undefined;
}

export interface GridRow {
  readonly key: string;
  /** The version in the base project, or null if only environments have the config. */
  readonly version: number | null;
  /** One entry per environment, in the given order. */
  readonly environments: readonly (EnvironmentConfig | null)[];
}

interface ListCursor {
  /** Configs that have been fetched but are not shown yet. */
  readonly rest: readonly Compared[];
  /** Null at the end of the list. */
  readonly cursor: string | null | undefined;
}

interface Comparison {
  readonly configs: readonly GridRow[];
  readonly next: readonly ListCursor[] | undefined;
}

const initialCursor: ListCursor = { rest: [], cursor: undefined };

async function fetchMore(
  left: string,
  right: string,
  { rest, cursor }: ListCursor,
  signal: AbortSignal,
): Promise<ListCursor> {
  if (rest.length > 0 || cursor === null) return { rest, cursor };
  const query = { left, right, limit: 100, ...(cursor && { cursor }) };
  const page = await dataOf(api.GET('/v1/compare', { params: { query }, signal }));
  return { rest: page.items, cursor: page.nextCursor };
}

function toEnvironmentConfig(compared: Compared | undefined): EnvironmentConfig | null {
  if (!compared?.right) return null;
  const { differs, changes, right } = compared;
  const textAt = (pointer: string): string | undefined =>
    changes.find((change) => change.pointer === pointer && change.after !== undefined)?.after?.text;
  // A config that was never promoted from the base is one override as a whole.
  const pointers = right.baseVersion === undefined ? [''] : (right.ownValues ?? []);
  return {
    version: right.version,
    differs,
    isOlder: right.isOlder === true,
    overrides: differs ? pointers.map((pointer) => ({ pointer, text: textAt(pointer) })) : [],
    combined: right.ownValuesCombined,
  };
}

/**
 * Compares a project's configs with those of all its environments, page by page, including configs that exist only in
 * an environment. Each list is sorted by key and fetched once; rows are shown up to the last key that all lists have
 * reached.
 */
export const comparedConfigs = (currentProjectId: string, parentId: string, environmentIds: readonly string[]) =>
  infiniteQueryOptions({
    queryKey: ['project', currentProjectId, 'configs', 'compared', parentId, ...environmentIds],
    initialPageParam: environmentIds.map(() => initialCursor) as readonly ListCursor[],
    getNextPageParam: ({ next }: Comparison) => next,
    select: ({ pages }) => pages.flatMap(({ configs }) => configs),
    queryFn: async ({ pageParam, signal }): Promise<Comparison> => {
      const lists = await Promise.all(
        pageParam.map((list, index) => fetchMore(parentId, environmentIds[index] ?? '', list, signal)),
      );
      const reached = lists.flatMap(({ rest, cursor }) => (cursor === null ? [] : (rest.at(-1)?.key ?? '')));
      const isReached = (key: string): boolean => reached.every((last) => key <= last);
      const byKey = lists.map(({ rest }) => new Map(rest.map((config) => [config.key, config])));
      const keys = new Set(lists.flatMap(({ rest }) => rest.map(({ key }) => key)).filter(isReached));
      return {
        configs: [...keys].sort().map((key) => {
          const perEnvironment = byKey.map((configs) => configs.get(key));
          const version = perEnvironment.find((compared) => compared?.left)?.left?.version ?? null;
          return { key, version, environments: perEnvironment.map(toEnvironmentConfig) };
        }),
        next:
          reached.length === 0
            ? undefined
            : lists.map(({ rest, cursor }) => ({ rest: rest.filter(({ key }) => !isReached(key)), cursor })),
      };
    },
  });
