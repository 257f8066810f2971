import { api, type ApiSchemas, dataOf } from '../../api/client';
import type { Compared } from '../../api/comparison';
import { hasCode } from '../../api/problem';
import { previewPromotion } from '../../api/promotions';
import { fetchAllPages } from '../../api/queries';
import type { Project } from '../../ui/project-family';

export interface PromotionScope {
  readonly source: Project;
  readonly target: Project;
  /** Limits the promotion to one config. */
  readonly configKey?: string | undefined;
  /** Without a role in the base project, only fields can be promoted. */
  readonly canReadBase: boolean;
}

/** A config that differs between the target (`left`) and the source (`right`), or has an override to make the default. */
export interface Difference extends Partial<Compared> {
  readonly key: string;
  /** The effect of promoting the whole config. */
  readonly item?: ApiSchemas['DryRunItemDto'];
  readonly unmerged?: ApiSchemas['PromotionDto']['unmerged'][number];
  readonly isTemporary?: boolean;
  /** Whether promoting the whole config takes values back to an earlier base version. */
  readonly isOlder?: boolean;
  /** The overrides that all environments share. */
  readonly shared?: readonly ApiSchemas['OverrideDto'][];
}

/** The selection in one config: either fields to copy, or the whole config with the overrides to move into base. */
export type Choice = { readonly type: 'fields' | 'whole'; readonly pointers: readonly string[] };
export type Choices = ReadonlyMap<string, Choice | undefined>;

export async function fetchDifferences(scope: PromotionScope): Promise<readonly Difference[]> {
  const { source, target, configKey: key, canReadBase } = scope;
  const query = { left: target.id, right: source.id, key, differing: true, fields: true, limit: 200 };
  const body = { from: source.id, ...(key && { keys: [key] }) };
  const [compared, promotion] = await Promise.all([
    fetchAllPages((cursor) => dataOf(api.GET('/v1/compare', { params: { query: { ...query, cursor } } }))),
    canReadBase
      ? previewPromotion(target.id, body).catch((error: unknown) => {
          // A config that the source created has no base version to promote, but it still has fields.
          if (!hasCode(error, 'config-not-found')) throw error;
        })
      : undefined,
  ]);
  const byKey = new Map<string, Difference>(compared.map((config) => [config.key, config]));
  const add = (part: Difference): unknown => byKey.set(part.key, { ...byKey.get(part.key), ...part });
  for (const item of promotion?.items ?? []) add({ key: item.key, item });
  for (const unmerged of promotion?.unmerged ?? [])
    add({ key: unmerged.key, unmerged, isOlder: byKey.get(unmerged.key)?.fields?.[0]?.isOlder });
  for (const key of promotion?.older ?? []) add({ key, isOlder: true });
  for (const { key } of promotion?.skipped ?? []) add({ key, isTemporary: true });
  for (const { key, isShared, ...override } of promotion?.leftBehind ?? [])
    if (isShared) add({ key, shared: [...(byKey.get(key)?.shared ?? []), override] });
  return [...byKey.values()].sort((a, b) => Number(differsOnlyInOverrides(a)) - Number(differsOnlyInOverrides(b)));
}

/** A copy of a shared config is neither promoted nor overwritten. */
export const isLinked = ({ left, right }: Difference): boolean => Boolean(left?.source ?? right?.source);

/** Such a value, like the address of a database, is usually meant to differ between environments. */
export const isOverriddenInBoth = ({ isLeftOverride, isRightOverride }: ApiSchemas['ComparedFieldDto']): boolean =>
  isLeftOverride && isRightOverride;

const differsOnlyInOverrides = ({ item, unmerged, fields = [] }: Difference): boolean =>
  !item && !unmerged && fields.length > 0 && fields.every(isOverriddenInBoth);

/** Selects every config that has changes from base, except older ones. */
export function selectAllConfigs(differences: readonly Difference[]): Choices {
  const selected = differences.filter(({ item, unmerged, isOlder }) => (item ?? unmerged) && !isOlder);
  return new Map(selected.map(({ key }) => [key, { type: 'whole', pointers: [] }]));
}
