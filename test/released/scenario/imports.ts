import type { CreatedChangeset, Seeder } from './seeder';

export interface SeededImports {
  readonly project: string;
  readonly schemas: readonly string[];
  readonly changesets: readonly string[];
}

const uri = (name: string): string => `https://schemas.example.com/${name}`;

/** Cycles of two or three schemas, which can be created only by an import. */
const cyclicSchemas = {
  'a tree': {
    $id: uri('tree'),
    type: 'object',
    properties: { branches: { type: 'array', items: { $ref: uri('branch') } } },
  },
  'a branch': {
    $id: uri('branch'),
    type: 'object',
    properties: { tree: { $ref: uri('tree') }, leaves: { type: 'integer' } },
  },
  rock: { $id: uri('rock'), anyOf: [{ const: 'rock' }, { type: 'array', items: { $ref: uri('paper') } }] },
  paper: { $id: uri('paper'), anyOf: [{ const: 'paper' }, { type: 'array', items: { $ref: uri('scissors') } }] },
  scissors: { $id: uri('scissors'), anyOf: [{ const: 'scissors' }, { type: 'array', items: { $ref: uri('rock') } }] },
};

const garden = {
  format: 1,
  project: 'garden',
  schemas: { ...cyclicSchemas, 'from a file': { type: ['integer', 'string'] } },
  configs: {
    oak: { schema: 'a tree', content: { branches: [{ leaves: 3, tree: { branches: [] } }] } },
    game: { schema: 'rock', content: [['scissors']] },
    count: { schema: 'from a file', content: 1 },
  },
};

const gardenInYaml = `format: 1
project: garden
schemas: {}
configs:
  count:
    schema: from a file
    content: &two 2
  count.again:
    schema: from a file
    content: *two
  text:
    schema: from a file
    content: |
      In several lines,
        with a margin.
`;

/** Seeds configs and schemas by importing JSON and YAML files. */
export async function seedImports(seeder: Seeder): Promise<SeededImports> {
  const project = (await seeder.project('garden')).id;
  const changesets: string[] = [];
  const importFile = async (type: string, text: string, query: string): Promise<void> => {
    const response = await fetch(`${seeder.admin.url}/v1/projects/${project}/import?${query}`, {
      method: 'POST',
      headers: { authorization: seeder.admin.authorization, 'content-type': type },
      body: text,
    });
    if (!response.ok) throw new Error(`the import returned ${response.status}: ${await response.text()}`);
    const imported = (await response.json()) as { readonly changesets: readonly CreatedChangeset[] };
    for (const { id, items } of imported.changesets) {
      changesets.push(id);
      seeder.recordVersions(items);
    }
  };
  await importFile('application/json', JSON.stringify(garden), 'note=From%20the%20garden');
  await importFile('application/yaml', gardenInYaml, 'onConflict=replace');

  const { items } = await seeder.admin.call<{ items: readonly { id: string; name: string }[] }>(
    'GET',
    '/v1/schemas?limit=200',
  );
  const schemas = items.filter(({ name }) => Object.hasOwn(garden.schemas, name)).map(({ id }) => id);
  return { project, schemas, changesets };
}
