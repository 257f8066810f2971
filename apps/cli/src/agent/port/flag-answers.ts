import type { JsonValue } from '@config-guardian/values';
import {
  appendToken,
  isJsonArray,
  isJsonObject,
  jsonText,
  parseStored,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import type { AgentValues } from '../agent-values';
import type { Answer } from './answer';
import { etagOf } from './answer';
import type { HeldConfig } from './held-configs';
import { allConfigs, requireConfig } from './held-configs';
import type { PortProblem } from './refused-request';
import { RefusedRequest } from './refused-request';

/**
 * Implements the part of the OpenFeature Remote Evaluation Protocol (OFREP) that providers use. Some providers fail if
 * optional fields are absent, or on reasons that their SDK does not know, so every response has the same fields and one
 * of only two reasons.
 */

/** Evaluates one flag: a config (`checkout`) or a path inside it (`checkout/port`). */
export function flagAnswer(values: AgentValues, flag: string): Answer {
  const slash = flag.indexOf('/');
  const [key, pointer] = slash === -1 ? [flag, ''] : [flag.slice(0, slash), flag.slice(slash)];
  if (key.includes('#'))
    refuse(
      404,
      'config-not-found',
      'A flag must be a config key, such as checkout, or a path inside a config, such as checkout/port.',
    );
  const tokens = tokensOf(pointer);
  if (!tokens) refuse(400, 'malformed-request', `Invalid flag ${flag}: escape ~ in a field name as ~0, and / as ~1.`);
  const config = requireConfig(values, key);
  const content = parseStored(config.text);
  // The Ruby provider encodes a space as a plus sign.
  const value = valueAt(content, tokens) ?? valueAt(content, withBlanks(tokens));
  if (value === undefined) refuse(404, 'config-not-found', `${key} has no value at ${pointer}.`);
  return { body: flagText(flag, value, config, { index: values.status.index }) };
}

const withBlanks = (tokens: readonly string[]): readonly string[] => tokens.map((token) => token.replaceAll('+', ' '));

/** Lists every config and every path inside it, for providers that fetch all flags in bulk and cache them. */
export function flagsAnswer(values: AgentValues): Answer {
  const configs = allConfigs(values);
  return {
    etag: etagOf(configs.flatMap(({ key, text, version }) => [key, text, String(version)])),
    body: listOf(configs),
  };
}

function* listOf(configs: readonly HeldConfig[]): Generator<string> {
  let before = '{"flags":[';
  for (const config of configs)
    for (const flag of flagsIn(config, config.key, parseStored(config.text))) {
      yield before + flag;
      before = ',';
    }
  yield before === ',' ? ']}' : '{"flags":[]}';
}

function* flagsIn(config: HeldConfig, flag: string, value: JsonValue): Generator<string> {
  yield flagText(flag, value, config, {});
  const members = isJsonArray(value) || isJsonObject(value) ? Object.entries<JsonValue>(value) : [];
  for (const [name, member] of members) yield* flagsIn(config, appendToken(flag, name), member);
}

/**
 * Providers cannot represent null. Reporting the flag as disabled makes them return the default from the service's
 * code.
 */
function flagText(key: string, value: JsonValue, { version }: HeldConfig, metadata: object): string {
  return jsonText({
    key,
    ...(value === null ? { reason: 'DISABLED' } : { value, reason: 'STATIC' }),
    variant: version === null ? 'default' : String(version),
    metadata,
  });
}

/** The closest matches in https://openfeature.dev/specification/types#error-code. */
const errorCodes: Partial<Readonly<Record<PortProblem, string>>> = {
  'config-not-found': 'FLAG_NOT_FOUND',
  'malformed-json': 'PARSE_ERROR',
  'malformed-request': 'PARSE_ERROR',
  'not-ready': 'PROVIDER_NOT_READY',
  'payload-too-large': 'INVALID_CONTEXT',
};

/** Formats an error for OFREP providers. The only 5xx status code that they understand is 500. */
export const flagProblemAnswer = (
  flag: string | undefined,
  { status, code, message, headers }: RefusedRequest,
): Answer => ({
  ...{ status: Math.min(status, 500), headers },
  body: JSON.stringify({ key: flag, errorCode: errorCodes[code] ?? 'GENERAL', errorDetails: message, metadata: {} }),
});

function refuse(status: number, code: PortProblem, message: string): never {
  throw new RefusedRequest(status, code, message);
}
