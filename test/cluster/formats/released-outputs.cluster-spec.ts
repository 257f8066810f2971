import { mkdtempSync, rmSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { parseDocument, visit } from 'yaml';
import { outputFormats } from '../../../apps/cli/src/files/output-formats';
import { jsonValues } from '../../properties/formats/generated-values';
import { trickyStrings, variables } from '../../properties/formats/written-samples';
import { describeUnless } from '../../support/runner/skip-reasons';
import { checkOutRelease, withoutRelease } from '../builds/released-build';

const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);
const objects = fc.oneof(variables, fc.dictionary(trickyStrings, trickyStrings, { maxKeys: 3 }));
const inputs = fc.sample(
  fc.oneof(
    jsonValues,
    objects.map((value) => JSON.stringify(value)),
  ),
  { seed, numRuns: 10_000 },
);

/** The release's `cg` is one bundle without exports, so its serializers are bundled separately. */
const bundle = `
import { build } from 'rolldown';
await build({
  input: 'apps/cli/src/agent/files/output-formats.ts',
  platform: 'node',
  tsconfig: 'tsconfig.json',
  output: { dir: 'out', format: 'cjs' },
});
`;

/** Prints the output of the release for each input, or null where it rejects the value. */
const program = `
const { outputFormats } = require('./out/output-formats.js');
const write = async (json) => outputFormats[process.argv[1]](json);
Promise.all(JSON.parse(fs.readFileSync(0)).map((json) => write(json).catch(() => null)))
  .then((texts) => console.log(JSON.stringify(texts)));
`;

/** Removes the quotes that the release did not write, so that every other byte can be compared. */
function withoutNewQuotes(text: string, released: string): string {
  const sourcesOf = (yaml: string): readonly (readonly [number, number, boolean])[] => {
    const ranges: [start: number, end: number, isPlain: boolean][] = [];
    visit(parseDocument(yaml, { schema: 'failsafe' }), {
      Scalar: (_, { range, type }) => void ranges.push([range?.[0] ?? 0, range?.[1] ?? 0, type === 'PLAIN']),
    });
    return ranges;
  };
  const before = sourcesOf(released);
  return sourcesOf(text)
    .reduceRight(
      (result, [start, end, isPlain], n) =>
        !isPlain && before[n]?.[2]
          ? result.slice(0, start) + (parseDocument(text.slice(start, end)).toJS() as string) + result.slice(end)
          : result,
      text,
    )
    .replaceAll('!!str ', '');
}

describeUnless(withoutRelease('0.3.0'), 'a value that the agent of 0.3.0 could write', () => {
  const folder = mkdtempSync(join(tmpdir(), 'released-outputs-'));
  let cwd: string;
  beforeAll(() => {
    cwd = checkOutRelease('0.3.0', folder);
    execFileSync(process.execPath, ['--input-type=module', '-e', bundle], { cwd, stdio: 'pipe' });
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each(['json', 'env', 'properties', 'yaml'] as const)(
    'has the same bytes as %s, apart from YAML quoting',
    async (format) => {
      const options = { cwd, input: JSON.stringify(inputs), maxBuffer: 2 ** 28 };
      const released = JSON.parse(
        execFileSync(process.execPath, ['-e', program, format], options).toString(),
      ) as readonly (string | null)[];
      const written = inputs.flatMap((json, n) => (released[n] == null ? [] : [{ json, expected: released[n] }]));
      expect(written.length).toBeGreaterThan(1_000);
      for (const { json, expected } of written) {
        const text = outputFormats[format](json, () => undefined);
        expect([seed, json, format === 'yaml' ? withoutNewQuotes(text, expected) : text]).toEqual([
          seed,
          json,
          expected,
        ]);
      }
      console.log(`seed ${seed}: ${written.length} values as ${format}`);
    },
  );
});
