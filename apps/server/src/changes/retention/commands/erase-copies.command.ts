import { projects } from '../../../access/projects/projects.table';
import { reject } from '../../../common/problems/rejected';
import { versionsErased } from '../../../content/configs/config.events';
import { describeProject } from '../../../content/configs/copies/copy.rules';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { shareRecords } from '../../../content/configs/tables/configs.table';
import { dependenciesInState, markVersionsRemoved } from '../retention.rules';
import { copyErasures } from '../retention.table';
import { toRanges } from '../version-ranges';
import { eraseVersions, type EraseVersions } from './erase-versions.command';

/** The versions of a consumer's config that are copies of the erased versions. */
export interface CopiedVersions {
  readonly projectId: string;
  readonly versions: readonly number[];
}

export interface EraseVersionsAndCopies extends EraseVersions {
  /** The proposer reads these from the history. Only a current version gains copies, and it cannot be erased. */
  readonly copiedVersions?: readonly CopiedVersions[];
}

/** Each range takes one statement in the transaction that stores the entry, and history reads wait for that. */
const maxCopiedRanges = 2_000;

/** Like version 1, but also erases the versions in every project that links the config, or once did. */
export const eraseVersionsAndCopies = defineCommand<EraseVersionsAndCopies, null>({
  ...eraseVersions,
  version: 2,
  since: 8,
  admit(_state, { copiedVersions = [] }) {
    const count = copiedVersions.reduce((sum, { versions }) => sum + toRanges(versions).length, 0);
    if (count > maxCopiedRanges)
      reject('too-many-copies', `These versions have ${count} separate ranges of copies. Erase fewer at a time.`);
  },
  apply(state, payload, context) {
    eraseVersions.apply(state, payload, context);
    for (const copy of payload.copiedVersions ?? []) eraseCopy(state, payload.key, copy, context);
    return null;
  },
});

function eraseCopy(
  state: WritableState,
  key: string,
  { projectId, versions }: CopiedVersions,
  { index, at }: ApplyContext,
): void {
  const dependency = dependenciesInState(state, { projectId, key }, at).find(({ version }) =>
    versions.includes(version),
  );
  if (dependency) {
    const copy = `version ${dependency.version} of the copy in ${describeProject(state, projectId)}`;
    reject('version-in-use', `Nothing was erased: ${copy} ${dependency.message}.`);
  }
  const ranges = toRanges(versions);
  for (const [firstVersion, lastVersion] of ranges)
    state.append(copyErasures, { index, projectId, key, firstVersion, lastVersion });
  state.append(shareRecords, { projectId, index });
  // A purged project has only its history left.
  if (!state.withDeleted(projects).get(projectId)) return;
  markVersionsRemoved(state, { projectId, key }, ranges, index);
  state.emit(versionsErased({ projectId, key, versions }));
}
