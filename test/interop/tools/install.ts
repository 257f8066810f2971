import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

export const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'config-guardian-tests');

/** These flags trade peak speed for a faster start. Benchmarks must not use them. */
export const fastJvmStart = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xshare:auto'];

/**
 * Runs a shell script in a new folder of the user's cache, next to a copy of the files in `sources`, and returns the
 * folder. The script runs again only when it or a source file changes. Concurrent callers wait for the first one.
 */
export async function install(name: string, script: string, sources?: string): Promise<string> {
  const hash = createHash('sha256').update(script);
  if (sources) for (const file of listFiles(sources)) hash.update(readFileSync(file));
  const folder = join(cache, `${name}-${hash.digest('hex').slice(0, 12)}`);
  if (existsSync(join(folder, '.installed'))) return folder;

  mkdirSync(cache, { recursive: true });
  const steps = [
    '[ ! -e "$1/.installed" ] || exit 0',
    'rm -rf "$1"; mkdir "$1"; cd "$1"',
    '[ -z "$2" ] || cp -R "$2"/* .',
    `{ ${script}; } >&2`,
    'touch .installed',
  ];
  await promisify(execFile)('flock', [`${folder}.lock`, 'sh', '-ec', steps.join('\n'), name, folder, sources ?? '']);
  return folder;
}

function listFiles(folder: string): readonly string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name));
  return paths.filter((path) => statSync(path).isFile()).sort();
}

/** Downloads the dependencies in `pom.xml`, compiles the Java files next to it, and returns the class path. */
export async function installJava(name: string, sources: string, ...mavenFlags: readonly string[]): Promise<string> {
  const maven = 'MAVEN_OPTS=-XX:TieredStopAtLevel=1 mvn -q -B dependency:copy-dependencies -DoutputDirectory=jars';
  const script = [
    [maven, ...mavenFlags].join(' '),
    "javac -J-XX:TieredStopAtLevel=1 -parameters -cp 'jars/*' -d classes *.java",
  ];
  const folder = await install(name, script.join('; '), sources);
  return `${folder}/classes:${folder}/jars/*`;
}

/** Installs a conda-forge package, and returns the path of the program that has its name. */
export async function installFromCondaForge(name: string, version: string): Promise<string> {
  const script = `micromamba create --yes --quiet --prefix "$PWD/env" --override-channels --channel conda-forge ${name}=${version}`;
  return join(await install(name, script), 'env', 'bin', name);
}
