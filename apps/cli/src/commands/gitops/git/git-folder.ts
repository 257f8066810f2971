import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path/posix';
import { FormatError } from '../../../files/file-format';
import { abortCommand, nothingChanged } from '../../../terminal/command-error';
import { type FileMapping, FileMappings, mappingsFileName } from '../directory/file-mappings';
import { type GitResult, describeGitFailure, hasFailed, runGit } from './git-process';
import { type FileContent, parseConfigFile } from '../directory/local-configs';

/** A config as stored in a commit. */
export interface CommittedConfig extends FileMapping, FileContent {}

export const shortHash = (commit: string): string => commit.slice(0, 10);

const maxListedCommits = 50;

type FailureListener = (reason: string) => void;

/**
 * A directory inside a git checkout, with access to its contents at any commit. Contents that cannot be read fail the
 * command. Any other query that fails calls `onFailure`, and its result may be incomplete.
 */
export class GitFolder {
  readonly #cache = new Map<string, Promise<ReadonlyMap<string, CommittedConfig>>>();
  readonly #queries = new Map<string, Promise<GitResult>>();
  readonly #ancestries = new Map<string, Promise<boolean | undefined>>();
  readonly #mergeBases = new Map<string, string | undefined>();

  private constructor(
    private readonly directory: string,
    /** The same directory, relative to the repository root. Empty for the root itself. */
    private readonly path: string,
    /** The checked-out commit. */
    readonly head: string,
    /** The commit time of `head`, as Unix time in milliseconds. */
    readonly headTime: number,
    /** Whether `${NAME}` is expanded in committed .env files. */
    private readonly expand: boolean,
    private readonly onFailure: FailureListener,
  ) {}

  /** Returns the reason if there is no usable checkout. Having no git, no repository or no commit is not a failure. */
  static async open(directory: string, onFailure: FailureListener, expand = false): Promise<GitFolder | string> {
    if (!existsSync(directory)) return `${directory} does not exist`;
    if (!statSync(directory).isDirectory()) return `${directory} is not a directory`;
    const [prefix, head] = await Promise.all([
      runGit(directory, ['rev-parse', '--show-prefix']),
      runGit(directory, ['rev-list', '--timestamp', '--max-count=1', 'HEAD', '--']),
    ]);
    if (prefix.code === 'ENOENT') return 'git is not installed';
    if (/not a git repository \(or any/i.test(prefix.stderr)) return `${directory} is not in a repository`;
    const [, seconds, hash] = /^(\d+) (\w+)\n$/.exec(head.stdout.toString()) ?? [];
    if (prefix.code === 0 && hash !== undefined) {
      const path = prefix.stdout.toString().replace(/\/?\n$/, '');
      return new GitFolder(directory, path, hash, Number(seconds) * 1_000, expand, onFailure);
    }
    if (await isBranchUnborn(directory)) return 'the branch has no commit';
    const reason = describeGitFailure(prefix.code === 0 ? head : prefix);
    onFailure(reason);
    return reason;
  }

  async #run(args: readonly string[], input?: Buffer): Promise<GitResult> {
    const result = await runGit(this.directory, args, input);
    if (hasFailed(result)) this.onFailure(describeGitFailure(result));
    return result;
  }

