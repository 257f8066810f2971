import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suiteFiles, withoutSuite } from '../../../support/content/json-schema-suite';
import { describeUnless } from '../../../support/runner/skip-reasons';
import { toExpression, typeErrors } from '../../../support/common/type-check';
import { type StoredSchema, writeTypes } from '../../../../apps/cli/src/commands/type-generator/write-types';

interface TestValue {
  readonly label: string;
  readonly data: unknown;
  readonly valid: boolean;
}

/** A TypeScript program that assigns each value to its schema's type, one per line, and maps lines back to values. */
class Program {
  readonly #lines: string[] = ['export {};'];
  readonly values = new Map<string, TestValue>();
  #namespaceCount = 0;

  constructor(readonly file: string) {}

  async add(schema: StoredSchema, otherSchemas: readonly StoredSchema[], values: readonly TestValue[]): Promise<void> {
    const types = await writeTypes([{ key: 'value', schemaId: schema.id }], [...otherSchemas, schema]);
    const namespaceName = `Space${++this.#namespaceCount}`;
    this.#lines.push(...`namespace ${namespaceName} {\n${types}}`.split('\n'));
    for (const value of values) {
      const name = `value${this.#lines.length}`;
      this.#lines.push(`const ${name}: ${namespaceName}.Configs['value'] = ${toExpression(value.data)};`);
      this.values.set(`${this.file}:${this.#lines.length}`, value);
    }
  }

  get text(): string {
    return `${this.#lines.join('\n')}\n`;
  }
}

/**
 * Compiles the programs. Returns the valid values that their type rejects, with the error, and the invalid ones that it
 * accepts.
 */
async function compile(...programs: readonly Program[]) {
  const errors = await typeErrors(Object.fromEntries(programs.map(({ file, text }) => [file, text])));
  const values = new Map(programs.flatMap((program) => [...program.values]));
  expect([...errors].filter(([line]) => !values.has(line))).toEqual([]);
  return {
    rejectedValid: [...values].flatMap(([line, { label, valid }]) =>
      valid && errors.has(line) ? [`${label}: ${errors.get(line)}`] : [],
    ),
    acceptedInvalid: [...values].flatMap(([line, { label, valid }]) => (valid || errors.has(line) ? [] : [label])),
  };
}

/** Drafts by the suite's directory name. */
const drafts = {
  draft4: 'draft-04',
  draft6: 'draft-06',
  draft7: 'draft-07',
  'draft2019-09': '2019-09',
  'draft2020-12': '2020-12',
} as const;

interface TestGroup {
  readonly description: string;
  readonly schema: unknown;
  readonly tests: readonly { readonly description: string; readonly data: unknown; readonly valid: boolean }[];
}

function remotesOf(folder: keyof typeof drafts): readonly StoredSchema[] {
  return [...suiteFiles('remotes')]
    .filter(([path]) => !path.startsWith('draft') || path.startsWith(`${folder}/`))
    .map(([path, text]) => ({
      id: path,
      name: path,
      schemaUri: `http://localhost:1234/${path}`,
      draft: drafts[folder],
      content: JSON.parse(text) as unknown,
    }));
}

function uriOf(schema: unknown): string | null {
  const { $id, id = $id } = (schema ?? {}) as { readonly $id?: unknown; readonly id?: unknown };
  return typeof id === 'string' && URL.canParse(id) ? id : null;
}

async function programOf(folder: keyof typeof drafts): Promise<Program> {
  const program = new Program(`${folder}.ts`);
  const remotes = remotesOf(folder);
  for (const [file, text] of suiteFiles(`tests/${folder}`)) {
    for (const { description, schema: content, tests } of JSON.parse(text) as readonly TestGroup[]) {
      const schema = { id: 'own', name: 'own', schemaUri: uriOf(content), draft: drafts[folder], content };
      const values = tests.map(({ description: test, data, valid }) => ({
        label: `${folder} ${file} | ${description} | ${test}`,
        data,
        valid,
      }));
      await program.add(schema, remotes, values);
    }
  }
  return program;
}

/** Suite files whose rules a type can express. TypeScript cannot express most of the others. */
const expressibleFiles = / (?:type|enum|const|properties|required|boolean_schema)\.json \| /;
const inexpressible: readonly (readonly [RegExp, string])[] = [
  [/ float is /, 'TypeScript has no integer type'],
  [/ additionalProperties interaction /, 'an index signature also covers named properties'],
];
/** TypeScript's `{}` has these properties, unlike a JSON object. */
const inheritedPropertyTests = /Javascript object property names/;

describeUnless(withoutSuite, 'types generated for the official JSON Schema test suite', () => {
  it('accept every valid value, and reject invalid values where a type can express the rule', async () => {
    const programs = await Promise.all((Object.keys(drafts) as (keyof typeof drafts)[]).map(programOf));
    const { rejectedValid, acceptedInvalid } = await compile(...programs);
    expect(rejectedValid.filter((label) => !inheritedPropertyTests.test(label))).toEqual([]);
    const isExpressible = (label: string) =>
      expressibleFiles.test(label) && !inexpressible.some(([otherSchemas]) => otherSchemas.test(label));
    expect(acceptedInvalid.filter((label) => isExpressible(label) && !inheritedPropertyTests.test(label))).toEqual([]);
  });
});

const schemaStoreFolder = join(process.cwd(), 'test', 'schemastore');
const listDirectory = (...path: readonly string[]): readonly string[] =>
  existsSync(join(schemaStoreFolder, ...path)) ? readdirSync(join(schemaStoreFolder, ...path)) : [];
const readJson = (...path: readonly string[]): unknown =>
  JSON.parse(readFileSync(join(schemaStoreFolder, ...path), 'utf8'));

it('types generated for schemastore.org schemas accept their valid documents and reject most invalid ones', async () => {
  const program = new Program('schemastore.ts');
  const folders = listDirectory().filter((name) => name !== 'ATTRIBUTION.md');
  for (const folder of folders) {
    const content = readJson(folder, 'schema.json') as { readonly $schema?: string };
    const draft = /draft-0[467]|20(?:19-09|20-12)/.exec(content.$schema ?? '')?.[0] ?? '2020-12';
    const values = ['valid', 'invalid'].flatMap((kind) =>
      listDirectory(folder, kind).map((name) => ({
        label: `${folder}/${kind}/${name}`,
        data: readJson(folder, kind, name),
        valid: kind === 'valid',
      })),
    );
    await program.add({ id: folder, name: folder, schemaUri: uriOf(content), draft, content }, [], values);
  }
  const { rejectedValid, acceptedInvalid } = await compile(program);
  expect(rejectedValid).toEqual([]);
  // Guard against types that accept everything: the compiler should catch most real mistakes.
  const invalid = [...program.values.values()].filter(({ valid }) => !valid);
  expect(acceptedInvalid.length).toBeLessThan(0.4 * invalid.length);
});
