import { mkdtempSync, rmSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { outputFormats } from '../../../apps/cli/src/files/output-formats';
import { jsonValues } from '../../properties/formats/generated-values';
import { trickyStrings, variables } from '../../properties/formats/written-samples';
import { describeUnless } from '../../support/runner/skip-reasons';
import { checkOutRelease, previousRelease, withoutRelease } from '../builds/released-build';

const seed = Number(process.env.CLUSTER_SEED ?? Date.now() % 1_000_000);
const objects = fc.oneof(variables, fc.dictionary(trickyStrings, trickyStrings, { maxKeys: 3 }));
const jsonInputs = fc.oneof(
  jsonValues,
  objects.map((value) => JSON.stringify(value)),
);

/** The release left lists and objects out of a .env file, which now has them as JSON. */
const isFlat = (json: string): boolean =>
  Object.values((JSON.parse(json) as object | null) ?? {}).every(
    (field) => typeof field !== 'object' || field === null,
  );

/** The release's `cg` is one bundle without exports, so its serializers are bundled separately. */
const bundle = `
import { build } from 'rolldown';
await build({
  input: 'apps/cli/src/files/output-formats.ts',
  platform: 'node',
  tsconfig: 'tsconfig.json',
  output: { dir: 'out', format: 'cjs' },
});
`;

/** Prints the output of the release for each input, or null where it rejects the value. */
const program = `
const { outputFormats } = require('./out/output-formats.js');
const write = async (json) => outputFormats[process.argv[1]](json, () => undefined);
Promise.all(JSON.parse(fs.readFileSync(0)).map((json) => write(json).catch(() => null)))
  .then((texts) => console.log(JSON.stringify(texts)));
`;

describeUnless(withoutRelease(previousRelease), `a value that the agent of ${previousRelease} could write`, () => {
  const folder = mkdtempSync(join(tmpdir(), 'released-outputs-'));
  let cwd: string;
  beforeAll(() => {
    cwd = checkOutRelease(previousRelease, folder);
    execFileSync(process.execPath, ['--input-type=module', '-e', bundle], { cwd, stdio: 'pipe' });
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it.each(['json', 'env', 'properties', 'yaml'] as const)('has the same bytes as %s', async (format) => {
    const samples = await fc.sample(jsonInputs, { seed, numRuns: 10_000 });
    const inputs = format === 'env' ? samples.filter(isFlat) : samples;
    const options = { cwd, input: JSON.stringify(inputs), maxBuffer: 2 ** 28 };
    const released = JSON.parse(
      execFileSync(process.execPath, ['-e', program, format], options).toString(),
    ) as readonly (string | null)[];
    const written = inputs.flatMap((json, n) => (released[n] == null ? [] : [{ json, expected: released[n] }]));
    expect(written.length).toBeGreaterThan(1_000);
    for (const { json, expected } of written) {
      const text = outputFormats[format](json, () => undefined);
      expect([seed, json, text]).toEqual([seed, json, expected]);
    }
    console.log(`seed ${seed}: ${written.length} values as ${format}`);
  });
});
