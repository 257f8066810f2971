import { readFileSync } from 'node:fs';
import { openApiDocument } from '../../support/http/openapi-document';
import { exclusions, growthCases } from './cases';

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
}

interface Operation {
  readonly operationId: string;
  readonly responses: Record<string, { readonly content?: Record<string, { readonly schema?: Schema }> }>;
}

interface Document {
  readonly paths: Record<string, Record<string, Operation>>;
  readonly components: { readonly schemas: Record<string, Schema> };
}

const { paths, components } = JSON.parse(openApiDocument()) as Document;
const operations = Object.values(paths).flatMap((methods) => Object.values(methods));

/** Whether it returns a list of items or changesets, a file or a stream. */
function returnsMany({ responses }: Operation): boolean {
  const content = (responses['200'] ?? responses['201'])?.content;
  if (!content) return false;
  const declared = content['application/json']?.schema;
  const schema = declared?.$ref ? components.schemas[declared.$ref.split('/').at(-1) ?? ''] : declared;
  if (!schema) return true;
  return [schema, schema.properties?.['items'], schema.properties?.['changesets']].some(
    (part) => part?.type === 'array',
  );
}

/** Another test keeps this reference equal to the commands. */
const commands: readonly string[] = readFileSync('docs/reference/cli.md', 'utf8').match(/(?<=^#{3,} )cg .*/gm) ?? [];
const isGroup = (command: string): boolean => commands.some((other) => other.startsWith(`${command} `));

describe('the growth benchmark', () => {
  const measured = growthCases.map(({ subject }) => subject);
  const excluded = Object.values(exclusions).flat();
  const isMissing = (name: string): boolean => !measured.includes(name) && !excluded.includes(name);

  it('measures every operation that returns many items, or says why not (see cases.ts)', () => {
    const ids = operations.filter(returnsMany).map(({ operationId }) => operationId);
    expect(ids).toEqual(expect.arrayContaining(['listConfigs', 'listOverrides', 'takeBackup', 'promote']));
    expect(ids.filter(isMissing)).toEqual([]);
  });

  it('measures every command of cg, or says why not (see cases.ts)', () => {
    expect(commands).toContain('cg share add');
    expect(commands.filter((command) => !isGroup(command) && isMissing(command))).toEqual([]);
  });

  it('names only operations and commands that exist, and excludes none that it measures', () => {
    const names = new Set([...commands, ...operations.map(({ operationId }) => operationId)]);
    expect([...measured, ...excluded].filter((name) => !names.has(name))).toEqual([]);
    expect(excluded.filter((name) => measured.includes(name))).toEqual([]);
  });
});
