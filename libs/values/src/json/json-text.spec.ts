import { JsonText, jsonText, RawNumber } from './json-text';

describe('jsonText', () => {
  it('inserts raw texts verbatim at any depth', () => {
    const value = { content: new JsonText('{"a":1.0}'), list: [new RawNumber('1e400'), 2, new JsonText('null')] };
    expect(jsonText(value)).toBe('{"content":{"a":1.0},"list":[1e400,2,null]}');
  });

  it('does not touch strings that resemble its placeholder', () => {
    const value = { a: '"\\ud800"', b: new JsonText('"\\ud83d\\ude00"'), c: '\\ud800', d: new JsonText('1.0') };
    expect(jsonText(value)).toBe(`{"a":${JSON.stringify(value.a)},"b":"\\ud83d\\ude00","c":"\\\\ud800","d":1.0}`);
  });

  it('gives plain JSON.stringify the parsed value', () => {
    expect(JSON.stringify({ a: new JsonText('{"b":1.0}') })).toBe('{"a":{"b":1}}');
  });
});
