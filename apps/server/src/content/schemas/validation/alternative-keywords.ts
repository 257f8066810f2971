import { _, type AnySchema, type CodeKeywordDefinition, type KeywordCxt } from 'ajv';

/**
 * Replacements for Ajv's `anyOf` and `oneOf`. Ajv nests the code for each alternative inside the code for the previous
 * alternative, so compile time grows quadratically. The replacements generate sequential code instead.
 * They do not track evaluated fields or items, because schemas with `unevaluated*` keywords are not compiled with Ajv.
 */
export const alternativeKeywords: readonly CodeKeywordDefinition[] = [
  {
    keyword: 'anyOf',
    schemaType: 'array',
    trackErrors: true,
    error: { message: 'must match a schema in anyOf' },
    code: (cxt) => {
      const valid = cxt.gen.let('valid', false);
      tryEach(cxt, _`!${valid}`, () => cxt.gen.assign(valid, true));
      cxt.result(
        valid,
        () => cxt.reset(),
        () => cxt.error(true),
      );
    },
  },
  {
    keyword: 'oneOf',
    schemaType: 'array',
    trackErrors: true,
    error: {
      message: 'must match exactly one schema in oneOf',
      params: ({ params }) => _`{passingSchemas: ${params['passing']}}`,
    },
    code: (cxt) => {
      const { gen } = cxt;
      const [valid, passing] = [gen.let('valid', false), gen.let('passing', null)];
      cxt.setParams({ passing });
      tryEach(cxt, _`${valid} || ${passing} === null`, (index) =>
        gen.if(
          valid,
          () => gen.assign(valid, false).assign(passing, _`[${passing}, ${index}]`),
          () => gen.assign(valid, true).assign(passing, index),
        ),
      );
      cxt.result(
        valid,
        () => cxt.reset(),
        () => cxt.error(true),
      );
    },
  },
];

/** Generates code that tries each alternative in order while `condition` holds, and runs `onMatch` for each match. */
function tryEach(cxt: KeywordCxt, condition: ReturnType<typeof _>, onMatch: (index: number) => void): void {
  const { gen, keyword } = cxt;
  const matches = gen.name('_valid');
  for (const index of (cxt.schema as readonly AnySchema[]).keys())
    gen.if(condition, () => {
      cxt.subschema({ keyword, schemaProp: index, compositeRule: true }, matches);
      gen.if(matches, () => onMatch(index));
    });
}
