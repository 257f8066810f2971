// `npm run build:standalone`: builds cg as a single executable that needs no Node, for Linux with glibc on x64 and
// arm64. It uses Node's single executable applications, which inject the cg bundle into the `node` binary as a blob.
// Each archive in dist/standalone includes the licences and has a checksum file. Pass `-- x64` to build only that
// architecture, and `--out DIRECTORY` to write elsewhere. For this machine's architecture, it also packs the portable /cg.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildPortable } from './build-portable-cg.mjs';
import { bundleCommandLine } from './bundle-cli.mjs';

/** The same major version as in the container image. */
const majorVersion = 26;
/** The `strip` program for each architecture. */
const stripPrograms = { x64: 'x86_64-linux-gnu-strip', arm64: 'aarch64-linux-gnu-strip' };

const root = fileURLToPath(new URL('..', import.meta.url));
const bundleDirectory = join(root, 'dist', 'apps', 'cli');
const { values, positionals: requested } = parseArgs({ options: { out: { type: 'string' } }, allowPositionals: true });
const outputDirectory = values.out ?? join(root, 'dist', 'standalone');

/** Returns the program's stdout. Its stderr is shown only on failure. */
function run(program, ...args) {
  try {
    return execFileSync(program, args, {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
      maxBuffer: 64 * 1024 ** 2,
    });
  } catch (error) {
    if (error.code !== 'ENOENT') throw new Error(`${program} failed: ${error.stderr?.trim() || error.message}`);
    const hint = Object.values(stripPrograms).includes(program)
      ? ` On Debian, install binutils-${program.replace(/-strip$/, '').replace('_', '-')}.`
      : '';
    throw new Error(`${program} was not found.${hint}`);
  }
}

/**
 * Finds the latest version available for all architectures: npm receives them at different times, and lists versions
 * unsorted.
 */
function latestCommonNodeVersion() {
  const [first, ...others] = Object.keys(stripPrograms).map((architecture) =>
    [JSON.parse(run('npm', 'view', `node-linux-${architecture}@${majorVersion}`, 'version', '--json'))].flat(),
  );
  const common = first.filter((version) => others.every((versions) => versions.includes(version)));
  return common.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1);
}

/**
 * Returns the directory with `bin/node` and its licence. Uses `npm pack`, because npm refuses to install a package for
 * another architecture.
 */
function unpackNode(architecture, version, folder) {
  mkdirSync(folder);
  const tarballName = run(
    'npm',
    'pack',
    `node-linux-${architecture}@${version}`,
    '--silent',
    '--pack-destination',
    folder,
  );
  run('tar', '-xzf', join(folder, tarballName.trim()), '-C', folder, 'package/bin/node', 'package/LICENSE');
  return join(folder, 'package');
}

/** Has `hostNode` write `output`, a copy of `executable` that runs cg. */
function embedBundle(hostNode, { executable, output, isNative }, folder) {
  const settings = {
    main: join(bundleDirectory, 'cg.js'),
    executable,
    output,
    disableExperimentalSEAWarning: true,
    // The code cache works only on the architecture that generates it.
    useCodeCache: isNative,
    // Ignore NODE_OPTIONS, which is meant for the service that cg runs alongside.
    execArgvExtension: 'none',
  };
  writeFileSync(join(folder, 'settings.json'), JSON.stringify(settings));
  run(hostNode, '--build-sea', join(folder, 'settings.json'));
}

/** Returns the directory with the executable and its licences. */
function buildStandalone(architecture, hostNode, folder) {
  const contents = join(folder, 'contents');
  mkdirSync(contents);
  const executable = join(folder, 'stripped-node');
  run(stripPrograms[architecture], '-o', executable, join(folder, 'package', 'bin', 'node'));
  const target = { executable, output: join(contents, 'cg'), isNative: architecture === process.arch };
  embedBundle(join(hostNode, 'bin', 'node'), target, folder);
  const licences = [
    ['cg', join(bundleDirectory, 'LICENSE')],
    ['Packages in cg', join(bundleDirectory, 'LICENSES.txt')],
    ['Node', join(folder, 'package', 'LICENSE')],
  ].map(([name, path]) => `${name}\n${'='.repeat(name.length)}\n\n${readFileSync(path, 'utf8').trim()}\n`);
  writeFileSync(join(contents, 'LICENSES.txt'), licences.join('\n\n'));
  return contents;
}

/** Writes an archive and its checksum file, and prints the archive's path. */
function pack(archive, directory, ...entries) {
  run('tar', '-czf', join(outputDirectory, archive), '--owner=0', '--group=0', '-C', directory, ...entries);
  const hash = createHash('sha256').update(readFileSync(join(outputDirectory, archive)));
  writeFileSync(join(outputDirectory, `${archive}.sha256`), `${hash.digest('hex')}  ${archive}\n`);
  console.log(join(outputDirectory, archive));
}

async function build(architectures) {
  const unknown = architectures.find((architecture) => !(architecture in stripPrograms));
  if (unknown !== undefined)
    throw new Error(`Unsupported architecture ${unknown}. Supported: ${Object.keys(stripPrograms).join(' and ')}.`);
  if (process.platform !== 'linux' || !(process.arch in stripPrograms))
    throw new Error(`This script requires Linux on ${Object.keys(stripPrograms).join(' or ')}.`);
  await bundleCommandLine();
  mkdirSync(outputDirectory, { recursive: true });
  const folder = mkdtempSync(join(tmpdir(), 'standalone-cg-'));
  try {
    const version = latestCommonNodeVersion();
    const nodeDirectories = new Map();
    for (const architecture of new Set([process.arch, ...architectures]))
      nodeDirectories.set(architecture, unpackNode(architecture, version, join(folder, architecture)));
    for (const architecture of architectures) {
      const directory = dirname(nodeDirectories.get(architecture));
      const contents = buildStandalone(architecture, nodeDirectories.get(process.arch), directory);
      pack(`cg-linux-${architecture}.tar.gz`, contents, 'cg', 'LICENSES.txt');
      if (architecture === process.arch) {
        buildPortable(contents, join(directory, 'cg'), run);
        pack(`cg-portable-linux-${architecture}.tar.gz`, directory, 'cg');
      } else console.error(`Skipped the portable /cg for ${architecture}, which needs a machine of that architecture.`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

await build(requested.length > 0 ? requested : Object.keys(stripPrograms)).catch((error) => {
  console.error(error.message);
  process.exitCode = 1;
});
