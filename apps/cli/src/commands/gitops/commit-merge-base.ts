import { type JsonValue, isJsonObject, isSameJsonValue } from '@config-guardian/values';
import { withTypesOf } from '@config-guardian/values/formats';
import { abortCommand } from '../../terminal/command-error';
import type { StoredConfig } from '../shared/stored-config';
import type { AppliedCommits } from './applied-commits';
import { mappedNameOf } from './file-mappings';
import { type CommittedConfig, type GitFolder, shortHash } from './git-folder';
import { type LocalConfig, unwrapPlainTemplate } from './local-configs';
import type { MergeBase } from './plan';

/** GitHub reports an all-zero hash as the previous commit of a new branch. */
export const isNullCommit = (commit: string): boolean => /^0{40,64}$/.test(commit);

/**
 * Uses the directory's contents at a base commit as the merge base. This lets CI apply merges one after another without
 * overwriting changes that were made elsewhere.
 */
export class CommitMergeBase implements MergeBase {
  private constructor(
    private readonly folder: GitFolder,
    readonly commit: string,
    private readonly configs: ReadonlyMap<string, CommittedConfig>,
    private readonly appliedCommits: AppliedCommits,
  ) {}

  static async read(folder: GitFolder, revision: string, appliedCommits: AppliedCommits): Promise<CommitMergeBase> {
    if (isNullCommit(revision)) return new CommitMergeBase(folder, revision, new Map(), appliedCommits);
    const commit = await resolveBaseCommit(folder, revision);
    return new CommitMergeBase(folder, commit, await folder.configsAt(commit), appliedCommits);
  }

  get keys(): Iterable<string> {
    return this.configs.keys();
  }

  mappedNameOf(key: string): string | undefined {
    return mappedNameOf(this.configs.get(key));
  }

  async contentOf(
    key: string,
    local: LocalConfig | undefined,
    stored: StoredConfig | undefined,
  ): Promise<JsonValue | undefined> {
    const baseValue = committedValue(this.configs.get(key), local, stored);
    // If the file is still absent or unchanged, there is nothing to send.
    if (!local && baseValue === undefined) return undefined;
    if (local && baseValue !== undefined && isSameJsonValue(baseValue, local.value)) return baseValue;
    // If an earlier run applied a commit after the base, use that commit as the base. Otherwise this run would reapply
    // its change, which may since have been undone on the server.
    const lastApplied = await this.appliedCommits.findLatest(key);
    if (!lastApplied) return baseValue;
    const isAfterBase = isNullCommit(this.commit) || !(await this.folder.isAncestor(lastApplied.commit, this.commit));
    if (!isAfterBase) return baseValue;
    const appliedConfigs = await this.folder.configsAt(lastApplied.commit);
    return committedValue(appliedConfigs.get(key), local, stored);
  }

  /** Always false, because a commit records no versions. */
  isCurrent(): boolean {
    return false;
  }

  /** Always false, because the commits show whether a file is new. */
  async mayBeDeleted(): Promise<boolean> {
    return false;
  }
}

/**
 * Returns a committed value. A .env or .properties file only holds strings, so the types of its fields are taken from the server's
 * value and the local value.
 */
export function committedValue(
  committed: CommittedConfig | undefined,
  local: LocalConfig | undefined,
  stored: StoredConfig | undefined,
): JsonValue | undefined {
  if (!committed) return undefined;
  if (!committed.isUntyped || !isJsonObject(committed.value)) return unwrapPlainTemplate(committed, stored?.content);
  const withServerTypes = withTypesOf(committed.value, stored?.content ?? null);
  return withTypesOf(withServerTypes, local?.value ?? null);
}

/** Resolves a revision to its hash. Fails unless it is an ancestor of HEAD. */
async function resolveBaseCommit(folder: GitFolder, revision: string): Promise<string> {
  if (revision === '' || revision.startsWith('-'))
    abortCommand('failed', '--base must be a commit, such as origin/main.');
  const commit = await folder.resolveCommit(revision);
  if (commit === undefined)
    return abortCommand(
      'failed',
      `Commit "${revision}" was not found. If this is a shallow clone, fetch the full history (fetch-depth: 0).`,
    );
  if (await folder.isAncestor(commit, folder.head)) return commit;
  const base = `${revision} (${shortHash(commit)})`;
  if (await folder.isAncestor(folder.head, commit))
    abortCommand(
      'failed',
      `Nothing was changed. The checked-out commit ${shortHash(folder.head)} is older than the base ${base}, so applying it would ` +
        'revert later changes. Check out the newest commit, or rerun its job.',
    );
  return abortCommand(
    'failed',
    `Nothing was changed. The base ${base} is not an ancestor of the checked-out commit ${shortHash(folder.head)}. ` +
      ((await folder.isShallow())
        ? 'This is a shallow clone. Fetch the full history (fetch-depth: 0).'
        : `Use their merge base: --base "$(git merge-base ${revision} HEAD)"`),
  );
}
