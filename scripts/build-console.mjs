// Builds the web console. As with the server, the output is always consistent: asset names contain their content hash,
// and index.html is replaced last. It records the hash of the sources that it was built from.
import { createHash } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const [sourceDirectory, outputDirectory] = [join(root, 'apps/console'), join(root, 'dist/console')];

/** Returns whether anything was built. Does nothing without the sources, as in the published package. */
export async function buildConsole() {
  if (!existsSync(join(sourceDirectory, 'index.html'))) return false;
  const marker = `<!-- Built from ${hashOfSources()} -->\n`;
  if (
    existsSync(join(outputDirectory, 'index.html')) &&
    readFileSync(join(outputDirectory, 'index.html'), 'utf8').endsWith(marker)
  )
    return false;
  mkdirSync(join(outputDirectory, 'assets'), { recursive: true });
  const staging = mkdtempSync(join(outputDirectory, 'draft-'));
  try {
    // Test builds must produce the same output. With any other value, React includes its development checks.
    process.env.NODE_ENV = 'production';
    const { build } = await import('vite');
    const options = { outDir: staging, emptyOutDir: false };
    await build({ configFile: join(sourceDirectory, 'vite.config.mjs'), logLevel: 'error', build: options });
    appendFileSync(join(staging, 'index.html'), marker);
    const assets = new Set(readdirSync(join(staging, 'assets')));
    for (const name of assets) renameSync(join(staging, 'assets', name), join(outputDirectory, 'assets', name));
    renameSync(join(staging, 'index.html'), join(outputDirectory, 'index.html'));
    removeLeftovers(assets);
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  return true;
}

function hashOfSources() {
  const { devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const hash = createHash('sha256').update(JSON.stringify(devDependencies));
  const files = [sourceDirectory, join(root, 'libs/values/src'), join(root, 'libs/client/src/common')]
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.spec.ts') && entry.name !== 'api-types.ts')
    .map((entry) => join(entry.parentPath ?? entry.path, entry.name))
    .sort();
  for (const file of files) hash.update(`${file.slice(root.length)}\n`).update(readFileSync(file));
  return hash.digest('hex');
}

/** No build runs this long, so an older staging directory belongs to a killed build, not a concurrent one. */
const maxBuildMs = 10 * 60_000;

function removeLeftovers(assets) {
  const isOld = (path) => Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0) > maxBuildMs;
  for (const name of readdirSync(outputDirectory))
    if (name.startsWith('draft-') && isOld(join(outputDirectory, name)))
      rmSync(join(outputDirectory, name), { recursive: true, force: true });
  for (const name of readdirSync(join(outputDirectory, 'assets')))
    if (!assets.has(name)) rmSync(join(outputDirectory, 'assets', name), { force: true });
}
