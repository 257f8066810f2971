import type { ConfigName } from '../../../common/config-name';
import { changeRequests, undoableChanges } from '../../../content/pending-changes/change-request.table';
import { lastVersionOf } from '../../changesets/changeset.rules';
import { versionsErased } from '../../../content/configs/config.events';
import { configSubject } from '../../../content/configs/config.rules';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { requireProject } from '../../../access/projects/project.rules';
import { systemAdmin } from '../../../access/users/users.permissions';
import {
  activeRequestsOf,
  type CheckedRemoval,
  dependenciesInState,
  type Dependency,
  isCheckOutdated,
  removeContents,
  undoWindowOf,
} from '../retention.rules';
import { redactedHash } from '../retention.table';
import { toRanges } from '../version-ranges';

export interface EraseVersions extends CheckedRemoval {
  readonly versions: readonly number[];
  /** The uses of these versions that the proposing node found. `apply` rejects them, so that the attempt is audited. */
  readonly dependencies: readonly Dependency[];
}

export function requireVersions(state: StateView, config: ConfigName, versions: readonly number[]): void {
  requireProject(state, config.projectId);
  const lastVersion = lastVersionOf(state, config);
  if (lastVersion === 0) reject('config-not-found', `The project has never had a config ${config.key}.`);
  const unknown = versions.find((version) => version > lastVersion);
  if (unknown !== undefined) reject('revision-not-found', `Config ${config.key} has no version ${unknown}.`);
}

function requireUnused(versions: readonly number[], dependencies: readonly Dependency[]): void {
  const errors = versions.flatMap((version, position) => {
    const byKind = new Map(dependencies.filter((each) => each.version === version).map((each) => [each.kind, each]));
    return Array.from(byKind.values(), ({ kind, message }) => ({
      pointer: `/versions/${position}`,
      keyword: kind,
      message: `version ${version} ${message}`,
    }));
  });
  if (errors[0]) reject('version-in-use', { detail: `Nothing was erased: ${errors[0].message}.`, errors });
}

export const eraseVersions = defineCommand<EraseVersions, null>({
  type: 'config.erase',
  version: 1,
  since: 4,
  requires: systemAdmin,
  apply(state, payload, { index, at }) {
    const { projectId, key, versions } = payload;
    requireVersions(state, payload, versions);
    requireUnused(versions, [...payload.dependencies, ...dependenciesInState(state, payload, at)]);
    // If a change request changed after the search for dependencies, this rejection makes the proposing node search again.
    if (isCheckOutdated(state, payload)) reject('schema-changed');
    removeContents(state, payload, toRanges(versions), 'erased', index);
    // A hash could confirm a guess of the erased value. `removeContents` redacts it only in closed change requests.
    for (const request of activeRequestsOf(state, projectId))
      if (payload.itemIndexes.includes(request.contentIndex) && state.of(changeRequests).get(request.id))
        state.of(changeRequests).put({ ...request, hash: redactedHash, modIndex: index });
    // The record that allows an undo without approval has such a hash too. Delete it if its undo window has closed.
    const undoable = state.of(undoableChanges).find('config', projectId, key);
    if (undoable && !undoWindowOf(state, payload, at)) state.of(undoableChanges).delete(undoable.until, projectId, key);
    state.emit(versionsErased({ projectId, key, versions }));
    return null;
  },
  audit: (payload) => ({
    subject: configSubject(payload),
    summary: `erase versions of config ${payload.key}: ${toRanges(payload.versions)
      .map(([first, last]) => (first === last ? first : `${first}-${last}`))
      .join(', ')}`,
  }),
});
