import Ajv from 'ajv';
import draft06 from 'ajv/dist/refs/json-schema-draft-06.json';
import Ajv2019 from 'ajv/dist/2019';
import Ajv2020 from 'ajv/dist/2020';
import AjvDraft04 from 'ajv-draft-04';
import type { JsonValue } from '@config-guardian/values';
import { uniqueItemsKeyword } from './ajv-engine';
import { explainAjvErrors } from './ajv-errors';
import type { Dialect } from './dialect';
import type { Draft, ValidationError } from './validation.types';

/* Formats are not asserted here. The linker checks patterns and references, and gives better messages. */
const options = {
  strict: false,
  allErrors: true,
  verbose: true,
  ownProperties: true,
  validateFormats: false,
  logger: false,
} as const;

const ajvFactories: Record<Draft, () => Ajv> = {
  'draft-04': () => replaceKeywords(new AjvDraft04(options) as Ajv),
  'draft-06': () => replaceKeywords(new Ajv(options)).addMetaSchema(draft06),
  'draft-07': () => replaceKeywords(new Ajv(options)),
  '2019-09': () => replaceKeywords(new Ajv2019(options)),
  '2020-12': () => replaceKeywords(new Ajv2020(options)),
};
const instances = new Map<Draft, Ajv>();
const maxErrors = 20;

/** Validates a schema against the meta-schema of its draft. Error pointers refer to the schema. */
export function metaSchemaErrors(dialect: Dialect, schema: JsonValue): ValidationError[] {
  const validate = instanceOf(dialect.draft).getSchema(dialect.uri);
  if (!validate) throw new Error(`no meta-schema for ${dialect.draft}`);
  return validate(schema) === true ? [] : explainAjvErrors(validate.errors ?? [], maxErrors);
}

/** Returns the text of an official meta-schema or vocabulary, which schemas may reference. */
export function metaSchemaText(uri: string): string | undefined {
  for (const draft of Object.keys(ajvFactories) as Draft[]) {
    const { schemas } = instanceOf(draft);
    const metaSchema = schemas[uri] ?? schemas[`${uri}#`];
    if (metaSchema) return JSON.stringify(metaSchema.schema);
  }
  return undefined;
}

function instanceOf(draft: Draft): Ajv {
  const cached = instances.get(draft);
  if (cached) return cached;
  const instance = ajvFactories[draft]();
  instances.set(draft, instance);
  return instance;
}

/** Must run before the first meta-schema is compiled. */
function replaceKeywords(ajv: Ajv): Ajv {
  return ajv.removeKeyword('uniqueItems').addKeyword(uniqueItemsKeyword);
}
