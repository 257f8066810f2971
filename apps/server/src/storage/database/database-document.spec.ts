import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getMetadataArgsStorage } from 'typeorm';
import { databaseDocument } from './database-document';
import { entityFiles } from './entity-files';

const documentPath = join(__dirname, '../../../../../docs/internals/database.md');

const isSubclassOf = (child: unknown, parent: unknown): boolean =>
  typeof child === 'function' && typeof parent === 'function' && child.prototype instanceof parent;

describe('the database document', () => {
  it('is up to date (regenerate with npm run generate -- database)', async () => {
    expect(await databaseDocument([entityFiles])).toBe(readFileSync(documentPath, 'utf8'));
  });

  it('lists every declared table and column', async () => {
    const document = await databaseDocument([entityFiles]);
    const { tables, columns } = getMetadataArgsStorage();
    expect(tables.length).toBeGreaterThan(10);
    for (const { name } of tables) expect(document).toContain(`\n| \`${name}\``);
    const [, , columnsSection = ''] = document.split('\n## ');
    // Earlier tests in this process may have declared columns on classes that are not tables.
    const belongsToTable = (declaring: unknown) =>
      tables.some(({ target }) => target === declaring || isSubclassOf(target, declaring));
    for (const { options, propertyName } of columns.filter(({ target }) => belongsToTable(target)))
      expect(columnsSection).toContain(`\`${options.name ?? propertyName}\``);
  });
});
