// Collects the files that `cg agent --count-requests` loads into a service. bundle-cli.mjs embeds them in cg, so that
// every form of cg has them.
import { readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const nodeFolder = 'apps/cli/src/agent/counter/node';
const pythonFolder = 'libs/python/counter';
const pythonSdkFolder = 'libs/python/config_guardian';
const pythonPackage = 'python/_config_guardian_counter';

const read = (path) => readFileSync(join(root, path), 'utf8');

/** Returns the bundler plugin that supplies the files. */
export const embedCounters = (onSources) => ({
  name: 'embed-counters',
  load: {
    filter: { id: /counter[/\\]bundled-files\.ts$/ },
    async handler() {
      const { files, sources } = await bundleCounters();
      onSources(sources);
      return `export const bundledFiles = ${JSON.stringify(files)};`;
    },
  },
});

/** Returns the text of each file by its path in the counters' directory, and the paths of the sources. */
export async function bundleCounters() {
  const { code, moduleIds } = await bundleNodeCounter();
  const modules = findPythonModules();
  const copies = {
    'node/preload.cjs': `${nodeFolder}/preload.cjs`,
    'python/sitecustomize.py': `${pythonFolder}/sitecustomize.py`,
    ...Object.fromEntries(modules.map((path) => [`${pythonPackage}/${basename(path)}`, path])),
  };
  // The SDK's modules move into the counter's package, so that they cannot clash with an installed SDK.
  const texts = Object.entries(copies).map(([name, path]) => [
    name,
    read(path).replace(/^from config_guardian\./gm, 'from .'),
  ]);
  return {
    files: { 'node/counter.cjs': code, ...Object.fromEntries(texts) },
    sources: [
      ...Object.values(copies),
      ...moduleIds.filter((id) => id.startsWith(root)).map((id) => relative(root, id)),
    ],
  };
}

async function bundleNodeCounter() {
  const { rolldown } = await import('rolldown');
  const bundle = await rolldown({
    input: join(root, nodeFolder, 'counter.ts'),
    cwd: root,
    platform: 'node',
    tsconfig: join(root, 'tsconfig.json'),
    treeshake: { moduleSideEffects: false },
  });
  const { output } = await bundle.generate({ format: 'cjs', comments: false });
  await bundle.close();
  return output[0];
}

/** Returns the counter's modules, and those of the SDK that they import. */
function findPythonModules() {
  const paths = new Set(['__init__', '_servers', '_counter'].map((name) => `${pythonFolder}/${name}.py`));
  for (const path of paths)
    for (const [, name] of read(path).matchAll(/^from (?:config_guardian)?\.(\w+) import/gm))
      paths.add(`${pythonSdkFolder}/${name}.py`);
  return [...paths];
}
