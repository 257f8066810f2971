import { execFile } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);
const root = join(__dirname, '..', '..', '..');
const moduleCount = 3;
/** The files that the CLI and console builds read in addition to the sources. */
const buildInputs = ['package.json', 'package-lock.json', 'tsconfig.json', 'LICENSE', 'apps/cli/package.json'].concat(
  ['apps/cli/README.md', 'apps/console/vite.config.mjs', 'apps/console/tsconfig.json'],
  ['build.mjs', 'bundle-cli.mjs', 'bundle-counters.mjs', 'build-console.mjs'].map((name) => `scripts/${name}`),
);

/** Uses a temporary checkout with the real build scripts, and sources small enough to build many times. */
describe('npm run build', () => {
  const checkout = mkdtempSync(join(tmpdir(), 'config-guardian-build-'));
  const build = () => run(process.execPath, [join(checkout, 'scripts', 'build.mjs')]);

  beforeAll(async () => {
    for (const folder of [
      'apps/server/src',
      'apps/cli/src',
      'apps/console/src',
      'libs/client/src/common',
      'libs/values/src',
      'migrations',
      'scripts',
    ])
      mkdirSync(join(checkout, folder), { recursive: true });
    for (const file of ['.swcrc', ...buildInputs]) copyFileSync(join(root, file), join(checkout, file));
    const page = '<!doctype html><html><body><script type="module" src="/src/main.ts"></script></body></html>';
    writeFileSync(join(checkout, 'apps', 'console', 'index.html'), page);
    symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'));
    for (const file of ['apps/server/src/main.ts', 'apps/cli/src/cg.ts', 'apps/console/src/main.ts'])
      writeFileSync(join(checkout, file), 'console.log(1);\n');
    for (let n = 0; n < moduleCount; n++)
      writeFileSync(join(checkout, 'libs', `module-${n}.ts`), 'export const edition: number = 1;\n');
    await build();
  });
  afterAll(() => rmSync(checkout, { recursive: true, force: true }));

  it('rebuilds only what has changed', async () => {
    const folder = join(checkout, 'dist', 'libs');
    const listOutputInodes = () => readdirSync(folder).map((name) => [name, statSync(join(folder, name)).ino]);
    const before = listOutputInodes();
    expect(before).toHaveLength(2 * moduleCount);
    writeFileSync(join(checkout, 'libs', 'module-1.ts'), 'export const edition: number = 1 + 0;\n');
    await build();
    const changed = listOutputInodes().filter(
      ([name, inode], n) => before[n]?.[0] !== name || before[n]?.[1] !== inode,
    );
    expect(changed.map(([name]) => name)).toEqual(['module-1.js', 'module-1.js.map']);
  });

  it('removes the output of a deleted source file', async () => {
    expect(readdirSync(join(checkout, 'dist', 'libs'))).toContain('module-2.js');
    rmSync(join(checkout, 'libs', 'module-2.ts'));
    await build();
    expect(readdirSync(join(checkout, 'dist', 'libs')).filter((name) => name.startsWith('module-2'))).toEqual([]);
  });

  it('rebuilds the console after a change only in libs/values', async () => {
    const page = () => readFileSync(join(checkout, 'dist', 'console', 'index.html'), 'utf8');
    const before = page();
    writeFileSync(join(checkout, 'libs', 'values', 'src', 'index.ts'), 'export const edition: number = 2;\n');
    await build();
    // The page ends with the hash of the sources that it was built from.
    expect(page()).not.toBe(before);
  });
});
