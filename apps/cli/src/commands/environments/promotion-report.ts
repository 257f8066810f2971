import { isAtOrBelow, textOf, isMissingInBase } from '@config-guardian/values';
import type { ApiSchemas, WithOptional } from '../../api/api-schemas';
import { quoteForShell } from '../../terminal/shell-quoting';
import { hangingIndent, type Lines } from '../../terminal/terminal-text';
import { formatTime } from '../../terminal/time-arguments';
import { localZone } from '../../terminal/local-zone';
import type { Context } from '../shared/command';
import {
  describeKeptOverride,
  describeRemovedOverride,
  formatOverrideListItem,
  type Override,
} from './describe-overrides';
import { compareFields, type Sides } from './promoted-fields';
import type { Finding } from '../shared/risky-changes';

/**
 * `kept` lists the target's overrides that survive the promotion, and `ended` those that the promotion removes.
 * `leftBehind` lists the source's overrides, which are not promoted. `skipped` lists the configs that hold a temporary
 * value, and `unmerged` the texts whose changes were not merged.
 */
export type Promotion = WithOptional<
  ApiSchemas['PromotionDto'],
  'skipped' | 'unmerged' | 'older' | 'leftBehind' | 'isSourceEmpty'
>;

interface Names {
  readonly target: string;
  readonly base: string;
  /** Undefined if the source is the base project. */
  readonly source: string | undefined;
}

const maxListedOverrides = 20;

const unmergedHints = {
  'not-requested': ' Omit --no-merge-text.',
  conflict: " To keep the environment's lines there and merge the rest, add --keep-conflicts.",
  'not-mergeable': " To keep the environment's text and mark it as up to date, add --keep-conflicts.",
  temporary: '',
} as const;

function listOverrides(heading: string, overrides: readonly Override[], other?: string): Lines {
  if (overrides.length === 0) return [];
  const lines = overrides.slice(0, maxListedOverrides).flatMap((override) => formatOverrideListItem(override, other));
  const more = overrides.length - maxListedOverrides;
  return hangingIndent([heading, ...lines, ...(more > 0 ? [`and ${more} more`] : [])], 4);
}

/** Names the overrides that keep the target different from the source, unless the promotion reports them itself. */
export async function reportTargetOverrides(
  context: Context,
  sides: Sides,
  keys: readonly string[],
  { kept, ended }: Promotion,
  items: readonly Partial<ApiSchemas['DryRunItemDto']>[],
): Promise<void> {
  const { source, target } = sides;
  // The promotion may have succeeded, so a failed lookup must not fail the command.
  const configs = await compareFields(context, sides, keys.length === 1 ? keys[0] : undefined).catch(() =>
    context.out.message(`Warning: Could not list the overrides of ${target.name}. Use cg compare.`),
  );
  const overrides = (configs ?? []).flatMap(({ key, fields = [], omittedFields }) => {
    if (keys.length > 0 && !keys.includes(key)) return [];
    if (omittedFields) context.out.message(`Warning: ${key} has too many differences to list all its overrides.`);
    const reported = [...kept, ...ended].filter((override) => override.key === key);
    // A text config has one field, the whole content. After a dry run, the comparison still has the target's text from
    // before the merge, so the merged text comes from the dry run's item. If it equals the source's, no override remains.
    const item = items.find((each) => each.projectId === target.id && each.key === key);
    const isTextConfig = fields[0]?.pointer === '' && textOf(fields[0].before) !== undefined;
    const merge = isTextConfig ? item?.changes?.[0] : undefined;
    if (merge && textOf(merge.after) === textOf(fields[0]?.after)) return [];
    const merged = merge && { value: merge.after, isCut: merge.isCut };
    return fields
      .filter((field) => field.isLeftOverride && !reported.some(({ pointer }) => isAtOrBelow(field.pointer, pointer)))
      .map(({ pointer, before, after }) => ({ key, pointer, value: before, parentValue: after, ...merged }));
  });
  const heading = `These overrides keep ${target.name} different from ${source.name}:`;
  context.out.message(listOverrides(heading, overrides, source.name));
}

/** Returns the promotion's warnings, with the way around each omission. */
export const findingsOf = (promotion: Promotion): readonly Finding[] =>
  (promotion.warnings ?? []).map((warning) =>
    warning.code === 'promotion-incomplete' ? { ...warning, advice: adviseOnOmission(promotion, warning) } : warning,
  );

function adviseOnOmission({ kept, skipped = [], unmerged = [] }: Promotion, { key }: Finding): readonly string[] {
  const text = unmerged.find((each) => each.key === key);
  if (text) return [`${text.message}${unmergedHints[text.reason]}`];
  if (skipped.some((each) => each.key === key)) return ['Wait until that value expires, or make it permanent.'];
  const overrides = kept.filter((each) => each.key === key);
  if (overrides.some(isMissingInBase)) return ['To delete it there too, use cg delete.'];
  return overrides.length > 0 ? ['To replace an override, promote its path.'] : [];
}

/** Reports everything that does not reach the target, and why there is nothing to promote if that is so. */
export function reportUnpromoted({ out }: Context, promotion: Promotion, names: Names): void {
  const { target, source, base } = names;
  const { changesets, kept, ended, skipped = [], unmerged = [], leftBehind = [] } = promotion;
  for (const override of kept) out.message(describeKeptOverride(target, override));
  for (const override of ended) out.message(describeRemovedOverride(override));
  for (const { key, until } of skipped)
    out.message(
      `Skipped ${key}: it holds a temporary value in ${source ?? base} until ${formatTime(until, localZone()?.name)}.`,
    );
  for (const { message } of promotion.linkedConfigs ?? []) out.message(message);
  for (const { reason, message } of unmerged) out.message(`${message}${unmergedHints[reason]}`);
  const [shared, own] = [leftBehind.filter(({ isShared }) => isShared), leftBehind.filter(({ isShared }) => !isShared)];
  out.message(listOverrides(`These overrides stay in ${source}:`, own));
  if (!own.every(isMissingInBase)) out.message("To take one along, promote it by its path: 'KEY#/path'.");
  const created = own.find(isMissingInBase);
  if (created) out.message(`To take along a config that was created in ${source}, add --include ${created.key}.`);
  out.message(listOverrides('All environments share these overrides:', shared));
  if (shared.length > 0) out.message("To make one the default, add --include 'KEY#/path'.");
  if (changesets.length === 0) out.message(describeEmptyPromotion(promotion, names));
}

function describeEmptyPromotion(
  { kept, skipped = [], leftBehind = [], linkedConfigs = [], isSourceEmpty }: Promotion,
  { target, source, base }: Names,
): string {
  if (isSourceEmpty && leftBehind.length + linkedConfigs.length === 0)
    return source === undefined
      ? `Nothing to promote: ${base} has no configs.`
      : `Nothing to promote: ${source} has no configs from ${base} yet. Run first: cg promote ${quoteForShell(source)}`;
  if (kept.length + skipped.length + leftBehind.length + linkedConfigs.length > 0)
    return `Nothing was promoted to ${target}.`;
  return source === undefined
    ? `${target} is already up to date.`
    : `${target} already has the versions that ${source} has.`;
}
