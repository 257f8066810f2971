import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseStored } from '@config-guardian/values';
import { SchemaValidator } from '../../../apps/server/src/content/schemas/validation/schema-validator';
import { drafts, type ValidationError } from '../../../apps/server/src/content/schemas/validation/validation.types';
import { everyKeyword, type SampleSchema } from './every-keyword';

const store = join(__dirname, '..', '..', 'schemastore');

/** The schemas from schemastore.org. */
export const schemaStoreSchemas = (): readonly SampleSchema[] =>
  readdirSync(store, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => ({
      name,
      text: readFileSync(join(store, name, 'schema.json'), 'utf8'),
      documents: readDocuments(join(store, name, 'valid')),
    }));

const readDocuments = (folder: string): SampleSchema['documents'] =>
  existsSync(folder)
    ? readdirSync(folder).map((name) => ({ name, text: readFileSync(join(folder, name), 'utf8') }))
    : [];

/** The schemastore.org schemas, plus one schema per draft that uses every keyword. */
export const sampleSchemas = (): readonly SampleSchema[] => [...schemaStoreSchemas(), ...drafts.map(everyKeyword)];

/** Validates config contents the same way as the node. */
export class ContentValidator {
  readonly #validator = new SchemaValidator({ wallLimitMs: 120_000 });
  readonly #bundles = new Map<string, Parameters<SchemaValidator['validateMany']>[0]>();

  async errorsIn(schema: string, contents: readonly string[]): Promise<readonly (readonly ValidationError[])[]> {
    let bundle = this.#bundles.get(schema);
    if (!bundle) {
      const { closure } = await this.#validator.inspect(parseStored(schema), new Map());
      bundle = { root: { key: `schema-${this.#bundles.size}@1`, text: schema }, references: closure };
      this.#bundles.set(schema, bundle);
    }
    const results: (readonly ValidationError[])[] = [];
    while (results.length < contents.length) {
      const batch = await this.#validator.validateMany(bundle, contents.slice(results.length));
      results.push(...batch.map(({ errors }) => errors));
    }
    return results;
  }

  close(): Promise<void> {
    return this.#validator.close();
  }
}
