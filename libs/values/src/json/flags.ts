// The SDK's package must be self-contained, so the parser and the rule live there.
import { type Flag, parseFlag } from '../../../client/src/common/flag';
import { shorten } from '../text/shorten';
import { jsonText } from './json-text';
import { isJsonObject, type JsonObject, type JsonValue } from './json-value';

export { isPercent, parseFlagPath } from '../../../client/src/common/flag';
export type { Flag };

/** Whether the value is meant as a `$flag` object. It may be malformed. */
export const hasFlagMarker = (value: JsonValue | undefined): boolean =>
  isJsonObject(value) && Object.hasOwn(value, '$flag');

/** Returns the flag of a well-formed `$flag` object. Its numbers are rounded as the SDKs round them. */
export const targetedFlagOf = (value: JsonValue | undefined): Flag | undefined =>
  hasFlagMarker(value) ? parseFlag(JSON.parse(jsonText(value))) : undefined;

/** Like `targetedFlagOf`, but also accepts a boolean. */
export const flagOf = (value: JsonValue | undefined): Flag | undefined =>
  typeof value === 'boolean' ? parseFlag(value) : targetedFlagOf(value);

/** Tells the author of a malformed flag how to repair it. */
export const flagFormatAdvice =
  'Write true, false or {"$flag": {"enabled": true, "allow": ["acme"], "deny": [], "percent": 10}}, ' +
  'with no other fields, IDs in quotes, and a percentage from 0 to 100 with at most two decimals';

/** Says who gets the feature while the flag is enabled, such as "acme and 10% of users". */
export function describeAudience({ allow, deny, percent }: Flag): string {
  const allowed = [...allow].filter((id) => !deny.has(id));
  const groups = [describeIds(allowed), percent > 0 ? `${percent}% of users` : ''].filter((group) => group !== '');
  if (groups.length === 0) return 'no users';
  const audience = percent === 100 ? 'all users' : groups.join(' and ');
  return deny.size > 0 && percent > 0 ? `${audience}, except ${describeIds([...deny])}` : audience;
}

const maxListedIds = 2;

const describeIds = (ids: readonly string[]): string =>
  ids.length > maxListedIds ? `${ids.length} IDs` : ids.map((id) => shorten(id, 40)).join(', ');

const idListSchema = { type: 'array', items: { type: 'string' } };

/** Accepts only well-formed `$flag` objects. */
export const flagSchema: JsonObject = {
  type: 'object',
  properties: {
    $flag: {
      type: 'object',
      properties: {
        enabled: { type: 'boolean' },
        allow: idListSchema,
        deny: idListSchema,
        percent: { type: 'number', minimum: 0, maximum: 100, multipleOf: 0.01 },
      },
      required: ['enabled'],
      additionalProperties: false,
    },
  },
  required: ['$flag'],
  additionalProperties: false,
};
