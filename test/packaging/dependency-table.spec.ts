import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(__dirname, '..', '..');

describe('the dependency table', () => {
  it('lists exactly the packages in package.json', () => {
    const section = readFileSync(join(root, 'docs', 'internals', 'dependencies.md'), 'utf8');
    const rows = [...section.matchAll(/^\| (`.*?) +\| +(\S.*?) +\|$/gm)];
    const listed = rows.flatMap(([, names = '']) => [...names.matchAll(/`([^`]+)`/g)].map(([, name]) => name));
    const { dependencies, optionalDependencies, devDependencies } = JSON.parse(
      readFileSync(join(root, 'package.json'), 'utf8'),
    ) as Record<string, Record<string, string>>;
    const expected = Object.keys({ ...dependencies, ...optionalDependencies, ...devDependencies });
    expect(listed.sort()).toEqual(expected.sort());
  });
});
