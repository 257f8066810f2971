import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { NodeProcess, preloadVariable } from '../node/node-process';
import { fastDirectory } from '../postgres/postgres-directory';

const root = join(__dirname, '..', '..', '..');
const cacheDirectory = join(root, 'node_modules', '.cache', 'config-guardian');
const helpers = ['pack-modules.ts', 'packed-modules.cjs', 'low-bcrypt-cost.cjs', 'record-modules.cjs'].map((name) =>
  join(__dirname, name),
);

/**
 * Bundles all modules that the built server loads at startup, and makes every `NodeProcess` start from the bundle. The
 * bundle stays valid until the installed or required packages change. Changed server files are compiled as usual.
 */
export async function packModules(): Promise<void> {
  const directory = join(cacheDirectory, `modules-${cacheKey()}`);
  if (!existsSync(directory)) await write(directory);
  process.env[preloadVariable] = join(directory, 'preload.cjs');
}

function cacheKey(): string {
  const hash = createHash('sha256').update(`${process.version} ${process.arch} ${root}`);
  for (const file of [...helpers, join(root, 'node_modules', '.package-lock.json')]) hash.update(readFileSync(file));
  return hash.update(requiredPackages().join()).digest('hex').slice(0, 16);
}

function requiredPackages(): readonly string[] {
  const dist = join(root, 'dist');
  const files = (readdirSync(dist, { recursive: true }) as string[]).filter(
    (name) => name.endsWith('.js') && !name.startsWith('console'),
  );
  const required = files.flatMap(
    (name) => readFileSync(join(dist, name), 'utf8').match(/\brequire\("[^."][^"]*"\)/g) ?? [],
  );
  return [...new Set(required)].sort();
}

async function write(directory: string): Promise<void> {
  mkdirSync(cacheDirectory, { recursive: true });
  const tempDirectory = mkdtempSync(join(cacheDirectory, 'draft-'));
  try {
    await record(tempDirectory);
    // Another test run may have finished first.
    if (!existsSync(directory)) renameSync(tempDirectory, directory);
  } finally {
    rmSync(tempDirectory, { recursive: true, force: true });
  }
}

/** Records the loaded modules first, then V8's code cache for them. */
async function record(tempDirectory: string): Promise<void> {
  const preload = join(tempDirectory, 'preload.cjs');
  const call = (helper: string, method: string): string =>
    `require(${JSON.stringify(join(__dirname, helper))}).${method}(__dirname);\n`;
  for (const text of [call('record-modules.cjs', 'into'), call('packed-modules.cjs', 'use')]) {
    writeFileSync(preload, `${text}require(${JSON.stringify(join(__dirname, 'low-bcrypt-cost.cjs'))});\n`);
    process.env[preloadVariable] = preload;
    await startOnce();
  }
}

async function startOnce(): Promise<void> {
  const data = mkdtempSync(join(fastDirectory(), 'config-guardian-'));
  const node = await NodeProcess.onTestServer(data);
  await node.start();
  const { code } = await node.stop();
  rmSync(data, { recursive: true, force: true });
  if (code !== 0) throw new Error(`the node that records the startup modules exited with ${code}:\n${node.output}`);
}