  #git(...args: readonly string[]): Promise<GitResult> {
    return this.#run(args);
  }

  /** Resolves a revision to a commit hash, or to undefined if it is not in this clone. */
  async resolveCommit(commit: string): Promise<string | undefined> {
    const result = await runGit(this.directory, ['rev-parse', '--verify', '--quiet', `${commit}^{commit}`]);
    if (result.code === 0) return result.stdout.toString().trim();
    // A partial clone prints an error for any commit that its remote lacks too, so only the exit code counts.
    if (result.code !== 1) this.onFailure(describeGitFailure(result));
    return undefined;
  }

  /** Whether `commit` is an ancestor of `descendant`, or the same commit. Undefined if either is not in this clone. */
  isAncestor(commit: string, descendant: string): Promise<boolean | undefined> {
    const range = `${commit}..${descendant}`;
    const result = this.#ancestries.get(range) ?? this.#checkAncestry(commit, descendant);
    this.#ancestries.set(range, result);
    return result;
  }

  async #checkAncestry(commit: string, descendant: string): Promise<boolean | undefined> {
    const result = await runGit(this.directory, ['merge-base', '--is-ancestor', commit, descendant]);
    if (!hasFailed(result)) return result.code === 0;
    const hasBoth = (await this.resolveCommit(commit)) && (await this.resolveCommit(descendant));
    if (hasBoth) this.onFailure(describeGitFailure(result));
    return undefined;
  }

  /** Returns the newest common ancestor with HEAD, or undefined if this clone has none. */
  async findMergeBase(commit: string): Promise<string | undefined> {
    if (!this.#mergeBases.has(commit)) {
      const isInClone = (await this.resolveCommit(commit)) !== undefined;
      const [mergeBase] = isInClone ? await this.#listCommits('merge-base', commit, this.head) : [];
      this.#mergeBases.set(commit, mergeBase);
    }
    return this.#mergeBases.get(commit);
  }

  /** Lists HEAD's latest commits to a file, newest first, without those in the history of `commit` and their copies. */
  listCommitsAfter(commit: string | undefined, name = '.'): Promise<readonly string[]> {
    const range = commit === undefined ? [this.head] : ['--cherry-pick', '--right-only', `${commit}...${this.head}`];
    return this.#listCommits('rev-list', `--max-count=${maxListedCommits}`, ...range, '--', toPathspec(name));
  }

  /** Lists the latest commits to a file that HEAD lacks: those of other branches, stashes, and those dropped by a reset. */
  listOtherCommits(name = '.'): Promise<readonly string[]> {
    const range = ['--branches', '--reflog', `^${this.head}`];
    return this.#listCommits('rev-list', `--max-count=${maxListedCommits}`, ...range, '--', toPathspec(name));
  }

  async #listCommits(...args: readonly string[]): Promise<readonly string[]> {
    return (await this.#queryHistory(...args)).match(/\w+/g) ?? [];
  }

  async #queryHistory(...args: readonly string[]): Promise<string> {
    const result = this.#queries.get(args.join()) ?? this.#git(...args);
    this.#queries.set(args.join(), result);
    return (await result).stdout.toString();
  }

  async listUnmergedFiles(): Promise<readonly string[]> {
    const { stdout } = await this.#git('ls-files', '--unmerged', '-z');
    return splitOnNul(stdout).map((line) => line.slice(line.indexOf('\t') + 1));
  }

  async isShallow(): Promise<boolean> {
    return (await this.#git('rev-parse', '--is-shallow-repository')).stdout.toString().trim() === 'true';
  }

  /** Identifies the repository, branch and directory alike in every clone. Without a remote, uses the local path. */
  async sourceId(): Promise<string> {
    const [remote, root, headRef] = await Promise.all([
      this.#git('ls-remote', '--get-url', 'origin'),
      this.#git('rev-parse', '--show-toplevel'),
      this.#git('symbolic-ref', '--quiet', '--short', 'HEAD'),
    ]);
    // git prints the name itself if there is no such remote.
    const hasRemote = remote.stdout.toString().trim() !== 'origin';
    const remoteUrl = (hasRemote ? remote : root).stdout.toString().trim();
    // Normalize, so that `https://name:token@example.com/shop/configs.git` equals `git@example.com:shop/configs`.
    const repository = remoteUrl
      .replace(/^\w+:\/\/|\.git$/g, '')
      .replace(/^[^@/]*@/, '')
      .replace(':', '/');
    const { GITHUB_REF_NAME, CI_COMMIT_REF_NAME, BRANCH_NAME } = process.env;
    // Some CI systems check out a detached HEAD.
    const branch = headRef.stdout.toString().trim() || GITHUB_REF_NAME || CI_COMMIT_REF_NAME || BRANCH_NAME || '';
    return [repository, branch, this.path].filter((part) => part !== '').join(' ');
  }

  /** Returns the email addresses of everyone who changed this directory after `commit`, or ever if it is undefined. */
  async authorsSince(commit: string | undefined): Promise<readonly string[]> {
    const range = commit === undefined ? this.head : `${commit}..${this.head}`;
    const format = '--format=<%aE>%n%(trailers:key=Co-authored-by,valueonly)';
    const log = await this.#queryHistory('rev-list', '--encoding=UTF-8', format, range, '--', '.');
    const matches = log.matchAll(/<([^<>\s]+)>/g);
    const addresses = Array.from(matches, ([, address = '']) => address.toLowerCase());
    return [...new Set(addresses)];
  }

  /** Returns the directory's configs at a commit, by key. Skips invalid files, which cannot have been applied. */
  configsAt(commit: string): Promise<ReadonlyMap<string, CommittedConfig>> {
    const cached = this.#cache.get(commit) ?? this.#readConfigsAt(commit);
    this.#cache.set(commit, cached);
    return cached;
  }

  async #readConfigsAt(commit: string): Promise<ReadonlyMap<string, CommittedConfig>> {
    if (!(await this.resolveCommit(commit))) return new Map();
    const namesAtSamePath = await this.#namesAt(commit, this.path);
    const path = namesAtSamePath.length > 0 ? this.path : await this.#formerPath(commit);
    const names = path === this.path ? namesAtSamePath : await this.#namesAt(commit, path);
    // Each commit is read with its own mappings, because files and keys may have been renamed since.
    const hasMappings = names.includes(mappingsFileName);
    const [mappingsBlob] = hasMappings ? await this.#readBlobs(commit, path, [mappingsFileName]) : [];
    const files = FileMappings.parse(mappingsBlob).configFiles(names);
    const fileNames = files.map(({ name }) => name);
    const blobs = await this.#readBlobs(commit, path, fileNames);
    const configs = new Map<string, CommittedConfig>();
    for (const [index, file] of files.entries()) {
      const blob = blobs[index];
      if (!blob) continue;
      try {
        configs.set(file.key, { ...file, ...parseConfigFile(file, blob, this.expand) });
      } catch (error) {
        if (!(error instanceof FormatError)) throw error;
      }
    }
    return configs;
  }

  /** Returns a file of the directory as it is in a commit, or undefined if the commit lacks it. */
  async readAt(commit: string, name: string): Promise<Buffer | undefined> {
    if (!(await this.resolveCommit(commit))) return undefined;
    return (await this.#readBlobs(commit, this.path, [name]))[0];
  }

  async #readBlobs(commit: string, path: string, names: readonly string[]): Promise<readonly (Buffer | undefined)[]> {
    const paths = names.map((name) => join(path, name));
    const objectNames = paths.map((file) => `${commit}:${file}\n`).join('');
    const blobs = [...parseBlobs(await this.#read(commit, ['cat-file', '--batch', '--follow-symlinks'], objectNames))];
    // git reports a file that the commit lacks in the same way as one whose content this clone lacks.
    const missingPaths = paths.filter((_, index) => blobs[index] === 'missing');
    const [unreadable] = missingPaths.length === 0 ? [] : await this.#listTree(commit, missingPaths);
    if (unreadable !== undefined) this.#abortRead(commit, `The content of ${unreadable} is missing.`);
    return blobs.map((blob) => (typeof blob === 'string' ? undefined : blob));
  }

  /** Returns no names if the directory does not exist in the commit. */
  async #namesAt(commit: string, path: string): Promise<readonly string[]> {
    const paths = await this.#listTree(commit, path === '' ? [] : [`${path}/`]);
    return paths.map((file) => basename(file));
  }

  async #listTree(commit: string, paths: readonly string[]): Promise<readonly string[]> {
    const args = ['ls-tree', '--full-tree', '-z', '--name-only', commit, '--', ...paths.map(toPathspec)];
    return splitOnNul(await this.#read(commit, args));
  }

  /** An unreadable file must not count as absent: its removal would be missed, and its config would look new. */
  async #read(commit: string, args: readonly string[], input?: string): Promise<Buffer> {
    const result = await runGit(this.directory, args, input);
    return result.code === 0 ? result.stdout : this.#abortRead(commit, describeGitFailure(result));
  }

  #abortRead(commit: string, reason: string): never {
    return abortCommand('failed', [
      `Cannot read ${this.directory} at commit ${shortHash(commit)}. ${reason}`,
      `${nothingChanged} Let a partial clone reach its remote, or use a new clone without --filter.`,
    ]);
  }

  /** Finds the path that a renamed directory had at `commit`: the one that most of its files were moved from. */
  async #formerPath(commit: string): Promise<string> {
    const options = ['-r', '--name-status', '-z', '-M', '--diff-filter=R'];
    const stdout = await this.#read(commit, ['diff-tree', ...options, commit, this.head, '--', ':/']);
    const fileCounts = new Map<string, number>();
    const fields = splitOnNul(stdout);
    // Each rename has three fields: the status, the old path and the new path.
    for (let index = 0; index + 2 < fields.length; index += 3) {
      const [oldFolder = '', newFolder] = fields.slice(index + 1, index + 3).map(folderOf);
      if (newFolder === this.path) fileCounts.set(oldFolder, (fileCounts.get(oldFolder) ?? 0) + 1);
    }
    const [mostCommon] = [...fileCounts].sort(([, a], [, b]) => b - a);
    return mostCommon?.[0] ?? this.path;
  }

  /**
   * Returns the files that are missing only because git ignores them or the checkout is sparse. They may still exist
   * in other checkouts, so their configs must not be pruned.
   */
  async findExcludedFiles(names: readonly string[]): Promise<ReadonlySet<string>> {
    // A file that a commit removed and that is now ignored was probably only untracked, with `git rm --cached`.
    const paths = names.map(toPathspec);
    const commits = await this.#git('rev-list', this.head, '--', ...paths);
    const options = ['--stdin', '-r', '--no-commit-id', '--diff-filter=D', '--name-only', '--relative', '-z'];
    const removed = await this.#run(['diff-tree', ...options, '--', ...paths], commits.stdout);
    const [ignored, tracked] = await Promise.all([
      this.#run(['check-ignore', '-z', '--stdin'], removed.stdout),
      this.#git('ls-files', '-t', '-z', '.'),
    ]);
    // The tag S marks files that a sparse checkout skips.
    const sparse = splitOnNul(tracked.stdout).flatMap((line) => (line.startsWith('S ') ? [line.slice(2)] : []));
    return new Set([...splitOnNul(ignored.stdout), ...sparse]);
  }

  /** Given the names of files with CRLF, returns those that git has committed, or would commit, with LF line endings. */
  async findConvertedFiles(names: readonly string[]): Promise<readonly string[]> {
    const paths = names.map(toPathspec);
    const [listing, setting] = await Promise.all([
      this.#git('ls-files', '--eol', '-z', '--cached', '--others', '--exclude-standard', '--', ...paths),
      this.#git('config', '--get', 'core.autocrlf'),
    ]);
    const hasAutoCrlf = /^(?:true|yes|on|1|input)$/i.test(setting.stdout.toString().trim());
    return splitOnNul(listing.stdout).flatMap((line) => {
      // A line looks like `i/lf w/crlf attr/text=auto<TAB>nginx.conf`, where `i` is the index and `w` the work tree.
      const [, indexEnding = '', attribute = '', name = ''] =
        /^i\/(\S*) +w\/\S* +attr\/(.*?) *\t(.*)$/.exec(line) ?? [];
      const isDeclaredText = /^text(?: |$)/.test(attribute);
      const isAutoText = attribute === '' ? hasAutoCrlf : attribute.startsWith('text=auto');
      // Automatic conversion applies only to files that are untracked (''), or indexed with LF or no line endings.
      const isAutoConverted = isAutoText && ['', 'lf', 'none'].includes(indexEnding);
      return isDeclaredText || isAutoConverted ? [name] : [];
    });
  }
}

