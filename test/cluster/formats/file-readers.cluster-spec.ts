import * as fc from 'fast-check';
import type { JsonObject } from '@config-guardian/values';
import { decodeProperties, FileFormatError, readProperties } from '@config-guardian/values/formats';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { readConfigFile, renderConfigFile } from '../../../apps/cli/src/files/file-formats';
import { flatObjects, propertiesTexts, tomlFiles } from '../../properties/formats/generated-files';
import { cases } from '../../support/runner/cases';
import { itUnless, withoutTools } from '../../support/runner/skip-reasons';
import { compareWithTomllib, readWithJava, withoutJdk } from './reference-readers';

const sortedFields = (object: JsonObject | null | undefined) =>
  object && Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1));

/** A null value means that the file must be rejected. */
function expectJavaToRead(files: readonly { bytes: Buffer; value: JsonObject | null }[]): void {
  const readings = readWithJava(files.map(({ bytes }) => bytes));
  for (const [index, { bytes, value }] of files.entries()) {
    const text = JSON.stringify(bytes.toString('latin1'));
    expect([text, sortedFields(value)]).toEqual([text, sortedFields(readings[index])]);
  }
}

function orNull<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof FormatError || error instanceof FileFormatError) return null;
    throw error;
  }
}

describe('java.util.Properties', () => {
  // There are two deliberate differences. Java may read a last line with only a backslash as a property with an empty
  // name, which we ignore. It also accepts half of a surrogate pair, which a config cannot hold.
  const comparableTexts = propertiesTexts.filter(
    (text) => !/(?:^|[\r\n])[ \t\f]*\\[\r\n]?$/.test(text) && !text.includes('\\\\uD83D'),
  );
  const files = fc
    .tuple(comparableTexts, fc.constantFrom('utf8', 'latin1'))
    .map(([text, encoding]) => Buffer.from(text, encoding))
    .filter((bytes) => !bytes.includes(0));

  itUnless(withoutJdk, 'reads and rejects the same files as the console and cg', async () => {
    const samples = await fc.sample(files, { numRuns: cases(10_000) });
    expectJavaToRead(
      samples.map((bytes) => ({ bytes, value: orNull(() => readProperties(decodeProperties(bytes).text).value) })),
    );
    const accepted = samples.flatMap((bytes) => {
      const file = orNull(() => readConfigFile('-', bytes, 'properties'));
      return file ? [{ bytes, value: file.value as JsonObject }] : [];
    });
    expect(accepted.length).toBeGreaterThan(samples.length / 3);
    expectJavaToRead(accepted);
  });

  itUnless(withoutJdk, 'reads written and edited files as intended', async () => {
    const samples = (await fc.sample(fc.tuple(files, flatObjects), { numRuns: cases(3_000) })).flatMap(
      ([bytes, added]) => {
        const before = orNull(() => readConfigFile('-', bytes, 'properties').value as JsonObject);
        const value = { ...Object.fromEntries(Object.entries(before ?? {}).slice(1)), ...added };
        return [{ bytes: renderConfigFile('properties', value, before ? bytes : undefined), value }];
      },
    );
    expectJavaToRead(samples);
  });
});

itUnless(withoutTools('python3'), 'tomllib agrees with the values of read, written and edited TOML files', async () => {
  const files = (await fc.sample(tomlFiles, { numRuns: cases(2_000) })).flatMap(({ text, changed }) => [
    { text, value: readConfigFile('-', Buffer.from(text), 'toml').value },
    { text: renderConfigFile('toml', changed).toString(), value: changed },
    { text: renderConfigFile('toml', changed, Buffer.from(text)).toString(), value: changed },
  ]);
  const results = compareWithTomllib(files).map((result, index) => ({ result, text: files[index]?.text }));
  expect(results).toHaveLength(files.length);
  expect(results.filter(({ result }) => result !== 'same').slice(0, 3)).toEqual([]);
});
