import { sampleUnlessNightly } from '../support/runner/cases';
import { suiteFiles, withoutSuite } from '../support/content/json-schema-suite';
import { describeUnless } from '../support/runner/skip-reasons';
import { canonicalText, isJsonObject, type JsonValue, parseStored } from '@config-guardian/values';
import { Rejected } from '../../apps/server/src/common/problems/rejected';
import { compileWithAjv } from '../../apps/server/src/content/schemas/validation/ajv-engine';
import { dialectOf } from '../../apps/server/src/content/schemas/validation/dialect';
import { parseForEngine } from '../../apps/server/src/content/schemas/validation/exact-numbers';
import { compileWithHyperjump } from '../../apps/server/src/content/schemas/validation/hyperjump-engine';
import { linkSchema } from '../../apps/server/src/content/schemas/validation/schema-compiler';
import { SchemaValidator } from '../../apps/server/src/content/schemas/validation/schema-validator';
import {
  type Draft,
  drafts,
  type SchemaBundle,
  type SchemaSource,
  type StoredSchemas,
  type ValidationResult,
} from '../../apps/server/src/content/schemas/validation/validation.types';

interface TestGroup {
  readonly description: string;
  readonly schema: JsonValue;
  readonly tests: readonly { readonly description: string; readonly data: JsonValue; readonly valid: boolean }[];
}

/**
 * Known deviations from the suite, matched against "draft file | group | test". Some apply only to newer editions of
 * the suite.
 */
const deviations: readonly { readonly test: RegExp; readonly reason: string }[] = [
  {
    test: /^2020-12 format\.json \| .* \| invalid .* is only an annotation by default$/,
    reason: 'formats are asserted in every draft, which the specification allows',
  },
  {
    test: /^20\d\d-\d\d (vocabulary|optional\/format-assertion)\.json \| /,
    reason: 'custom meta-schemas are not supported: $schema must name one of the five drafts',
  },
  {
    test: /^draft-04 optional\/zeroTerminatedFloats\.json \| /,
    reason: 'JavaScript does not distinguish 1.0 from 1, and later drafts require this behavior',
  },
  {
    test: /^draft-07 optional\/content\.json \| /,
    reason: 'contentEncoding and contentMediaType are annotations only, as in 2019-09 and later',
  },
  {
    test: /optional\/format\/iri\.json \| validation of IRIs \| an IPvFuture host with an uppercase version letter is valid$/,
    reason: 'the library accepts only a lowercase version letter',
  },
];

/** The suite selects the draft by folder, but a stored schema selects it with `$schema`. */
function inDraft(schema: JsonValue, draft: Draft): JsonValue {
  const $schema = `${dialectOf(draft).uri}#`;
  if (typeof schema === 'boolean') return draft === '2020-12' ? schema : { $schema, allOf: [schema] };
  return isJsonObject(schema) && !Object.hasOwn(schema, '$schema') ? { $schema, ...schema } : schema;
}

const folderOf = (draft: Draft): string =>
  draft.startsWith('draft-') ? `draft${Number(draft.slice(6))}` : `draft${draft}`;

function remotesOf(draft: Draft): StoredSchemas {
  const folder = folderOf(draft);
  const sources = new Map<string, SchemaSource>();
  for (const [path, text] of suiteFiles('remotes')) {
    const uri = `http://localhost:1234/${path}`;
    const value = parseStored(text);
    const isSameDraft = !path.startsWith('draft') || path.startsWith(`${folder}/`);
    sources.set(uri, {
      key: `${draft} ${path}`,
      uri,
      text: canonicalText(isSameDraft ? inDraft(value, draft) : value),
    });
  }
  return sources;
}

function groupsOf(draft: Draft): { file: string; group: TestGroup }[] {
  return [...suiteFiles(`tests/${folderOf(draft)}`)].flatMap(([file, text]) =>
    (parseStored(text) as unknown as TestGroup[]).map((group) => ({ file, group })),
  );
}

