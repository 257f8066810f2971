import { removeUriSchemePlugin } from '@hyperjump/browser';
import '@hyperjump/json-schema/draft-04';
import '@hyperjump/json-schema/draft-06';
import '@hyperjump/json-schema/draft-07';
import '@hyperjump/json-schema/draft-2019-09';
import {
  registerSchema,
  type SchemaObject,
  setShouldValidateSchema,
  unregisterSchema,
} from '@hyperjump/json-schema/draft-2020-12';
import { BASIC, compile, type CompiledSchema, getSchema, interpret } from '@hyperjump/json-schema/experimental';
import * as Instance from '@hyperjump/json-schema/instance/experimental';
import { isJsonObject, type JsonValue, pointerOf, tokensOf, valueAt } from '@config-guardian/values';
import { distinctErrors } from './distinct-errors';
import type { Validate } from './ajv-engine';
import { dialectOf } from './dialect';
import { explainFailure } from './explain-error';
import { addCustomKeywords } from './hyperjump-keywords';
import type { LinkedResource } from './linked-schema';
import type { ValidationError } from './validation.types';

// Never fetch schemas from the network or the file system.
for (const scheme of ['http', 'https', 'file']) removeUriSchemePlugin(scheme);
// The linker has already validated the schema, and its output does not have to satisfy the meta-schema.
setShouldValidateSchema(false);
addCustomKeywords();

interface OutputUnit {
  readonly keyword: string;
  readonly absoluteKeywordLocation: string;
  readonly instanceLocation: string;
}

/**
 * Compiles linked resources with Hyperjump. The library's registry is global, so schemas are registered under unique
 * URIs, and only during compilation.
 */
export async function compileWithHyperjump(resources: readonly LinkedResource[]): Promise<Validate> {
  const root = resources[0];
  if (!root) throw new Error('there is no schema to compile');
  for (const { uri, draft, schema } of resources)
    registerSchema(schema as SchemaObject | boolean, uri, dialectOf(draft).uri);
  let compiled: CompiledSchema;
  try {
    compiled = await compile(await getSchema(root.uri));
  } finally {
    for (const { uri } of resources) unregisterSchema(uri);
  }
  const schemas = new Map(resources.map((resource) => [resource.uri, resource]));
  return (content, maxErrors) => {
    if (interpret(compiled, Instance.fromJs(content as never)).valid) return { valid: true, errors: [] };
    // Collecting the errors doubles the time, so skip it if none are needed.
    if (maxErrors === 0) return { valid: false, errors: [] };
    const output = interpret(compiled, Instance.fromJs(content as never), BASIC);
    const units = output.valid ? [] : (output.errors ?? []);
    return { valid: false, errors: distinctErrors(explainUnits(units, schemas, content), maxErrors) };
  };
}

function* explainUnits(
  units: readonly OutputUnit[],
  schemas: ReadonlyMap<string, LinkedResource>,
  content: JsonValue,
): Generator<ValidationError, void> {
  for (const unit of units) yield* explainUnit(unit, schemas, content);
}

function explainUnit(
  unit: OutputUnit,
  schemas: ReadonlyMap<string, LinkedResource>,
  content: JsonValue,
): ValidationError[] {
  const [uri = '', fragment = ''] = unit.absoluteKeywordLocation.split('#');
  const location = tokensOf(decodeURIComponent(fragment)) ?? [];
  const container = valueAt(schemas.get(uri)?.schema ?? null, location.slice(0, -1));
  const schema = isJsonObject(container) ? container : undefined;
  const keyword = location.at(-1) ?? '';
  const { tokens, isName } = parseLocation(unit.instanceLocation);
  const parent = tokens.slice(0, -1);
  const name = tokens.at(-1) ?? '';
  if (isName) return explainFailure({ pointer: pointerOf(parent), keyword, schema, value: name, fieldName: name });
  if (!unit.keyword.endsWith('/evaluation/validate'))
    return explainFailure({ pointer: pointerOf(tokens), keyword, schema, value: valueOrNull(content, tokens) });
  // The schema `false` failed. The keyword that contains it gives a better message.
  if (restKeywords.has(keyword) || (keyword === 'items' && schema && Object.hasOwn(schema, 'prefixItems')))
    return explainFailure({ pointer: pointerOf(parent), keyword, schema, value: valueOrNull(content, parent) });
  const isUnevaluated = keyword === 'unevaluatedProperties' || keyword === 'unevaluatedItems';
  const failedKeyword = isUnevaluated ? { keyword, schema } : { keyword: 'false schema', schema: undefined };
  return explainFailure({ pointer: pointerOf(tokens), ...failedKeyword, value: valueOrNull(content, tokens) });
}

/**
 * Keywords for the remaining fields or items. If their schema is `false`, the error is reported on the whole object or
 * array.
 */
const restKeywords: ReadonlySet<string> = new Set(['additionalProperties', 'additionalItems']);

function valueOrNull(content: JsonValue, tokens: readonly string[]): JsonValue {
  return valueAt(content, tokens) ?? null;
}

/** A leading asterisk means that the location refers to the field's name rather than its value. */
function parseLocation(location: string): { tokens: string[]; isName: boolean } {
  const pointer = decodeURIComponent(location.slice(location.indexOf('#') + 1));
  const isName = pointer.startsWith('*');
  return { tokens: tokensOf(isName ? pointer.slice(1) : pointer) ?? [], isName };
}
