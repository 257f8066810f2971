import { type MaybeJson, isJsonObject, isSameJsonValue } from '@config-guardian/values';
import { withKeptReferences, withTypesOf } from '@config-guardian/values/formats';
import { abortCommand } from '../../../terminal/command-error';
import type { StoredConfig } from '../../shared/stored-config';
import type { AppliedCommits } from '../git/applied-commits';
import { mappedNameOf } from '../directory/file-mappings';
import { type CommittedConfig, type GitFolder, shortHash } from '../git/git-folder';
import { type LocalConfig, unwrapPlainTemplate } from '../directory/local-configs';
import type { MergeBase } from '../plan/plan';

/** The files that this directory has applied without a commit, by key. */
type Edits = ReadonlyMap<string, MaybeJson>;

/** GitHub reports an all-zero hash as the previous commit of a new branch. */
export const isNullCommit = (commit: string): boolean => /^0{40,64}$/.test(commit);

/**
 * Uses the directory's contents at a base commit as the merge base. This lets CI apply merges one after another without
 * overwriting changes that were made elsewhere.
 */
export class CommitMergeBase implements MergeBase {
  private constructor(
    private readonly git: GitFolder,
    private readonly commit: string,
    private readonly configs: ReadonlyMap<string, CommittedConfig>,
    private readonly appliedCommits: AppliedCommits,
    private readonly keysAppliedSince: ReadonlySet<string> = new Set(),
    private readonly appliedEdits: Edits = new Map(),
  ) {}

  static async read(git: GitFolder, commit: string, applied: AppliedCommits, edits: Edits): Promise<CommitMergeBase> {
    if (isNullCommit(commit)) return new CommitMergeBase(git, commit, new Map(), applied);
    const keysAppliedSince = await applied.findKeysAfter(commit);
    return new CommitMergeBase(git, commit, await git.configsAt(commit), applied, keysAppliedSince, edits);
  }

  get keys(): Iterable<string> {
    return new Set([...this.configs.keys(), ...this.keysAppliedSince, ...this.appliedEdits.keys()]);
  }

  mappedNameOf(key: string): string | undefined {
    return mappedNameOf(this.configs.get(key));
  }

  /** `local` is the config's file, and `remote` is the config on the server. */
  async contentOf(key: string, local: LocalConfig | undefined, remote: StoredConfig | undefined): Promise<MaybeJson> {
    const appliedEdit = this.appliedEdits.get(key);
    if (this.appliedEdits.has(key) && !isSameJsonValue(appliedEdit, local?.value)) return appliedEdit;
    const baseValue = committedValue(this.configs.get(key), local, remote);
    // If the file is still absent or unchanged, there is nothing to send, unless it reverts a commit that was applied.
    const isUnchanged = baseValue === undefined ? !local : local && isSameJsonValue(baseValue, local.value);
    if (isUnchanged && !this.keysAppliedSince.has(key)) return baseValue;
    // If an earlier run applied a commit after the base, use that commit as the base. Otherwise this run would reapply
    // its change, which may since have been undone on the server.
    const lastApplied = await this.appliedCommits.findLatest(key);
    if (!lastApplied) return baseValue;
    const isAfterBase = isNullCommit(this.commit) || !(await this.git.isAncestor(lastApplied.commit, this.commit));
    if (!isAfterBase) return baseValue;
    const appliedConfigs = await this.git.configsAt(lastApplied.commit);
    return committedValue(appliedConfigs.get(key), local, remote);
  }

  /** Whether the base is known to be the server's latest version. It never is, because a commit records no versions. */
  isCurrent(): boolean {
    return false;
  }

  wasApplied(key: string): boolean {
    return this.keysAppliedSince.has(key);
  }

  /** A file that the base commit lacks is always new, never left over from a deleted config. */
  async mayBeLeftOver(): Promise<boolean> {
    return false;
  }
}

/**
 * Returns a committed file's value in a form that can be compared with `local` and `remote`. A .env or .properties file
 * holds only strings (`isUntyped`), so each field takes its type from the server's value, or else from the local one.
 * Like `local`, it also gets the server's secret references.
 */
export function committedValue(
  committed: CommittedConfig | undefined,
  local: LocalConfig | undefined,
  remote: StoredConfig | undefined,
): MaybeJson {
  if (!committed) return undefined;
  if (!committed.isUntyped || !isJsonObject(committed.value)) return unwrapPlainTemplate(committed, remote?.content);
  const withServerTypes = withTypesOf(committed.value, remote?.content ?? null);
  return withKeptReferences(withTypesOf(withServerTypes, local?.value ?? null), remote?.content);
}

/** Resolves a revision to its hash. Fails unless it is an ancestor of HEAD. */
export async function resolveBaseCommit(git: GitFolder, revision: string): Promise<string> {
  if (isNullCommit(revision)) return revision;
  if (revision === '' || revision.startsWith('-'))
    abortCommand('failed', '--base must be a commit, such as origin/main.');
  const commit = await git.resolveCommit(revision);
  if (commit === undefined)
    return abortCommand(
      'failed',
      `Commit "${revision}" was not found. If this is a shallow clone, fetch the full history (fetch-depth: 0).`,
    );
  if (await git.isAncestor(commit, git.head)) return commit;
  const base = `${revision} (${shortHash(commit)})`;
  if (await git.isAncestor(git.head, commit))
    abortCommand(
      'failed',
      `Nothing was changed. The checked-out commit ${shortHash(git.head)} is older than the base ${base}, so applying it would ` +
        'revert later changes. Check out the newest commit, or rerun its job.',
    );
  return abortCommand(
    'failed',
    `Nothing was changed. The base ${base} is not an ancestor of the checked-out commit ${shortHash(git.head)}. ` +
      ((await git.isShallow())
        ? 'This is a shallow clone. Fetch the full history (fetch-depth: 0).'
        : `Use their merge base: --base "$(git merge-base ${revision} HEAD)"`),
  );
}
