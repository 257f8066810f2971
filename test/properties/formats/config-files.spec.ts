import * as fc from 'fast-check';
import {
  type FormatName,
  isSameJsonValue,
  type JsonObject,
  jsonText,
  type JsonValue,
  splitLines,
} from '@config-guardian/values';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { readConfigFile, renderConfigFile } from '../../../apps/cli/src/files/file-formats';
import { cases } from '../../support/runner/cases';
import { flatObjects, propertiesTexts, tomlFiles, tomlObjects } from './generated-files';
import { texts } from './generated-values';

const read = (format: FormatName, bytes: Buffer): JsonValue => readConfigFile('-', bytes, format).value;

function tryRead(format: FormatName, bytes: Buffer): JsonValue | undefined {
  try {
    return read(format, bytes);
  } catch (error) {
    if (error instanceof FormatError) return undefined;
    throw error;
  }
}

function expectValue(format: FormatName, bytes: Buffer, expected: JsonValue): void {
  const actual = read(format, bytes);
  if (!isSameJsonValue(actual, expected)) expect(jsonText(actual)).toBe(jsonText(expected));
}

const check = <Input>(inputs: fc.Arbitrary<Input>, predicate: (input: Input) => void): Promise<void> =>
  fc.assert(fc.property(inputs, predicate), { numRuns: cases(30) });

describe('a TOML file', () => {
  it('is read the same in every notation', () =>
    check(tomlFiles, ({ text, value }) => expectValue('toml', Buffer.from(text), value)));

  it('holds any object without null, including all digits, secret references and templates', () =>
    check(tomlObjects, (value) => expectValue('toml', renderConfigFile('toml', value), value)));

  it('can be edited to any other value, and keeps its comment lines', () =>
    check(tomlFiles, ({ text, changed }) => {
      const edited = renderConfigFile('toml', changed, Buffer.from(text));
      expectValue('toml', edited, changed);
      expect(edited.toString().match(/# above \d+\./g)).toEqual(text.match(/# above \d+\./g));
    }));

  it('is restored exactly when an added field is removed again', () =>
    check(tomlFiles, ({ text, value }) => {
      const original = Buffer.from(`first = 1\n${text}`);
      const added = renderConfigFile('toml', { ...value, first: 1, added: 2 }, original);
      expect(renderConfigFile('toml', { ...value, first: 1 }, added).toString()).toBe(original.toString());
    }));
});

describe('a .properties file', () => {
  it('holds any flat object', () =>
    check(flatObjects, (value) => expectValue('properties', renderConfigFile('properties', value), value)));

  it.each(['utf8', 'latin1'] as const)('in %s can be edited to any other value', (encoding) =>
    check(fc.tuple(propertiesTexts, flatObjects, texts), ([text, added, newValue]) => {
      const bytes = Buffer.from(text, encoding);
      const before = tryRead('properties', bytes);
      fc.pre(before !== undefined);
      const [first, , ...others] = Object.entries(before as JsonObject);
      const changed = { ...Object.fromEntries(others), [first?.[0] ?? '']: newValue, ...added };
      expectValue('properties', renderConfigFile('properties', changed, bytes), changed);
    }),
  );

  it('in latin1 keeps its other values if an edit leaves only bytes that are valid UTF-8', () => {
    const bytes = Buffer.from('a=Ã©\nb=\\Ã©\\\\Ã©\nc=é\n', 'latin1');
    const changed = { a: 'Ã©', b: 'Ã©\\Ã©', c: 'e' };
    expectValue('properties', renderConfigFile('properties', changed, bytes), changed);
  });

  it('changes in one line only, whatever line endings the others have', () =>
    check(fc.tuple(propertiesTexts, propertiesTexts, texts), ([above, below, newValue]) => {
      const [start, end] = [`${above} \n\n  target : `, `\r\n${below}`];
      const bytes = Buffer.from(`${start}old${end}`);
      const before = tryRead('properties', bytes);
      fc.pre(before !== undefined);
      const edited = renderConfigFile('properties', { ...(before as JsonObject), target: newValue }, bytes).toString();
      expect([edited.slice(0, start.length), edited.slice(-end.length)]).toEqual([start, end]);
      expect(splitLines(edited)).toHaveLength(splitLines(bytes.toString()).length);
    }));
});

describe('a text file', () => {
  const encodedTexts = texts.map((text) => Buffer.from(text));

  it('is either rejected or reproduced byte for byte', () =>
    check(fc.oneof(encodedTexts, fc.uint8Array({ maxLength: 6 })), (input) => {
      const bytes = Buffer.from(input);
      const value = tryRead('text', bytes);
      const isText = !bytes.includes(0) && Buffer.from(bytes.toString()).equals(bytes);
      expect(value === undefined ? undefined : renderConfigFile('text', value)).toEqual(isText ? bytes : undefined);
    }));

  it('does not take the line endings or the byte-order mark of the file that it replaces', () =>
    check(texts, (text) => {
      fc.pre(!text.includes('\0'));
      expect(renderConfigFile('text', text, Buffer.from('\ufeffold\r\n'))).toEqual(Buffer.from(text));
    }));
});
