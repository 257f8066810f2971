import { responseDifferences } from './compare-responses';

const response = (path: string, text: string, status = 200) => ({
  path,
  status,
  text,
  etag: null,
  type: path === '/metrics' ? 'text/plain' : status < 400 ? 'application/json' : 'application/problem+json',
});
const compare = (path: string, released: unknown, current: unknown): readonly string[] =>
  responseDifferences(response(path, JSON.stringify(released)), response(path, JSON.stringify(current)));

describe('comparing a current response with a recorded one', () => {
  const config = { key: 'a', version: 2, content: { list: [{ n: 1 }, null], '': 'x' } };

  it('allows new fields and any field order', () => {
    const current = { owner: null, content: { '': 'x', list: [{ n: 1, m: 2 }, null] }, version: 2, key: 'a' };
    expect(compare('/v1/x', config, current)).toEqual([]);
  });

  it.each([
    ['a removed field', { key: 'a', version: 2 }, 'content was removed'],
    ['another value', { ...config, version: 3 }, 'version was "number 2" and is "number 3"'],
    ['another type', { ...config, version: '2' }, 'version was "number 2" and is "2"'],
    ['a field that became null', { ...config, content: null }, /^content was .* and is null$/],
    ['a missing item', { ...config, content: { list: [{ n: 1 }], '': 'x' } }, 'content.list had 2 items and has 1'],
    ['a deeply nested change', { ...config, content: { list: [{ n: 2 }, null], '': 'x' } }, /^content\.list\.0\.n was/],
  ])('reports %s', (_label, current, expected) => {
    expect(compare('/v1/x', config, current)).toEqual([
      typeof expected === 'string' ? expected : expect.stringMatching(expected),
    ]);
  });

  it('compares numbers as text, even if their values are equal', () => {
    const expected = responseDifferences(response('/v1/x', '[1e+21,"1e21"]'), response('/v1/x', '[1E21,"1e21"]'));
    expect(expected).toEqual(['.0 was "number 1e+21" and is "number 1E21"']);
  });

  it('compares YAML by value, not by formatting', () => {
    const yaml = (text: string) => ({ ...response('/v1/x', text), type: 'application/yaml' });
    const released = yaml('list: [1, "2"]\ntext: a b\n');
    expect(responseDifferences(released, yaml('"list":\n- 1\n- \'2\'\ntext: >-\n  a\n  b\n'))).toEqual([]);
    expect(responseDifferences(released, yaml('list: [1, 2]\ntext: a b\n'))).toEqual(['list.1 was "2" and is 2']);
  });

  it('compares the code of a problem, not its wording', () => {
    const gone = { code: 'gone', detail: 'It is gone.', status: 404 };
    const problem = (body: object) => response('/v1/x', JSON.stringify(body), 404);
    expect(responseDifferences(problem(gone), problem({ ...gone, detail: 'No longer there.' }))).toEqual([]);
    expect(responseDifferences(problem(gone), problem({ ...gone, code: 'lost' }))).toHaveLength(1);
    expect(responseDifferences(problem(gone), response('/v1/x', '{}'))).toHaveLength(1);
  });

  it('matches the items of a growing list by ID, in any position', () => {
    const codes = {
      items: [
        { code: 'a', status: 400 },
        { code: 'b', status: 409 },
      ],
    };
    expect(compare('/problems', codes, { items: [{ code: 'c' }, codes.items[1], codes.items[0]] })).toEqual([]);
    expect(compare('/problems', codes, { items: [codes.items[1]] })).toEqual([expect.stringMatching(/^items\.0 was/)]);
  });

  it('compares the names and types of metrics', () => {
    const metrics = (type: string) => response('/metrics', `# HELP up Is it?\n# TYPE up ${type}\nup 1\n`);
    expect(
      responseDifferences(metrics('gauge'), response('/metrics', '# TYPE new counter\n# TYPE up gauge\nup 2\n')),
    ).toEqual([]);
    expect(responseDifferences(metrics('gauge'), metrics('counter'))).toEqual(['up gauge was removed']);
  });
});