/** Whether HEAD names a branch that does not exist yet, as opposed to a damaged one. */
async function isBranchUnborn(directory: string): Promise<boolean> {
  const branch = await runGit(directory, ['symbolic-ref', '--quiet', 'HEAD']);
  const commit = await runGit(directory, ['rev-parse', '--verify', '--quiet', 'HEAD']);
  return branch.code === 0 && commit.code === 1;
}

const toPathspec = (path: string): string => `:(literal)${path}`;

const splitOnNul = (stdout: Buffer): readonly string[] =>
  stdout
    .toString()
    .split('\0')
    .filter((name) => name !== '');

/** Parses the output of `git cat-file --batch`. */
function* parseBlobs(stdout: Buffer): Generator<Buffer | 'missing' | 'not-a-file'> {
  for (let offset = 0; offset < stdout.length;) {
    const bodyStart = stdout.indexOf('\n', offset) + 1;
    const header = stdout.toString('utf8', offset, bodyStart - 1);
    // The header is `HASH blob SIZE`, or `dangling SIZE` for a broken symlink. A missing object has no size.
    const size = / (\d+)$/.exec(header)?.[1];
    const bodyEnd = bodyStart + Number(size ?? 0);
    offset = size === undefined ? bodyStart : bodyEnd + '\n'.length;
    if (size === undefined) yield 'missing';
    else yield / blob \d+$/.test(header) ? stdout.subarray(bodyStart, bodyEnd) : 'not-a-file';
  }
}

const folderOf = (path: string): string => dirname(path).replace(/^\.$/, '');
