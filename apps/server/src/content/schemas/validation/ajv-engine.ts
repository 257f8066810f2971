import Ajv, { type ErrorObject, type FuncKeywordDefinition, type KeywordDefinition, type Options } from 'ajv';
import Ajv2019 from 'ajv/dist/2019';
import Ajv2020 from 'ajv/dist/2020';
import AjvDraft04 from 'ajv-draft-04';
import { _Code } from 'ajv/dist/compile/codegen/code';
import type { JsonValue } from '@config-guardian/values';
import { alternativeKeywords } from './alternative-keywords';
import { explainAjvErrors } from './ajv-errors';
import { formatCheck, formatNames } from './formats';
import { isMultipleOf } from './exact-numbers';
import { compilePattern, hasUniqueItems, createLimitCheck, numberKeywords, createEnumCheck } from './keyword-semantics';
import type { LinkedResource } from './linked-schema';
import type { Draft, ValidationResult } from './validation.types';

export type Validate = (content: JsonValue, maxErrors: number) => ValidationResult;

const regExp = Object.assign((pattern: string) => compilePattern(pattern), { code: 'compilePattern' });

const sharedOptions: Options = {
  strict: false,
  allErrors: true,
  verbose: true,
  ownProperties: true,
  // The linker has already validated the schema, and its output does not have to satisfy the meta-schema.
  validateSchema: false,
  meta: false,
  addUsedSchema: false,
  logger: false,
  // These two keep the generated code small. `explainAjvErrors` writes the messages.
  messages: false,
  loopRequired: 10,
  code: { regExp, optimize: false },
};

const ajvFactories: Record<Draft, (options: Options) => Ajv> = {
  'draft-04': (options) => new AjvDraft04(options) as Ajv,
  'draft-06': (options) => new Ajv(options),
  'draft-07': (options) => new Ajv(options),
  '2019-09': (options) => new Ajv2019(options),
  '2020-12': (options) => new Ajv2020(options),
};

/**
 * Replaces Ajv's `uniqueItems`, whose deep equality treats fields named valueOf or toString as methods and calls them.
 * Meta-schema validation needs this replacement too.
 */
export const uniqueItemsKeyword: FuncKeywordDefinition = {
  keyword: 'uniqueItems',
  type: 'array',
  compile: (unique: boolean) => (items: JsonValue[]) => !unique || hasUniqueItems(items),
};

const functionKeywords: readonly FuncKeywordDefinition[] = [
  { keyword: 'enum', compile: (keys: string[]) => createEnumCheck(keys) },
  { keyword: 'const', compile: (key: string) => createEnumCheck([key]) },
  { keyword: 'multipleOf', type: 'number', compile: (divisor: number | string) => isMultipleOf(divisor) },
  ...(Object.keys(numberKeywords) as (keyof typeof numberKeywords)[]).map((keyword): FuncKeywordDefinition => ({
    keyword,
    type: 'number',
    compile: (limit: number | string | boolean, parent: Readonly<Record<string, unknown>>) =>
      createLimitCheck(keyword, limit, parent[numberKeywords[keyword].exclusive ?? ''] === true),
  })),
  uniqueItemsKeyword,
];

const customKeywords: readonly KeywordDefinition[] = [
  ...alternativeKeywords,
  // The functions return only a boolean, so Ajv need not generate code that collects their errors.
  ...functionKeywords.map((definition) => ({ ...definition, errors: false })),
];

/**
 * A linear-time replacement for Ajv's `scopeRefs`, which generates the declarations of the values used by compiled
 * code. The original copies all previous lines for each line it adds, which dominates compile time for schemas with
 * thousands of keywords.
 */
const fastScopeRefs: Ajv['scope']['scopeRefs'] = (scope, values = {}) => {
  const names = Object.values(values).flatMap((valueNames) => [...(valueNames ?? [])]);
  // oxlint-disable-next-line typescript/restrict-template-expressions -- Ajv's code objects stringify to their source text.
  return new _Code(names.map((name) => `const ${name} = ${scope}${name.scopePath};`).join(''));
};

/** Compiles linked resources of a single draft. The first resource is the root. */
export function compileWithAjv(resources: readonly LinkedResource[], canInlineReferences: boolean): Validate {
  const root = resources[0];
  if (!root) throw new Error('there is no schema to compile');
  const ajv = ajvFactories[root.draft]({ ...sharedOptions, inlineRefs: canInlineReferences });
  ajv.scope.scopeRefs = fastScopeRefs;
  for (const definition of customKeywords) ajv.removeKeyword(String(definition.keyword)).addKeyword(definition);
  for (const name of formatNames) {
    const validate = formatCheck(name);
    if (validate) ajv.addFormat(name, { type: 'string', validate });
  }
  for (const { uri, schema } of resources) ajv.addSchema(schema, uri);
  const validate = ajv.getSchema(root.uri);
  if (!validate) throw new Error(`${root.uri} was not compiled`);
  return (content, maxErrors) => {
    if (validate(content) === true) return { valid: true, errors: [] };
    const errors: ErrorObject[] = validate.errors ?? [];
    // Ajv would keep the errors until the next call, and they reference the content.
    validate.errors = null;
    return { valid: false, errors: maxErrors === 0 ? [] : explainAjvErrors(errors, maxErrors) };
  };
}
