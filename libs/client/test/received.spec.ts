import * as fc from 'fast-check';
import { EventParser, type StreamBlock } from '../src/http/event-parser';
import { ConfigValue } from '../src/common/config-value';
import { parseChanges, parseConfig, parseProject } from '../src/values/received-config';

/** Serializes with whitespace between all tokens, as another writer might. */
const spaced = (value: unknown): string => JSON.stringify(value, null, 2);

describe('response parsing', () => {
  it('extracts any content unchanged', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.string({ minLength: 1 }), fc.jsonValue())),
        fc.boolean(),
        (configs, isSpaced) => {
          const write = isSpaced ? spaced : JSON.stringify;
          const items = configs.map(([key, content], n) => ({ key, version: n + 1, content }));
          const expected = items.map(({ key, version, content }) => ({ key, version, value: content }));
          const received = [parseProject(write({ index: 1, items })), parseChanges(write(items))];
          for (const all of received)
            expect(all.map(({ key, version, text }) => ({ key, version, value: JSON.parse(text ?? '') }))).toEqual(
              expected.map((a) => ({ ...a, value: JSON.parse(JSON.stringify(a.value)) })),
            );
        },
      ),
    );
  });

  it.each(['9223372036854775807', '0.69999999999999996', '1.0', '1e400', '-0', '{"b":1,"1":[1E3, 2]}'])(
    'preserves the text %s, even after the value has been read',
    (text) => {
      const received = parseConfig(`{"key":"k","version":1,"content":${text}}`);
      const value = new ConfigValue(received.text ?? '', 1);
      expect(value.value).toEqual(JSON.parse(text));
      expect([received.text, value.text]).toEqual([text, text]);
    },
  );

  it('recognizes a deletion', () => {
    expect(parseConfig('{"key":"k","version":2,"deleted":true}')).toEqual({ key: 'k', version: 2, text: null });
  });

  it.each([
    '',
    '<html>',
    '{"index":1}',
    '{"index":1,"items":[{"key":"k"}]}',
    '{"index":1,"items":[{"key":"k","version":1,"content":{x}}]}',
  ])('rejects %j as a project', (text) => expect(() => parseProject(text)).toThrow(SyntaxError));

  it('parses an event stream identically however it is split into chunks', async () => {
    const text =
      ': hi\nretry: 1\nid: 7\n\nid: 8\nevent: change\ndata: {"ключ":"é🎈"}\n\nage: 3\r\nid: 9\r\n\r\ndata: a\ndata:b\n\nid: 10\n';
    const expected = [
      { id: '7' },
      { id: '8', event: 'change', data: '{"ключ":"é🎈"}' },
      { id: '9', age: '3' },
      { data: 'a\nb' },
    ];
    const bytes = Buffer.from(text);
    await fc.assert(
      fc.property(fc.array(fc.nat(bytes.length)), (cuts) => {
        const blocks: StreamBlock[] = [];
        const parser = new EventParser((block) => void blocks.push(block));
        const offsets = [0, ...cuts.sort((a, b) => a - b), bytes.length];
        for (let n = 1; n < offsets.length; n += 1) parser.push(bytes.subarray(offsets[n - 1], offsets[n]));
        expect(blocks).toEqual(expected);
      }),
    );
  });
});
