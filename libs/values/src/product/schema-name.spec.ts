import { chooseSchemaName } from './schema-name';

it.each<[string, string[], string[], string]>([
  ['takes a free name', [], ['shop.website'], 'shop.web'],
  ['numbers a name that others have taken', [], ['shop.web', 'shop.web~2'], 'shop.web~3'],
  ['reuses a numbered schema after the plain name became free', ['shop.web~2'], [], 'shop.web~2'],
  ['prefers the plain name among its own schemas', ['shop.web~2', 'shop.web'], [], 'shop.web'],
  ['does not reuse the schema of another key', ['shop.web-2'], ['shop.web'], 'shop.web~2'],
])('chooseSchemaName %s', (_behavior, ownNames, otherNames, expected) => {
  const schemas = [...ownNames, ...otherNames].map((name) => ({ id: `id of ${name}`, name }));
  expect(chooseSchemaName('shop.web', schemas, ({ name }) => ownNames.includes(name))).toEqual({
    name: expected,
    existingId: ownNames.includes(expected) ? `id of ${expected}` : undefined,
  });
});
