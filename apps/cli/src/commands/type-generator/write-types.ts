import { Declarations } from './declarations';
import { TypeReader } from './read-type';
import { SchemaRegistry, type StoredSchema } from './schema-registry';
import { type Member, noComment, unknown } from './type';

export type { StoredSchema } from './schema-registry';

export interface TypedConfig {
  readonly key: string;
  readonly schemaId: string | null;
}

/**
 * This text is written to the generated file, so rewording it would make `cg types --check` fail for every existing
 * file.
 */
const heading = `// Made by \`cg types\` from the schemas of the project. Do not change it: run the command again.
/* eslint-disable */
`;

/** A formatter may have wrapped the heading, or put a license above it. */
export const isGenerated = (text: string): boolean => /^\s*\/\/ Made by `cg types` /m.test(text);

/**
 * Generates `configs.ts` for `connect<Configs>()`, with one property per config. The output does not depend on the
 * input order.
 */
export async function writeTypes(configs: readonly TypedConfig[], schemas: readonly StoredSchema[]): Promise<string> {
  const documents = new SchemaRegistry(schemas);
  const reader = new TypeReader(documents);
  const members = configs
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ key, schemaId }): Member => {
      const schema = schemaId === null ? undefined : documents.find(schemaId);
      return { name: key, type: schema ? reader.declare(schema) : unknown, isRequired: true, comment: noComment };
    });
  const type = { is: 'object', members, others: null } as const;
  return `${heading}\n${new Declarations().write({ preferredName: 'Configs', comment: noComment, type })}`;
}
