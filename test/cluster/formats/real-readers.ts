import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Runs the programs in `readers/`, and downloads the libraries that they use. Each program reads one Base64-encoded
 * file per line, and prints one line of JSON for it: the value, or a string that starts with "error".
 */
export class RealReaders {
  readonly #folder = mkdtempSync(join(tmpdir(), 'readers-'));
  readonly #installed = new Set<string>();

  constructor() {
    cpSync(join(__dirname, 'readers'), this.#folder, { recursive: true });
  }

  go(reader: 'yaml.v2' | 'yaml.v3' | 'docker', files: readonly string[]): readonly unknown[] {
    this.#install('go', 'build', '-o', 'read', 'read.go');
    return this.#read(files, './read', reader);
  }

  java(reader: 'properties' | 'spring', files: readonly string[]): readonly unknown[] {
    this.#install('mvn', '-q', '-B', 'dependency:copy-dependencies', '-DoutputDirectory=jars');
    return this.#read(files, 'java', '-cp', 'jars/*', 'Read.java', reader);
  }

  python(reader: 'dotenv' | 'yaml' | 'toml', files: readonly string[]): readonly unknown[] {
    this.#install('python3', '-m', 'pip', 'install', '--quiet', '--target', 'packages', '-r', 'requirements.txt');
    return this.#read(files, 'env', 'PYTHONPATH=packages', 'python3', 'read.py', reader);
  }

  ruby(files: readonly string[]): readonly unknown[] {
    return this.#read(files, 'ruby', 'read.rb');
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #install(program: string, ...args: readonly string[]): void {
    if (!this.#installed.has(program)) execFileSync(program, args, { cwd: this.#folder, stdio: 'pipe' });
    this.#installed.add(program);
  }

  #read(files: readonly string[], program: string, ...args: readonly string[]): readonly unknown[] {
    const input = files.map((file) => `${Buffer.from(file).toString('base64')}\n`).join('');
    const output = execFileSync(program, args, { cwd: this.#folder, input, stdio: 'pipe', maxBuffer: 2 ** 30 });
    return output
      .toString()
      .trimEnd()
      .split('\n')
      .map((line): unknown => JSON.parse(line));
  }
}
