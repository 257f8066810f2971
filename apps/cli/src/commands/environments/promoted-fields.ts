import { fieldObstacles, fieldRisks, isAtOrBelow, pointerOf, toPromotionItem, valueAt } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { ConfigPath } from '../../api/config-path';
import type { Project } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import type { ChangeOptions } from '../change-requests/change-options';
import type { ChangesetItem } from '../change-requests/open-request';
import type { Context } from '../shared/command';
import { describeLink } from '../shared/linked-configs';
import { type Revision, fetchRecentRevisions } from '../shared/revisions';
import { requireConfig } from '../shared/stored-config';
import { findRemainingExpiries } from './remaining-expiries';
import { type Finding, type RiskCode, createRisk } from '../shared/risky-changes';

type Field = ApiSchemas['ComparedFieldDto'];

const riskCodes: Readonly<Record<keyof typeof fieldRisks, RiskCode>> = {
  'stops-following': 'override-created',
  'replaces-override': 'override-replaced',
  'unknown-overrides': 'not-checked',
};

export interface Sides {
  readonly source: Project;
  readonly target: Project;
}

export interface FieldPlan {
  readonly items: readonly ChangesetItem[];
  readonly risks: readonly Finding[];
}

/** Compares one config, or all that differ. In the result, `left` is the target and `right` is the source. */
export function compareFields(
  { api }: Context,
  { source, target }: Sides,
  key?: string,
): Promise<readonly ApiSchemas['ComparedConfigDto'][]> {
  const query = { left: target.id, right: source.id, fields: true, key, differing: key === undefined };
  return api.list<ApiSchemas['ComparedConfigDto']>('/v1/compare', query);
}

/** Returns the items that copy the fields at or below the paths, and their risks. */
export async function planFields(
  context: Context,
  sides: Sides,
  paths: readonly ConfigPath[],
  options: ChangeOptions,
): Promise<FieldPlan> {
  const { target } = sides;
  const items: ChangesetItem[] = [];
  const risks: Finding[] = [];
  for (const key of new Set(paths.map((path) => path.key))) {
    const [config] = await compareFields(context, sides, key);
    const { fields, targetVersion } = requireCopyableConfig(sides, key, config);
    const namedPaths = paths.filter((each) => each.key === key);
    const chosen = new Set<Field>();
    for (const path of namedPaths) {
      const matches = selectFields(target, path, fields);
      if (matches.length === 0) await reportEqual(context, sides, path, options);
      for (const field of matches) chosen.add(field);
    }
    const named = namedPaths.map(({ tokens }) => pointerOf(tokens));
    for (const field of chosen) risks.push(...reviewField(context, sides, key, field, named.includes(field.pointer)));
    risks.push(...(await findRemainingExpiries(context, target, { key, named, differing: [...chosen] })));
    if (chosen.size > 0)
      items.push(toPromotionItem({ projectId: target.id, key, expectedVersion: targetVersion }, [...chosen]));
  }
  return { items, risks };
}

/** Returns the fields that differ. Fails unless both sides have the config, and the target can change it. */
function requireCopyableConfig(
  { source, target }: Sides,
  key: string,
  config: ApiSchemas['ComparedConfigDto'] | undefined,
): { readonly fields: readonly Field[]; readonly targetVersion: number } {
  const { left: inTarget, right: inSource, fields = [], omittedFields } = config ?? {};
  // A config's `source` field means that it is linked to another project.
  if (inTarget?.source) abortCommand('failed', describeLink(key, inTarget.source));
  if (inSource?.source && !inTarget)
    abortCommand('failed', `${describeLink(key, inSource.source)} Link it in ${target.name} too.`);
  if (!inTarget && inSource && source.parentId !== null && inSource.baseVersion === undefined)
    abortCommand('failed', `${key} was created in ${source.name}. Instead of the path, use: ${key} --include ${key}`);
  if (!inTarget || !inSource)
    abortCommand('failed', `${(inSource ? target : source).name} has no config "${key}". Promote the whole config.`);
  if (omittedFields) abortCommand('failed', `${key} has too many differences to list. Copy the value with cg set.`);
  return { fields, targetVersion: inTarget.version };
}

/** Returns the fields at or below the path. Fails if the path is inside a field, which can only be copied as a whole. */
function selectFields(target: Project, { key, tokens }: ConfigPath, fields: readonly Field[]): readonly Field[] {
  const requested = pointerOf(tokens);
  const outer = fields.find(({ pointer }) => requested.startsWith(`${pointer}/`));
  if (outer)
    abortCommand(
      'failed',
      `${key}#${requested} is part of one value, ${key}#${outer.pointer}. To change only this part, use cg set in ${target.name}.`,
    );
  return fields.filter(({ pointer }) => isAtOrBelow(pointer, requested));
}

/** Fails if the field cannot be copied, and otherwise returns its risks. `isNamed` is false below a named path. */
function reviewField(
  { out }: Context,
  { source, target }: Sides,
  key: string,
  field: Field,
  isNamed: boolean,
): readonly Finding[] {
  const { pointer, obstacle, risk, isOlder, isLeftOverride } = field;
  const path = `${key}#${pointer}`;
  if (obstacle) abortCommand('failed', `Cannot promote ${path} from ${source.name}. ${fieldObstacles[obstacle]}`);
  const risks: Finding[] = [];
  if (isOlder)
    risks.push(
      createRisk('promotion-outdated', `${path} gets an older value, because ${source.name} is behind ${target.name}.`),
    );
  const replacement = `This replaces the override of ${path} in ${target.name}.`;
  if (risk) risks.push(createRisk(riskCodes[risk], `${path}: ${fieldRisks[risk]}`));
  else if (isLeftOverride && !isNamed)
    risks.push(createRisk('override-replaced', replacement, 'Name only the fields to copy.'));
  else if (isLeftOverride) out.message(replacement);
  return risks;
}

/** A path without differences may be a typo, be removed already, or have the value only until a scheduled change. */
async function reportEqual(
  { api, out }: Context,
  { source, target }: Sides,
  path: ConfigPath,
  options: ChangeOptions,
): Promise<void> {
  const config = await requireConfig(api, target, path.key);
  const name = `${path.key}#${pointerOf(path.tokens)}`;
  const hasPath = ({ content = null }: Pick<Revision, 'content'>) => valueAt(content, path.tokens) !== undefined;
  if (!hasPath(config) && !(await fetchRecentRevisions(api, target, path.key)).some(hasPath))
    abortCommand('failed', `${name} exists in neither ${source.name} nor ${target.name}. Check the path with cg get.`);
  out.message(`${name} is already the same in ${source.name} and ${target.name}.`);
  if (options.at !== undefined || options.until !== undefined)
    abortCommand('failed', 'Nothing was changed: --at and --until need a difference. Omit this path, or use cg set.');
}
