import * as fc from 'fast-check';
import { cases } from '../../../../../../test/support/runner/cases';
import type { VisitedRow } from '../../../storage/consensus/state/row-store';
import { matchesSearch } from '../../../../../../test/support/content/plain-search';
import type { ConfigEntity } from '../tables/config.entity';
import { TextMatcher } from './config-search';

const config = (key: string, content: string): ConfigEntity => ({ key, content }) as ConfigEntity;

/** Matches twice, first computing the signature and then using the cached one, and checks that the results agree. */
function isMatch(text: string, row: ConfigEntity): boolean {
  const entry: VisitedRow<ConfigEntity> = { row, memo: undefined };
  const first = new TextMatcher(text).matches(entry);
  expect(new TextMatcher(text).matches(entry)).toBe(first);
  return first;
}

describe('TextMatcher', () => {
  it.each([
    ['a key', config('service.Area-1', '{}'), 'AREA'],
    ['text in the content', config('a', '{"host":"Db.Example.com"}'), 'db.example'],
    ['one or two characters', config('a', '"zq"'), 'zq'],
    ['non-ASCII characters', config('a', '"Grüße aus Köln"'), 'GRÜSS'.slice(0, 3)],
    ['non-Latin text', config('a', '"Дом на холме"'), 'НА ХОЛМЕ'],
    ['ASCII next to non-ASCII characters', config('a', '"Grüße aus Köln"'), 'e AUS k'],
    ['the letter K by the Kelvin sign', config('a', '"Ké"'), '\u212aÉ'],
    ['regex metacharacters literally', config('a', '"a.*b[c]"'), '.*B[C'],
  ])('finds %s', (_name, row, text) => {
    expect(isMatch(text, row)).toBe(true);
    expect(matchesSearch(row, text)).toBe(true);
  });

  it.each([
    ['a Windows path', '{"dir":"C:\\\\temp\\\\x"}', 'C:\\temp'],
    ['a quoted word in a string', '{"say":"a \\"b\\" c"}', 'a "b" c'],
    ['a field copied from pretty-printed JSON', '{"host":"x","port":1}', '"host": "x",\n  "port": 1'],
    ['an array copied from pretty-printed JSON', '{"a":[true,"b"]}', '"a": [\n    true,\n    "b"\n  ]'],
    ['a number in YAML syntax', '{"host":"x","port":8080}', 'port: 80'],
    ['a string in YAML syntax', '{"host":"db.example.com"}', 'Host:  db.ex'],
    ['a path as displayed in a form', '{"dir":"C:\\\\temp"}', 'dir: C:\\temp'],
    ['a YAML string that contains a colon', '{"note":"see: x"}', 'note: see: x'],
    ['a composed accent by its decomposed form', '{"name":"Café"}', 'Cafe\u0301'],
    ['a decomposed accent by its composed form', '{"name":"Cafe\u0301"}', 'café'],
  ])('finds %s', (_name, content, text) => {
    expect(isMatch(text, config('a', content))).toBe(true);
  });

  it('does not match a YAML-style query against another field or value', () => {
    for (const content of ['{"port":443}', '{"ports":80}', '{"port":[80]}'])
      expect(isMatch('port: 80', config('a', content))).toBe(false);
  });

  it('does not match across the boundary of key and content', () => {
    expect(isMatch('key12', config('key', '12'))).toBe(false);
  });

  it('does not match an ASCII letter against a non-ASCII case variant', () => {
    expect(isMatch('mask', config('a', '"ma\u017fk"'))).toBe(false);
    expect(isMatch('kelvin', config('a', '"\u212aelvin"'))).toBe(false);
  });

  it('agrees with a plain scan for contents of any size', async () => {
    const letters = fc.constantFrom(...'abABs12.éÉßẞσςΣıİI\u017f\u212aKǅǆ漢{"');
    const text = (maxLength: number) => fc.string({ unit: letters, maxLength });
    const content = fc.oneof(
      text(40),
      text(40).map((part) => part.repeat(60)),
    );
    await fc.assert(
      fc.property(text(5), content, text(6), (key, body, query) => {
        const row = config(key, body);
        expect(isMatch(query, row)).toBe(matchesSearch(row, query));
      }),
      { numRuns: cases(200) },
    );
  });

  it('folds case exactly like a regular expression', () => {
    for (let code = 0; code < 65_536; code++) {
      const unit = String.fromCharCode(code);
      for (const other of [unit.toUpperCase(), unit.toLowerCase()]) {
        if (other.length > 1 || other === unit) continue;
        const row = config('a', `..${unit}`);
        const query = `..${other}`;
        if (matchesSearch(row, query) !== new TextMatcher(query).matches({ row, memo: undefined })) {
          throw new Error(`${code.toString(16)} is not found as ${other.charCodeAt(0).toString(16)}`);
        }
      }
    }
  });

  it('sizes the signature in proportion to the config, from 8 bytes to 8 KiB', () => {
    const signatureOf = (content: string): string => {
      const entry: VisitedRow<ConfigEntity> = { row: config('key', content), memo: undefined };
      new TextMatcher('wanted').matches(entry);
      return entry.memo ?? '';
    };
    expect(signatureOf('1')).toHaveLength(8);
    expect(signatureOf('x'.repeat(61))).toHaveLength(8);
    expect(signatureOf('x'.repeat(62))).toHaveLength(16);
    expect(signatureOf('x'.repeat(1_000))).toHaveLength(128);
    expect(signatureOf('x'.repeat(1_000_000))).toHaveLength(8_192);
  });

  it('skips most configs that do not contain the text', () => {
    const configs = Array.from({ length: 1_000 }, (_, n): VisitedRow<ConfigEntity> => {
      const content = JSON.stringify({
        host: `${(n * 7_919).toString(36)}.example.com`,
        note: `number ${n} `.repeat(20),
      });
      return { row: config(`service.config-${n}`, content), memo: undefined };
    });
    for (const entry of configs) new TextMatcher('any').matches(entry);
    const search = new TextMatcher('nothing like it');
    const before = search.effort;
    expect(configs.some((entry) => search.matches(entry))).toBe(false);
    const visitCost = 32 * configs.length;
    const totalChars = configs.reduce((sum, { row }) => sum + row.key.length + row.content.length, 0);
    expect(search.effort - before - visitCost).toBeLessThan(totalChars / 100);
  });
});
