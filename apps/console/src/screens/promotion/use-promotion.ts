import { formatCount, toPromotionItem } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { previewPromotion } from '../../api/promotions';
import { useDryRun } from '../../api/dry-run';
import { subjectOf } from '../value-table/field-names';
import { type Choices, fetchDifferences, type PromotionScope } from './differences';
import { pinnedPreview } from '../../ui/use-pinned';

const describe = (names: readonly string[], noun: string): string =>
  names.length === 1 ? String(names[0]) : formatCount(names.length, noun);

/** Loads the differences, and previews the chosen ones. Fields are written as `items`, and whole configs as `promotion`. */
export function usePromotion(scope: PromotionScope, choices: Choices, keepConflicts: boolean) {
  const { source, target } = scope;
  const list = useQuery({
    ...pinnedPreview,
    queryKey: ['promotion', target.id, source.id, scope.configKey],
    queryFn: () => fetchDifferences(scope),
  });
  const pointersOf = (key: string): readonly string[] => choices.get(key)?.pointers ?? [];
  const items = (list.data ?? []).flatMap(({ key, left, fields = [] }) => {
    if (!left || choices.get(key)?.type !== 'fields') return [];
    const chosen = fields.filter(({ pointer, obstacle }) => !obstacle && pointersOf(key).includes(pointer));
    const config = { projectId: target.id, key, expectedVersion: left.version };
    return chosen.length > 0 ? [toPromotionItem(config, chosen)] : [];
  });
  const fieldsDryRun = useDryRun(items);

  const configs = (list.data ?? []).filter(({ key }) => choices.get(key)?.type === 'whole');
  const keys = configs.map(({ key }) => key);
  const include = keys.flatMap((key) => pointersOf(key).map((pointer) => ({ key, pointer })));
  const body = { from: source.id, keys, keepConflicts, ...(include.length > 0 && { include }) };
  const wholeDryRun = useQuery({
    ...pinnedPreview,
    queryKey: ['promotion', target.id, body],
    enabled: keys.length > 0,
    queryFn: () => previewPromotion(target.id, body),
  });
  // The list already holds the previews of a promotion without these options, but not the selection's warnings.
  const hasOptions = include.length > 0 || keepConflicts;
  const wholePreviews = hasOptions ? (wholeDryRun.data?.items ?? []) : configs.flatMap(({ item }) => item ?? []);
  // These versions make the promotion fail if a config has changed since the preview.
  const expected = wholePreviews
    .filter(({ projectId }) => projectId === target.id)
    .map(({ key, baseVersion, previousVersion }) => ({ key, baseVersion: Number(baseVersion), previousVersion }));
  const pinnedInclude = body.include?.map((path) => {
    const inSource = wholePreviews.find(({ projectId, key }) => projectId === source.id && key === path.key);
    return { ...path, expectedVersion: inSource?.previousVersion ?? undefined };
  });
  const fieldNames = items.flatMap(({ key, patch }) => patch.map(({ path }) => subjectOf(key, path)));
  const configNames = expected.map(({ key }) => key);
  return {
    list,
    items,
    promotion: keys.length > 0 ? { ...body, expected, include: pinnedInclude } : undefined,
    dryRun: {
      previews: [...fieldsDryRun.previews, ...wholePreviews],
      warnings: [...fieldsDryRun.warnings, ...(wholeDryRun.data?.warnings ?? [])],
      isPending: fieldsDryRun.isPending || (wholeDryRun.isLoading && !wholeDryRun.failureReason),
    },
    previewError: fieldsDryRun.error ?? wholeDryRun.failureReason,
    subject: keys.length > 0 ? describe(configNames, 'config') : describe(fieldNames, 'field'),
  };
}
