import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path/posix';
import type { JsonValue } from '@config-guardian/values';
import type { Extension } from '../files/extensions';
import { fileFormats } from '../files/extensions';
import { Mistake } from '../files/file-format';
import { decodeFile } from '../files/file-text';
import { configIn } from './local-configs';

/** A config as a file of a commit has it. */
export interface CommittedConfig {
  readonly extension: Extension;
  readonly value: JsonValue;
}

interface Ended {
  readonly code: number;
  readonly out: Buffer;
  readonly err: string;
}

/** Hooks of git run with a `GIT_DIR` for the top of the work tree. From any other folder, git takes that for the top. */
function variables(): NodeJS.ProcessEnv {
  const { GIT_DIR: _directory, GIT_INDEX_FILE: _index, GIT_PREFIX: _prefix, ...others } = process.env;
  return others['GIT_WORK_TREE'] ? process.env : others;
}

/** Resolves with exit code 127 when there is no git. */
const run = (directory: string, given: readonly string[], input = ''): Promise<Ended> =>
  new Promise((resolve) => {
    const options = { cwd: directory, env: variables(), encoding: 'buffer', maxBuffer: 1024 ** 3 } as const;
    // Where a folder of this name cannot be, Node throws.
    if (!existsSync(directory)) return resolve({ code: 128, out: Buffer.alloc(0), err: `${directory} is not there` });
    const child = execFile('git', given, options, (error, out, err) =>
      resolve({ code: error ? (typeof error.code === 'number' ? error.code : 127) : 0, out, err: err.toString() }),
    );
    // git may end before it has read everything.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(input);
  });

/** A directory in a checkout of git, and what it was in the commits of that repository. */
export class GitFolder {
  readonly #read = new Map<string, Promise<ReadonlyMap<string, CommittedConfig>>>();

  private constructor(
    private readonly directory: string,
    /** From the top of the repository; empty for the top itself. */
    private readonly path: string,
    /** The commit that is checked out. */
    readonly head: string,
    /** Milliseconds since 1970. */
    readonly headTime: number,
  ) {}

  /** Returns why there is none: no git, no repository, or no commit yet. */
  static async open(directory: string): Promise<GitFolder | string> {
    const [prefix, head] = await Promise.all([
      run(directory, ['rev-parse', '--show-prefix']),
      run(directory, ['show', '--no-patch', '--format=%H %ct', 'HEAD']),
    ]);
    if (prefix.code === 127) return 'there is no git';
    const [, hash, seconds] = /^(\w+) (\d+)\n$/.exec(head.out.toString()) ?? [];
    if (hash === undefined) return `git says: ${(prefix.err || head.err).trim().replace(/\s+/g, ' ')}`;
    const path = prefix.out.toString().replace(/\/?\n$/, '');
    return new GitFolder(directory, path, hash, Number(seconds) * 1_000);
  }

  /** The hash of a commit that is given by any name; undefined if it is not here. */
  async hashOf(commit: string): Promise<string | undefined> {
    const { code, out } = await run(this.directory, ['rev-parse', '--verify', '--quiet', `${commit}^{commit}`]);
    return code === 0 ? out.toString().trim() : undefined;
  }

  /** Whether one commit is part of the history of another, or the same. Undefined if one of them is not here. */
  async isPartOf(commit: string, later: string): Promise<boolean | undefined> {
    const { code } = await run(this.directory, ['merge-base', '--is-ancestor', commit, later]);
    return code === 0 ? true : code === 1 ? false : undefined;
  }

  /** Whether the history ends somewhere, as in a clone with `--depth`. */
  async isShallow(): Promise<boolean> {
    return (await run(this.directory, ['rev-parse', '--is-shallow-repository'])).out.toString().trim() === 'true';
  }

  /** Repository, branch and folder, as every checkout of the same has them. */
  async source(): Promise<string> {
    const [remote, top, head] = await Promise.all([
      run(this.directory, ['remote', 'get-url', 'origin']),
      run(this.directory, ['rev-parse', '--show-toplevel']),
      run(this.directory, ['symbolic-ref', '--quiet', '--short', 'HEAD']),
    ]);
    const address = (remote.out.toString() || top.out.toString()).trim();
    // `https://name:token@example.com/shop/configs.git` and `git@example.com:shop/configs` are the same.
    const repository = address
      .replace(/^\w+:\/\/|\.git$/g, '')
      .replace(/^[^@/]*@/, '')
      .replace(':', '/');
    const { GITHUB_REF_NAME, CI_COMMIT_REF_NAME, BRANCH_NAME } = process.env;
    // Some pipelines check out a commit without its branch.
    const branch = head.out.toString().trim() || GITHUB_REF_NAME || CI_COMMIT_REF_NAME || BRANCH_NAME || '';
    return [repository, branch, this.path].filter((part) => part !== '').join(' ');
  }

