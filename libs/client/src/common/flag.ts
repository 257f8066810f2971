// The format of feature flags. The server, cg and the console use it through libs/values, so it uses no Node API.

export interface Flag {
  readonly enabled: boolean;
  readonly allow: ReadonlySet<string>;
  readonly deny: ReadonlySet<string>;
  readonly percent: number;
}

/** A config key and the tokens of a JSON Pointer into it. */
export interface FlagPath {
  readonly key: string;
  readonly tokens: readonly string[];
  /** The spelling that is hashed, such as `flags/new-checkout`. */
  readonly name: string;
}

/** Accepts `flags/new-checkout` and `flags#/new-checkout`. Returns undefined for an invalid path. */
export function parseFlagPath(path: string): FlagPath | undefined {
  const [, key, pointer = ''] = /^([^#/]+)#?(\/.*)?$/s.exec(path) ?? [];
  if (key === undefined || /~(?![01])/.test(pointer)) return undefined;
  const escapedTokens = pointer.split('/').slice(1);
  const tokens = escapedTokens.map((token) => token.replaceAll('~1', '/').replaceAll('~0', '~'));
  return { key, tokens, name: key + pointer };
}

/** Accepts a boolean or a `$flag` object, as `JSON.parse` returns them. Returns undefined for anything else. */
export function parseFlag(value: unknown): Flag | undefined {
  if (typeof value === 'boolean') return { enabled: value, allow: new Set(), deny: new Set(), percent: 100 };
  if (!isObject(value) || Object.keys(value).length !== 1 || !isObject(value['$flag'])) return undefined;
  const { enabled, allow = [], deny = [], percent = 0, ...unknownFields } = value['$flag'];
  // Ignoring a misspelled `deny` would turn the feature on for the users that it lists.
  if (Object.keys(unknownFields).length > 0) return undefined;
  if (typeof enabled !== 'boolean' || !isIdList(allow) || !isIdList(deny) || !isPercent(percent)) return undefined;
  return { enabled, allow: new Set(allow), deny: new Set(deny), percent };
}

/** Whether this is a number from 0 to 100 with at most two decimals. */
export const isPercent = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= 100 && Math.round(value * 100) / 100 === value;

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isIdList = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((id) => typeof id === 'string');
