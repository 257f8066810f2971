import { Column, getMetadataArgsStorage } from 'typeorm';
import { createRegistry } from '../../../../../../test/support/node/every-feature';
import { ProjectEntity } from '../../../access/projects/project.entity';
import { projects } from '../../../access/projects/projects.table';
import { shapeOf } from './row-shape';
import { defineTable, type EntityClass, type TableDefinition } from './table-definition';

type Table = TableDefinition<object, string>;

/** Returns the table's violations of the rules in CONTRIBUTING.md for adding columns. */
function findViolations(table: Table): readonly string[] {
  const { originalColumns, addedColumns } = shapeOf(table);
  return [
    ...addedColumns
      .filter((name) => !isNullable(table.entity, name))
      .map((name) => `${table.name}.${name} is not nullable`),
    ...originalColumns
      .filter((name) => !columnOf(table.entity, name))
      .map((name) => `${table.name}.${name} is missing`),
  ];
}

const columnOf = (entity: EntityClass<object>, name: string) =>
  getMetadataArgsStorage().columns.find(
    ({ target, propertyName }) =>
      propertyName === name && (target === entity || entity.prototype instanceof (target as EntityClass<object>)),
  );
const isNullable = (entity: EntityClass<object>, name: string) => columnOf(entity, name)?.options.nullable === true;

class TeamProject extends ProjectEntity {
  readonly team: string;
}
class LooseProject extends ProjectEntity {
  readonly team?: string;
}

describe('table column rules', () => {
  it('are met by every current table', () => {
    const current = createRegistry().tables.filter(({ kind }) => kind === 'current');
    expect(current.flatMap(findViolations)).toEqual([]);
    expect(current.filter(({ originalColumns }) => !originalColumns)).toEqual([]);
  });

  it('detect an added column that is not nullable, which the compiler also rejects', () => {
    Column({ type: 'text', nullable: true })(LooseProject.prototype, 'team');
    Column({ type: 'text' })(TeamProject.prototype, 'team');
    const definition = {
      name: 'projects',
      originalColumns: projects.originalColumns as readonly (keyof ProjectEntity)[],
      key: ['id'],
    } as const;
    const loose = defineTable<LooseProject>()({ ...definition, entity: LooseProject });
    // @ts-expect-error: team is not optional
    const strict = defineTable<TeamProject>()({ ...definition, entity: TeamProject });
    expect(findViolations(loose as Table)).toEqual([]);
    expect(findViolations(strict as Table)).toEqual(['projects.team is not nullable']);
  });

  it('detect a missing original column', () => {
    class EmptyEntity {}
    expect(findViolations({ ...(projects as Table), entity: EmptyEntity })).toContain('projects.apiKeyHint is missing');
  });
});