  /** The e-mail addresses of those who changed this directory after a commit, or ever. */
  async authorsSince(commit: string | undefined): Promise<readonly string[]> {
    const range = commit === undefined ? this.head : `${commit}..${this.head}`;
    const format = '--format=<%aE>%n%(trailers:key=Co-authored-by,valueonly)';
    const { out } = await run(this.directory, ['log', format, range, '--', '.']);
    return [
      ...new Set(Array.from(out.toString().matchAll(/<([^<>\s]+)>/g), ([, address = '']) => address.toLowerCase())),
    ];
  }

  /** The configs of this directory in a commit, by their keys. What cannot be read is left out: nobody can have applied it. */
  configsAt(commit: string): Promise<ReadonlyMap<string, CommittedConfig>> {
    const known = this.#read.get(commit) ?? this.#configsAt(commit);
    this.#read.set(commit, known);
    return known;
  }

  async #configsAt(commit: string): Promise<ReadonlyMap<string, CommittedConfig>> {
    const path = (await this.#namesAt(commit, this.path)) ? this.path : await this.#formerPath(commit);
    const names = ((await this.#namesAt(commit, path)) ?? []).filter((name) => configIn(name));
    const wanted = names.map((name) => `${commit}:${path === '' ? '' : `${path}/`}${name}\n`).join('');
    const { out } = await run(this.directory, ['cat-file', '--batch', '--follow-symlinks'], wanted);
    const configs = new Map<string, CommittedConfig>();
    for (const [place, blob] of [...blobsIn(out)].entries()) {
      const found = configIn(names[place] ?? '');
      if (!found || !blob) continue;
      try {
        const value = fileFormats[found.extension].read(decodeFile(blob).text);
        configs.set(found.key, { extension: found.extension, value });
      } catch (error) {
        if (!(error instanceof Mistake)) throw error;
      }
    }
    return configs;
  }

  /** Undefined when the commit has no such folder. */
  async #namesAt(commit: string, path: string): Promise<readonly string[] | undefined> {
    const { code, out } = await run(this.directory, [
      'ls-tree',
      '--full-tree',
      '-z',
      '--name-only',
      `${commit}:${path}`,
    ]);
    return code === 0 ? namesIn(out) : undefined;
  }

  /** Where most of the configs lay before the folder was renamed. */
  async #formerPath(commit: string): Promise<string> {
    const { out } = await run(this.directory, ['diff', '--name-status', '-z', '-M', '--diff-filter=R', commit, 'HEAD']);
    const [counts, words] = [new Map<string, number>(), out.toString().split('\0')];
    for (let place = 0; place + 2 < words.length; place += 3) {
      const [before = '', now = ''] = words.slice(place + 1);
      if (folderOf(now) === this.path) counts.set(folderOf(before), (counts.get(folderOf(before)) ?? 0) + 1);
    }
    return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0] ?? this.path;
  }

  /**
   * The files of this directory that commits leave out because git ignores them, or this checkout because it is sparse. Their
   * configs still have them elsewhere.
   */
  async filesElsewhere(names: readonly string[]): Promise<ReadonlySet<string>> {
    const options = ['--no-renames', '--diff-filter=D', '--name-only', '--relative', '-z', '--format='];
    const removed = await run(this.directory, ['log', ...options, '--', ...names.map((name) => `:(literal)${name}`)]);
    const [ignored, tracked] = await Promise.all([
      run(this.directory, ['check-ignore', '-z', '--stdin'], removed.out.toString()),
      run(this.directory, ['ls-files', '-t', '-z', '.']),
    ]);
    const sparse = namesIn(tracked.out).flatMap((line) => (line.startsWith('S ') ? [line.slice(2)] : []));
    return new Set([...namesIn(ignored.out), ...sparse]);
  }
}

const namesIn = (out: Buffer): readonly string[] =>
  out
    .toString()
    .split('\0')
    .filter((name) => name !== '');

/** What `git cat-file --batch` prints for each object; undefined for what is no file. */
function* blobsIn(out: Buffer): Generator<Buffer | undefined> {
  for (let at = 0; at < out.length;) {
    const end = out.indexOf('\n', at);
    const header = out.toString('utf8', at, end);
    // `HASH blob SIZE`. A link that leads nowhere is `dangling SIZE`, and what is missing has no size.
    const size = / (\d+)$/.exec(header)?.[1];
    at = end + 1 + (size === undefined ? 0 : Number(size) + 1);
    yield / blob \d+$/.test(header) ? out.subarray(end + 1, at - 1) : undefined;
  }
}

const folderOf = (path: string): string => dirname(path).replace(/^\.$/, '');
