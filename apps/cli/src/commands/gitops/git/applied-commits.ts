import type { Api } from '../../../api/api';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { Project } from '../../../api/find-project';
import { parseCommitNote } from './commit-notes';
import { ConfigWrites } from './config-writes';
import { type GitFolder, shortHash } from './git-folder';

interface AppliedCommit {
  readonly commit: string;
  readonly version: number;
}

/**
 * Uses the history on the server to find the commit that a config was last applied from. This keeps a CI job from
 * reverting changes when it is rerun, or when it runs after the job of a newer commit.
 */
export class AppliedCommits {
  readonly #writes: ConfigWrites;

  constructor(
    private readonly api: Api,
    private readonly project: Project,
    private readonly git: GitFolder,
    /** Called when the server has a config from a newer commit than the one that is checked out. */
    private readonly onStaleCheckout: (reason: string) => void,
  ) {
    this.#writes = new ConfigWrites(api, project);
  }

  /** Returns the configs that were applied from commits after `base`, for example by a job that failed halfway. */
  async findKeysAfter(base: string): Promise<ReadonlySet<string>> {
    const query = { projectId: this.project.id, limit: 200 };
    const keys = new Set<string>();
    for (const { note, items } of (await this.api.get<ApiSchemas['PageOfChangesetDto']>('/v1/changesets', query))
      .items) {
      const commit = parseCommitNote(note);
      if (commit === undefined || !(await this.git.isAncestor(commit, this.git.head))) continue;
      if (await this.git.isAncestor(commit, base)) break;
      for (const { key } of items) keys.add(key);
    }
    return keys;
  }

  /** Returns the latest ancestor of HEAD that this config was applied from, and the version that it created. */
  async findLatest(key: string): Promise<AppliedCommit | undefined> {
    const { head, headTime } = this.git;
    for await (const { note, createdAt, version } of this.#writes.list(key)) {
      const commit = parseCommitNote(note);
      if (commit === undefined) continue;
      const isAncestor = await this.git.isAncestor(commit, head);
      if (isAncestor) return { commit, version };
      if (isAncestor === false && (await this.git.isAncestor(head, commit)))
        this.onStaleCheckout(
          `${key} was already applied from commit ${shortHash(commit)}, which is newer than the checked-out commit ${shortHash(head)}. ` +
            'Apply the newest commit instead.',
        );
      // Undefined means that this clone lacks the commit, so only the timestamps can be compared.
      if (isAncestor === undefined && Date.parse(createdAt) > headTime)
        this.onStaleCheckout(
          `${key} was applied from commit ${shortHash(commit)} after the checked-out commit ${shortHash(head)} was created. Cannot tell ` +
            'which is newer, because this checkout does not contain both. Fetch the full history (fetch-depth: 0).',
        );
    }
    return undefined;
  }
}
