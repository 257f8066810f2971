import type { Api } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';
import { listRevisions } from '../shared/revisions';
import type { Project } from '../../api/find-project';
import type { GitFolder } from './git-folder';

export interface AppliedCommit {
  readonly commit: string;
  readonly version: number;
}

/** The server's limit on the length of a change note. */
export const maxNoteLength = 500;

/** Builds a change note that records the commit. `parseCommitNote` reads the commit back. */
export function formatCommitNote(commit: string, note: string | undefined): string {
  if (note === undefined || note === '') return `Commit ${commit}`;
  const combined = `${note} (commit ${commit})`;
  return parseCommitNote(note) === commit || combined.length > maxNoteLength ? note : combined;
}

export const parseCommitNote = (note: string | null): string | undefined =>
  /(?:^C|\(c)ommit ([0-9a-f]{40}(?:[0-9a-f]{24})?)\)?$/.exec(note ?? '')?.[1];

/**
 * Uses the history on the server to find the commit that a config was last applied from. This keeps a CI job from
 * reverting changes when it is rerun, or when it runs after the job of a newer commit.
 */
export class AppliedCommits {
  constructor(
    private readonly api: Api,
    private readonly project: Project,
    private readonly folder: GitFolder,
    /** Called when the server has a config from a newer commit than the one that is checked out. */
    private readonly onStaleCheckout: (reason: string) => void = (reason) =>
      abortCommand('differs', `Nothing was changed. ${reason}`),
  ) {}

  /** Returns the latest ancestor of HEAD that this config was applied from, and the version that it created. */
  async findLatest(key: string): Promise<AppliedCommit | undefined> {
    const { head, headTime } = this.folder;
    const revisions = listRevisions(this.api, this.project, key, { pageSize: 50, content: false });
    for await (const { note, createdAt, version } of revisions) {
      const commit = parseCommitNote(note);
      if (commit === undefined) continue;
      const isAncestor = await this.folder.isAncestor(commit, head);
      if (isAncestor) return { commit, version };
      const [appliedHash, headHash] = [commit.slice(0, 10), head.slice(0, 10)];
      if (isAncestor === false && (await this.folder.isAncestor(head, commit)))
        this.onStaleCheckout(
          `${key} was already applied from commit ${appliedHash}, which is newer than the checked-out commit ${headHash}. ` +
            'Apply the newest commit instead.',
        );
      // The commit is not available locally, so fall back to comparing timestamps.
      else if (isAncestor === undefined && Date.parse(createdAt) > headTime)
        this.onStaleCheckout(
          `${key} was applied from commit ${appliedHash} after the checked-out commit ${headHash} was created. Cannot tell ` +
            'which is newer, because this checkout does not contain both. Fetch the full history (fetch-depth: 0).',
        );
    }
    return undefined;
  }
}
