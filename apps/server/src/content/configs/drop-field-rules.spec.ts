import { dropFieldRules } from './drop-field-rules';

const password = { type: 'string', minLength: 4 };
const schemaText = (port: object, keywords: object = {}, secret: object = password) =>
  JSON.stringify({ type: 'object', properties: { password: secret, port }, ...keywords });
const dropPasswordRule = (after: string, before = schemaText({})) => {
  const text = dropFieldRules(['password'], before, after);
  return text === undefined ? undefined : (JSON.parse(text) as unknown);
};

describe('dropFieldRules', () => {
  it('drops the unchanged rule of a field', () => {
    const port = { $ref: '#/$defs/port' };
    const keywords = { required: ['port'], additionalProperties: false, $defs: { port: { type: 'integer' } } };
    expect(dropPasswordRule(schemaText(port, keywords))).toEqual({
      type: 'object',
      properties: { password: {}, port },
      ...keywords,
    });
  });

  it('exempts a field that is covered by an unchanged additionalProperties', () => {
    const others = { additionalProperties: password };
    expect(dropPasswordRule(JSON.stringify(others))).toEqual({ ...others, properties: { password: {} } });
  });

  it.each([
    ["the field's rule changed", schemaText({}, {}, { type: 'string', minLength: 5 })],
    ["the field's rule was removed", JSON.stringify({ properties: { port: {} } })],
    ['an allOf can constrain the field', schemaText({}, { allOf: [{ properties: { password: { maxLength: 5 } } }] })],
    ['patternProperties can match the field', schemaText({}, { patternProperties: { word: { maxLength: 5 } } })],
    ["a $ref points to the field's rule", schemaText({ $ref: '#/properties/password' })],
    ['a $ref points to the root', schemaText({ $ref: '#' })],
    ['the draft changed', schemaText({}, { $schema: 'http://json-schema.org/draft-04/schema#' })],
    ['the schema is a boolean', 'true'],
  ])('returns undefined if %s', (_case, after) => expect(dropPasswordRule(after)).toBeUndefined());

  it("returns undefined if the field's rule or the old root is a $ref", () => {
    const schemaWithRef = schemaText({}, { $defs: { word: {} } }, { $ref: '#/$defs/word' });
    expect(dropPasswordRule(schemaWithRef, schemaWithRef)).toBeUndefined();
    expect(dropPasswordRule(schemaText({}), schemaText({}, { $ref: 'https://example.com/other' }))).toBeUndefined();
  });
});
