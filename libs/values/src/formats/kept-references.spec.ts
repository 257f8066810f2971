import type { JsonValue } from '../json/json-value';
import { withKeptReferences, withoutReferences } from './kept-references';

const reference = { $secret: 'db' };

describe('a file that cannot hold references', () => {
  it.each<[string, JsonValue]>([
    ['a reference', reference],
    ['a template', { $template: 'db://{{secret db}}' }],
    ['a field that contains a reference', [{ password: reference }]],
  ])('keeps %s in its position, and removes other fields', (_name, DB) => {
    const content = withKeptReferences({ HOST: 'new', PORT: '1' }, { HOST: 'old', DB, PORT: '1', OLD: { a: 1 } });
    expect(JSON.stringify(content)).toBe(JSON.stringify({ HOST: 'new', DB, PORT: '1' }));
    expect(withoutReferences(content)).toEqual({ HOST: 'new', PORT: '1' });
  });

  it.each<[JsonValue, JsonValue]>([
    [{ PIN: '1' }, { PIN: reference }],
    [{ 'db[0].pin': '1' }, { db: [{ pin: reference }] }],
  ])('still replaces a reference with its own value in %j, which the server then refuses', (file, current) =>
    expect(withKeptReferences(file, current)).toEqual(file),
  );
});