describeUnless(withoutSuite, 'the official JSON Schema test suite', () => {
  const validator = new SchemaValidator({ compileLimitMs: 10_000, checkLimitMs: 10_000, wallLimitMs: 60_000 });
  afterAll(() => validator.close());

  it.each(drafts)('passes all %s tests except the known deviations', async (draft) => {
    const remotes = remotesOf(draft);
    const wrong: string[] = [];
    const deviating = new Map<string, number>();
    let testCount = 0;
    let serial = 0;
    const groups = groupsOf(draft);
    const exactNumbers = ['optional/bignum.json', 'optional/float-overflow.json'];
    expect(groups.map(({ file }) => file)).toEqual(expect.arrayContaining(exactNumbers));
    for (const { file, group } of groups) {
      const schema = inDraft(group.schema, draft);
      const bundle = await validator.inspect(schema, remotes).then(
        ({ closure }): SchemaBundle => ({
          root: { key: `${draft} ${++serial}`, text: canonicalText(schema) },
          references: closure,
        }),
        (error: unknown) => error,
      );
      for (const test of group.tests) {
        testCount++;
        const name = `${draft} ${file} | ${group.description} | ${test.description}`;
        if ((await matchesExpectation(validator, bundle, test)) === true) continue;
        const known = deviations.find((deviation) => deviation.test.test(name));
        if (known) deviating.set(known.reason, (deviating.get(known.reason) ?? 0) + 1);
        else wrong.push(name);
      }
    }
    const listed = [...deviating].map(([reason, count]) => `  ${count} deviate: ${reason}`);
    console.log([`${draft}: ${testCount} tests`, ...listed].join('\n'));
    expect(wrong).toEqual([]);
    expect(testCount).toBeGreaterThan(800);
  });

  const comparedDrafts = sampleUnlessNightly(drafts, (draft) => draft === '2020-12');

  it.each(comparedDrafts)(
    'gives the same results and messages with Hyperjump wherever Ajv is chosen for %s',
    async (draft) => {
      const stored = [...(remotesOf(draft) as Map<string, SchemaSource>).values()];
      const different: string[] = [];
      let compared = 0;
      for (const { file, group } of groupsOf(draft)) {
        const linked = linkOrSkip(inDraft(group.schema, draft), stored);
        if (linked?.engine !== 'ajv') continue;
        const withAjv = compileWithAjv(linked.resources, linked.canInlineReferences);
        const withHyperjump = await compileWithHyperjump(linked.resources);
        for (const { data, description } of group.tests) {
          compared++;
          const read = parseForEngine(canonicalText(data));
          const one = withAjv(read, 1000);
          const other = withHyperjump(read, 1000);
          // Ajv does not report which `oneOf` alternatives failed if more than one matched.
          const comparesErrors = !JSON.stringify(group.schema).includes('"oneOf"');
          const agree = one.valid === other.valid && (!comparesErrors || errorsOf(one) === errorsOf(other));
          if (!agree) different.push(`${file} | ${group.description} | ${description}`);
        }
      }
      expect(different).toEqual([]);
      expect(compared).toBeGreaterThan(500);
    },
  );
});

/** Rejected schemas are covered by the first test. */
function linkOrSkip(schema: JsonValue, sources: readonly SchemaSource[]) {
  try {
    return linkSchema({ text: canonicalText(schema), sources, isTrusted: false });
  } catch {
    return undefined;
  }
}

async function matchesExpectation(
  validator: SchemaValidator,
  bundle: unknown,
  test: TestGroup['tests'][number],
): Promise<boolean> {
  if (bundle instanceof Rejected) return false;
  if (bundle instanceof Error) throw bundle;
  const { valid, errors } = await validator.validate(bundle as SchemaBundle, test.data);
  return valid === test.valid && (errors.length === 0) === valid;
}

function errorsOf({ errors }: ValidationResult): string {
  return [...new Set(errors.map((error) => JSON.stringify(error)))].sort().join();
}
