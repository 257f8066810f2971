import { fieldOf, type JsonNode } from '../../json/json-tree';
import { childRulesOf, definitionsIn, type Rule, ruleAt } from './rule';

const limitKeywords = [
  ['minimum', 'maximum'],
  ['minLength', 'maxLength'],
  ['minItems', 'maxItems'],
] as const;

function contradictionsIn(rule: Rule, name: string): readonly string[] {
  const limitOf = (keyword: string): number => Number(fieldOf(rule.constraints, keyword)?.node.value);
  if (limitKeywords.some(([min, max]) => limitOf(min) > limitOf(max)))
    return [`The minimum of ${name} is above its maximum`];
  if (fieldOf(rule.constraints, 'enum')?.node.children?.length === 0) return [`Enter the allowed values of ${name}`];
  return childRulesOf(rule).flatMap((child) => contradictionsIn(child.rule, child.name ?? name));
}

/** Describes the first row of the table whose constraints no value can meet, although JSON Schema allows them. */
export function findContradiction(root: JsonNode): string | undefined {
  const rows = [{ rule: ruleAt(root, []), name: 'Root' }, ...definitionsIn(root).definitions];
  return rows.flatMap(({ rule, name = '' }) => contradictionsIn(rule, name))[0];
}
