import {
  appendToken,
  hasFlagMarker,
  isJsonArray,
  isJsonObject,
  type JsonObject,
  jsonText,
  type JsonValue,
  pointerOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { evaluateFlag } from '../../../../../libs/client/src/common/flag-rule';
import type { AgentValues } from '../agent-values';
import type { ParsedConfig, ParsedConfigs } from './parsed-configs';
import { etagOf, type Reply } from './reply';
import { allConfigs, requireConfig, type ServedConfig } from './served-configs';
import { type ProblemCode, RequestError } from './request-error';

/**
 * Implements the part of the OpenFeature Remote Evaluation Protocol (OFREP) that providers use. Some providers fail if
 * optional fields are absent, or on reasons that their SDK does not know, so every response has the same fields and a
 * standard reason.
 */

export interface FlagContext {
  /** Empty if the request has none, and undefined if it has one that is not usable as an ID. */
  readonly targetingKey: string | undefined;
  readonly onMalformed: (flag: string) => void;
  readonly parsedConfigs: ParsedConfigs;
}

interface FlagConfig extends ServedConfig {
  readonly parsed: ParsedConfig;
}

/** The fields of a response, other than the flag's key. */
interface Evaluation {
  readonly value?: JsonValue;
  readonly reason: string;
  readonly variant: string;
  readonly metadata: JsonObject;
}

const withParsed = (config: ServedConfig, { parsedConfigs }: FlagContext): FlagConfig => ({
  ...config,
  parsed: parsedConfigs.of(config),
});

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
  const config = withParsed(requireConfig(values, key), context);
  const { content } = config.parsed;
  // The Ruby provider encodes a space as a plus sign.
  const storedTokens = valueAt(content, tokens) === undefined ? plusToSpace(tokens) : tokens;
  const value = valueAt(content, storedTokens);
  if (value === undefined) fail(404, 'config-not-found', `${key} has no value at ${pointer}.`);
  const { metadata, ...result } = evaluate(config, key + pointerOf(storedTokens), value, context);
  return { body: jsonText({ key: flag, ...result, metadata: { ...metadata, index: values.status.index } }) };
}

function evaluate(config: FlagConfig, name: string, value: JsonValue, context: FlagContext): Evaluation {
  if (hasFlagMarker(value)) return evaluateTargeted(config, name, value, context);
  const version = { variant: variantOf(config), metadata: {} };
  // Providers cannot represent null. For a disabled flag, they return the default from the service's code.
  return value === null ? { reason: 'DISABLED', ...version } : { value, reason: 'STATIC', ...version };
}

/** Turns a `$flag` object into a boolean. The variant tells users apart, so the version is in the metadata. */
function evaluateTargeted(config: FlagConfig, name: string, value: JsonValue, context: FlagContext): Evaluation {
  const { parsed, version, isCandidate } = config;
  const flag = parsed.flagOf(value);
  if (!flag) context.onMalformed(name);
  const { isOn, reason } = evaluateFlag(flag, name, requireId(context));
  const metadata = { ...(version !== null && { version }), ...(isCandidate && { isCandidate }) };
  return { value: isOn, reason, variant: isOn ? 'on' : 'off', metadata };
}

/** An unusable ID would match no `deny` list, and so turn a flag on for a user who is denied. */
function requireId({ targetingKey }: FlagContext): string {
  return targetingKey ?? fail(400, 'validation-failed', 'The targetingKey must be a string, or an integer such as 42.');
}

const plusToSpace = (tokens: readonly string[]): readonly string[] => tokens.map((token) => token.replaceAll('+', ' '));

/** Lists every config and every path inside it, for providers that fetch all flags in bulk and cache them. */
export function flagsReply(values: AgentValues, context: FlagContext): Reply {
  const configs = allConfigs(values).map((config) => withParsed(config, context));
  const dependsOnKey = configs.some(({ parsed }) => parsed.mayHaveFlags);
  return {
    etag: etagOf([
      dependsOnKey ? requireId(context) : '',
      ...configs.flatMap((config) => [config.key, config.parsed.digest, variantOf(config)]),
    ]),
    body: serializeFlags(configs, context),
  };
}

function* serializeFlags(configs: readonly FlagConfig[], context: FlagContext): Generator<string> {
  let separator = '{"flags":[';
  for (const config of configs)
    for (const flag of flagsIn(config, config.key, config.parsed.content, context)) {
      yield separator + flag;
      separator = ',';
    }
  yield separator === ',' ? ']}' : '{"flags":[]}';
}

function* flagsIn(config: FlagConfig, flag: string, stored: JsonValue, context: FlagContext): Generator<string> {
  const evaluation = evaluate(config, flag, stored, context);
  yield jsonText({ key: flag, ...evaluation });
  const { value = null } = evaluation;
  const children = isJsonArray(value) || isJsonObject(value) ? Object.entries<JsonValue>(value) : [];
  for (const [name, child] of children) yield* flagsIn(config, appendToken(flag, name), child, context);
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
  'validation-failed': 'INVALID_CONTEXT',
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
