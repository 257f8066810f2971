// Overrides keywords of the Hyperjump validator, so that it gives the same results as the Ajv engine. A Hyperjump
// keyword has two steps: `compile` runs once per schema, and `interpret` checks a value with the result of `compile`.
// `Browser` reads the schema, and `Instance` reads the content.
import * as Browser from '@hyperjump/browser';
import {
  addKeyword,
  getKeywordName,
  type Keyword,
  Validation,
  type ValidationContext,
} from '@hyperjump/json-schema/experimental';
import * as Instance from '@hyperjump/json-schema/instance/experimental';
import type { JsonNode } from '@hyperjump/json-schema/instance/experimental';
import type { JsonValue } from '@config-guardian/values';
import { formatCheck } from './formats';
import { isMultipleOf } from './exact-numbers';
import { compilePattern, hasUniqueItems, createLimitCheck, numberKeywords, createEnumCheck } from './keyword-semantics';
import { addUndecidedKeywords } from './undecided-keywords';

const keywordId = (name: string): string => `https://json-schema.org/keyword/${name}`;
const formatIds = [
  'draft-04/format',
  'draft-06/format',
  'draft-07/format',
  'draft-2019-09/format',
  'draft-2020-12/format',
  'draft-2020-12/format-assertion',
  'draft-2019-09/format-assertion',
];

type Schema = Browser.Browser<never>;
interface EvaluationContext extends ValidationContext {
  readonly evaluatedProperties?: Set<string>;
}

/** Defines a keyword that checks a value and has no subschemas. */
function simpleKeyword(
  name: string,
  createCheck: (limit: JsonValue) => (value: JsonValue) => boolean,
): Keyword<(value: JsonValue) => boolean> {
  return {
    id: keywordId(name),
    compile: (schema) => Promise.resolve(createCheck(Browser.value(schema as never))),
    interpret: (check, instance) => check(Instance.value(instance)),
  };
}

/** Replaces some of the library's keywords with the implementations in `keyword-semantics.ts`. */
export function addCustomKeywords(): void {
  addKeyword(simpleKeyword('enum', (keys) => createEnumCheck(keys as string[])));
  addKeyword(simpleKeyword('const', (key) => createEnumCheck([key as string])));
  addKeyword(
    simpleKeyword('multipleOf', (limit) => {
      const check = isMultipleOf(limit as number | string);
      return (value) => typeof value !== 'number' || check(value);
    }),
  );
  for (const keyword of Object.keys(numberKeywords) as (keyof typeof numberKeywords)[]) {
    addKeyword(numberKeyword(keyword, keyword));
    addKeyword(numberKeyword(`draft-04/${keyword}`, keyword));
  }
  addKeyword(
    simpleKeyword(
      'uniqueItems',
      (unique) => (value) => unique !== true || !Array.isArray(value) || hasUniqueItems(value),
    ),
  );
  addKeyword(
    simpleKeyword('pattern', (limit) => {
      const pattern = compilePattern(limit as string);
      return (value) => typeof value !== 'string' || pattern.test(value);
    }),
  );
  for (const name of formatIds) {
    addKeyword(
      simpleKeyword(name, (limit) => {
        const check = formatCheck(limit as string);
        return (value) => typeof value !== 'string' || !check || check(value);
      }),
    );
  }
  addKeyword(patternProperties);
  addKeyword(additionalProperties);
  // This must come last, because it wraps the keywords that are registered so far.
  addUndecidedKeywords(formatIds);
}

/** Defines a numeric limit. In draft-04, a boolean sibling such as `exclusiveMinimum` makes the limit exclusive. */
function numberKeyword(name: string, keyword: keyof typeof numberKeywords): Keyword<(value: number) => boolean> {
  return {
    id: keywordId(name),
    compile: (schema, _ast, parent) => {
      const { exclusive } = numberKeywords[keyword];
      const siblings = Browser.value(parent as never) as Readonly<Record<string, JsonValue>>;
      const limit = Browser.value(schema as never) as number | string | boolean;
      return Promise.resolve(createLimitCheck(keyword, limit, exclusive !== undefined && siblings[exclusive] === true));
    },
    interpret: (check, instance) => Instance.typeOf(instance) !== 'number' || check(Instance.value(instance)),
  };
}

/** Compiles to pairs of a pattern and the URI of its subschema. */
const patternProperties: Keyword<[RegExp, string][], EvaluationContext> = {
  id: keywordId('patternProperties'),
  simpleApplicator: true,
  async compile(schema, ast) {
    const compiled: [RegExp, string][] = [];
    for await (const [pattern, propertySchema] of Browser.entries(schema as never)) {
      compiled.push([compilePattern(pattern), await Validation.compile(propertySchema as never, ast, schema)]);
    }
    return compiled;
  },
  interpret(patterns, instance, context) {
    if (Instance.typeOf(instance) !== 'object') return true;
    let valid = true;
    for (const [name, value] of fields(instance)) {
      for (const [pattern, schemaUri] of patterns) {
        if (!pattern.test(name)) continue;
        if (!Validation.interpret(schemaUri, value, context)) valid = false;
        context.evaluatedProperties?.add(name);
      }
    }
    return valid;
  },
};

/** Compiles to the names and patterns that the sibling keywords cover, and the URI of the schema for other fields. */
const additionalProperties: Keyword<[Set<string>, RegExp[], string], EvaluationContext> = {
  id: keywordId('additionalProperties'),
  simpleApplicator: true,
  async compile(schema, ast, parent) {
    const propertyNames = namesUnder(parent as never, schema.document.dialectId, 'properties');
    const patterns = namesUnder(parent as never, schema.document.dialectId, 'patternProperties');
    return [new Set(propertyNames), patterns.map(compilePattern), await Validation.compile(schema, ast, parent)];
  },
  interpret([propertyNames, patterns, schemaUri], instance, context) {
    if (Instance.typeOf(instance) !== 'object') return true;
    let valid = true;
    for (const [name, value] of fields(instance)) {
      if (propertyNames.has(name) || patterns.some((pattern) => pattern.test(name))) continue;
      if (!Validation.interpret(schemaUri, value, context)) valid = false;
      context.evaluatedProperties?.add(name);
    }
    return valid;
  },
};

function namesUnder(parent: Schema, dialectId: string, keyword: string): string[] {
  const name = getKeywordName(dialectId, keywordId(keyword));
  const parentSchema = Browser.value(parent) as Record<string, JsonValue>;
  const value = name === undefined || !Object.hasOwn(parentSchema, name) ? undefined : parentSchema[name];
  return typeof value === 'object' && value !== null ? Object.keys(value) : [];
}

function* fields(instance: JsonNode): Generator<[string, JsonNode]> {
  for (const [name, value] of Instance.entries(instance)) yield [Instance.value(name), value];
}
