import type { JsonValue } from '@config-guardian/values';
import {
  appendToken,
  hasFlagMarker,
  isJsonArray,
  isJsonObject,
  jsonText,
  parseStored,
  pointerOf,
  targetedFlagOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { isFlagOn } from '../../../../../libs/client/src/common/flag-rule';
import type { AgentValues } from '../agent-values';
import type { Reply } from './reply';
import { etagOf } from './reply';
import type { ServedConfig } from './served-configs';
import { allConfigs, requireConfig } from './served-configs';
import type { ProblemCode } from './request-error';
import { RequestError } from './request-error';

/**
 * Implements the part of the OpenFeature Remote Evaluation Protocol (OFREP) that providers use. Some providers fail if
 * optional fields are absent, or on reasons that their SDK does not know, so every response has the same fields and one
 * of only two reasons.
 */

export interface FlagContext {
  /** Empty if the request has none. */
  readonly targetingKey: string;
  readonly onMalformed: (flag: string) => void;
}

/** Evaluates one flag: a config (`checkout`) or a path inside it (`checkout/port`). */
export function flagReply(values: AgentValues, flag: string, context: FlagContext): Reply {
  const slash = flag.indexOf('/');
  const [key, pointer] = slash === -1 ? [flag, ''] : [flag.slice(0, slash), flag.slice(slash)];
  if (key.includes('#'))
    fail(
      404,
      'config-not-found',
      'A flag must be a config key, such as checkout, or a path inside a config, such as checkout/port.',
    );
  const tokens = tokensOf(pointer);
  if (!tokens) fail(400, 'malformed-request', `Invalid flag ${flag}: escape ~ in a field name as ~0, and / as ~1.`);
  const config = requireConfig(values, key);
  const content = parseStored(config.text);
  // The Ruby provider encodes a space as a plus sign.
  const storedTokens = valueAt(content, tokens) === undefined ? plusToSpace(tokens) : tokens;
  const value = valueAt(content, storedTokens);
  if (value === undefined) fail(404, 'config-not-found', `${key} has no value at ${pointer}.`);
  const result = evaluate(key + pointerOf(storedTokens), value, context);
  return { body: serializeFlag(flag, result, config, { index: values.status.index }) };
}

/** Turns a `$flag` object into a boolean, and returns any other value unchanged. */
function evaluate(name: string, value: JsonValue, { targetingKey, onMalformed }: FlagContext): JsonValue {
  if (!hasFlagMarker(value)) return value;
  const flag = targetedFlagOf(value);
  if (flag) return isFlagOn(flag, name, targetingKey);
  onMalformed(name);
  return false;
}

const plusToSpace = (tokens: readonly string[]): readonly string[] => tokens.map((token) => token.replaceAll('+', ' '));

/** Lists every config and every path inside it, for providers that fetch all flags in bulk and cache them. */
export function flagsReply(values: AgentValues, context: FlagContext): Reply {
  const configs = allConfigs(values);
  const dependsOnKey = configs.some(({ text }) => text.includes('"$flag"'));
  return {
    etag: etagOf([
      dependsOnKey ? context.targetingKey : '',
      ...configs.flatMap((config) => [config.key, config.text, variantOf(config)]),
    ]),
    body: serializeFlags(configs, context),
  };
}

function* serializeFlags(configs: readonly ServedConfig[], context: FlagContext): Generator<string> {
  let separator = '{"flags":[';
  for (const config of configs)
    for (const flag of flagsIn(config, config.key, parseStored(config.text), context)) {
      yield separator + flag;
      separator = ',';
    }
  yield separator === ',' ? ']}' : '{"flags":[]}';
}

function* flagsIn(config: ServedConfig, flag: string, stored: JsonValue, context: FlagContext): Generator<string> {
  const value = evaluate(flag, stored, context);
  yield serializeFlag(flag, value, config, {});
  const children = isJsonArray(value) || isJsonObject(value) ? Object.entries<JsonValue>(value) : [];
  for (const [name, child] of children) yield* flagsIn(config, appendToken(flag, name), child, context);
}

/**
 * Serializes one flag. Providers cannot represent null, so a null value is reported as disabled, which makes them
 * return the default from the service's code.
 */
function serializeFlag(key: string, value: JsonValue, config: ServedConfig, metadata: object): string {
  return jsonText({
    key,
    ...(value === null ? { reason: 'DISABLED' } : { value, reason: 'STATIC' }),
    variant: variantOf(config),
    metadata,
  });
}

const variantOf = ({ version, isCandidate }: ServedConfig): string =>
  `${version ?? 'default'}${isCandidate ? '-candidate' : ''}`;

/** Maps problem codes to the closest codes in https://openfeature.dev/specification/types#error-code. */
const errorCodes: Partial<Readonly<Record<ProblemCode, string>>> = {
  'config-not-found': 'FLAG_NOT_FOUND',
  'malformed-json': 'PARSE_ERROR',
  'malformed-request': 'PARSE_ERROR',
  'not-ready': 'PROVIDER_NOT_READY',
  'payload-too-large': 'INVALID_CONTEXT',
};

/** Formats an error for OFREP providers. The only 5xx status code that they understand is 500. */
export const flagErrorReply = (flag: string | undefined, { status, code, message, headers }: RequestError): Reply => ({
  status: Math.min(status, 500),
  headers,
  body: JSON.stringify({ key: flag, errorCode: errorCodes[code] ?? 'GENERAL', errorDetails: message, metadata: {} }),
});

function fail(status: number, code: ProblemCode, message: string): never {
  throw new RequestError(status, code, message);
}
