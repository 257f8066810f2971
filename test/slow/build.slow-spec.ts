import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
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
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';

const run = promisify(execFile);
const root = join(__dirname, '..', '..');
const moduleCount = 60;
/** The files that the CLI and console builds read in addition to the sources. */
const buildInputs = ['package.json', 'package-lock.json', 'tsconfig.json', 'LICENSE', 'apps/cli/package.json'].concat(
  ['apps/cli/README.md', 'apps/console/vite.config.mjs', 'apps/console/tsconfig.json'],
  ['build.mjs', 'bundle-cli.mjs', 'build-console.mjs'].map((name) => `scripts/${name}`),
);

/** Uses a temporary checkout with the real build scripts, and sources small enough to build many times. */
describe('npm run build', () => {
  const checkout = mkdtempSync(join(tmpdir(), 'config-guardian-build-'));
  const main = join(checkout, 'dist', 'apps', 'server', 'src', 'main.js');
  const build = () => run(process.execPath, [join(checkout, 'scripts', 'build.mjs')]);

  /**
   * Writes an edition number into every module. The entry point loads them all and prints the editions that it finds.
   */
  function writeEdition(edition: number): void {
    writeFileSync(join(checkout, 'apps', 'cli', 'src', 'cg.ts'), `console.log(${edition});\n`);
    writeFileSync(join(checkout, 'apps', 'console', 'src', 'main.ts'), `document.title = 'edition ${edition}';\n`);
    for (let n = 0; n < moduleCount; n++)
      writeFileSync(join(checkout, 'libs', `module-${n}.ts`), `export const edition: number = ${edition};\n`);
  }
  const serverEditions = async (): Promise<readonly number[]> =>
    JSON.parse((await run(process.execPath, [main])).stdout) as readonly number[];

  /** Returns the edition that the CLI prints, and the one in the script that the console's page references. */
  const shippedEditions = async (): Promise<readonly number[]> => {
    const { stdout } = await run(process.execPath, [join(checkout, 'dist', 'apps', 'cli', 'cg.js')]);
    return [Number(stdout), editionOfPage()];
  };
  function editionOfPage(): number {
    const page = join(checkout, 'dist', 'console');
    const text = readFileSync(join(page, 'index.html'), 'utf8');
    const script = join(page, /src="[^"]*?(assets\/[^"]+)"/.exec(text)?.[1] ?? 'none');
    try {
      return Number(/edition (\d+)/.exec(readFileSync(script, 'utf8'))?.[1]);
    } catch (error) {
      // A build may replace both files between the two reads.
      if (readFileSync(join(page, 'index.html'), 'utf8') === text) throw error;
      return editionOfPage();
    }
  }

  beforeAll(async () => {
    for (const folder of [
      'apps/server/src',
      'apps/cli/src',
      'apps/console/src',
      'libs/values/src',
      'migrations',
      'scripts',
    ])
      mkdirSync(join(checkout, folder), { recursive: true });
    for (const file of ['.swcrc', ...buildInputs]) copyFileSync(join(root, file), join(checkout, file));
    const page = '<!doctype html><html><body><script type="module" src="/src/main.ts"></script></body></html>';
    writeFileSync(join(checkout, 'apps', 'console', 'index.html'), page);
    symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'));
    const names = Array.from({ length: moduleCount }, (_, n) => n);
    const imports = names.map((n) => `import { edition as e${n} } from '../../../libs/module-${n}';`);
    const text = `console.log(JSON.stringify([...new Set([${names.map((n) => `e${n}`).join()}])]));`;
    writeFileSync(join(checkout, 'apps', 'server', 'src', 'main.ts'), [...imports, text].join('\n'));
    writeEdition(1);
    await build();
  });
  afterAll(() => rmSync(checkout, { recursive: true, force: true }));

  it('rebuilds only what has changed', async () => {
    const folder = join(checkout, 'dist', 'libs');
    const listOutputInodes = () => readdirSync(folder).map((name) => [name, statSync(join(folder, name)).ino]);
    const before = listOutputInodes();
    expect(before).toHaveLength(2 * moduleCount);
    await build();
    expect(listOutputInodes()).toEqual(before);
    writeFileSync(join(checkout, 'libs', 'module-7.ts'), 'export const edition: number = 1 + 0;\n');
    await build();
    const changed = listOutputInodes().filter(
      ([name, inode], n) => before[n]?.[0] !== name || before[n]?.[1] !== inode,
    );
    expect(changed.map(([name]) => name)).toEqual(['module-7.js', 'module-7.js.map']);
  });

  it('can run concurrently, while starting nodes always find complete files', async () => {
    writeEdition(2);
    let isBuilt = false;
    const builds = Promise.all([build(), build()]).finally(() => (isBuilt = true));
    const seen: number[] = [];
    while (!isBuilt) seen.push(...(await serverEditions()), ...(await shippedEditions()));
    await builds;
    expect(seen.filter((edition) => edition !== 1 && edition !== 2)).toEqual([]);
    expect([await serverEditions(), await shippedEditions()]).toEqual([[2], [2, 2]]);
    expect(readdirSync(join(checkout, 'dist', 'libs'))).toHaveLength(2 * moduleCount);
  });

  it('can be killed at any time, and the next build finishes the work', async () => {
    for (const [edition, afterMs] of [50, 250, 700].entries()) {
      writeEdition(10 + edition);
      const child = spawn(process.execPath, [join(checkout, 'scripts', 'build.mjs')], { stdio: 'ignore' });
      const ended = once(child, 'exit');
      await wait(afterMs);
      child.kill('SIGKILL');
      await ended;
      expect((await serverEditions()).length).toBeGreaterThan(0);
      await build();
      expect([await serverEditions(), await shippedEditions()]).toEqual([[10 + edition], [10 + edition, 10 + edition]]);
    }
  });

  it('removes the output of a deleted source file', async () => {
    const source = join(checkout, 'libs', 'gone.ts');
    writeFileSync(source, 'export const gone = true;\n');
    await build();
    expect(readdirSync(join(checkout, 'dist', 'libs'))).toContain('gone.js');
    rmSync(source);
    await build();
    expect(readdirSync(join(checkout, 'dist', 'libs')).filter((name) => name.startsWith('gone'))).toEqual([]);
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
