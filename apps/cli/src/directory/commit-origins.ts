import type { JsonValue } from '@config-guardian/values';
import { isJsonObject, isSameJsonValue } from '@config-guardian/values';
import { stop } from '../command-line/stopped';
import type { StoredConfig } from '../configs/stored-config';
import { withTypesOf } from '../files/env-file';
import type { AppliedCommits } from './applied-commits';
import type { CommittedConfig, GitFolder } from './git-folder';
import type { LocalConfig } from './local-configs';
import type { Origins } from './plan';

/** GitHub gives this as the previous commit of a new branch. */
export const isNoCommit = (commit: string): boolean => /^0{40,64}$/.test(commit);

/**
 * The contents of a directory in a commit, which the files of a later one were made from. So merges can be applied one after
 * the other, and a change that was made elsewhere is not overwritten.
 */
export class CommitOrigins implements Origins {
  private constructor(
    private readonly folder: GitFolder,
    readonly commit: string,
    private readonly configs: ReadonlyMap<string, CommittedConfig>,
    private readonly applied: AppliedCommits,
  ) {}

  static async read(folder: GitFolder, given: string, applied: AppliedCommits): Promise<CommitOrigins> {
    const commit = isNoCommit(given) ? given : await commitFrom(folder, given);
    return new CommitOrigins(folder, commit, isNoCommit(given) ? new Map() : await folder.configsAt(commit), applied);
  }

  get keys(): Iterable<string> {
    return this.configs.keys();
  }

  async of(
    key: string,
    local: LocalConfig | undefined,
    stored: StoredConfig | undefined,
  ): Promise<JsonValue | undefined> {
    const before = valueOf(this.configs.get(key), local, stored);
    // Nothing was changed since, so there is nothing to send.
    if (local ? before !== undefined && isSameJsonValue(before, local.value) : before === undefined) return before;
    // An earlier run may have got further than the base, and somebody may have undone it on the server since.
    const last = await this.applied.lastOf(key);
    if (last === undefined || (!isNoCommit(this.commit) && (await this.folder.isPartOf(last.commit, this.commit))))
      return before;
    return valueOf((await this.folder.configsAt(last.commit)).get(key), local, stored);
  }

  /** The commits say whether a file is new. */
  async mayBeDeleted(): Promise<boolean> {
    return false;
  }
}

/** A .env file holds only texts, which mean what the other sides have there. */
export function valueOf(
  committed: CommittedConfig | undefined,
  local: LocalConfig | undefined,
  stored: StoredConfig | undefined,
): JsonValue | undefined {
  if (committed?.extension !== 'env' || !isJsonObject(committed.value)) return committed?.value;
  return withTypesOf(withTypesOf(committed.value, stored?.content ?? null), local?.value ?? null);
}

/** The hash of a commit that is part of the history of what is checked out. Stops for any other. */
async function commitFrom(folder: GitFolder, given: string): Promise<string> {
  if (given === '' || given.startsWith('-')) stop('failed', '--base takes a commit, such as origin/main.');
  const commit = await folder.hashOf(given);
  if (commit === undefined)
    return stop(
      'failed',
      `git has no commit "${given}" here. A checkout may be without history: fetch it (fetch-depth: 0).`,
    );
  if (await folder.isPartOf(commit, folder.head)) return commit;
  const [base, here] = [`${given} (${commit.slice(0, 10)})`, folder.head.slice(0, 10)];
  if (await folder.isPartOf(folder.head, commit))
    stop(
      'failed',
      `Nothing was changed. Checked out is ${here}, which is older than the base ${base}: this would take back what came ` +
        'since. Check out the newest commit, or run its job again.',
    );
  return stop(
    'failed',
    `Nothing was changed. The base ${base} is no part of the history of ${here}, which is checked out. ` +
      ((await folder.isShallow())
        ? 'This checkout has only a part of the history: fetch the whole (fetch-depth: 0).'
        : `Name the commit where both parted: --base "$(git merge-base ${given} HEAD)"`),
  );
}
