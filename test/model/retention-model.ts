// Retention in the reference model. It keeps every content, so a removal never changes the result that it predicts.
import { type Change, type Config, minuteMs, type Model, type Version, type Written } from './model';
import type { ChangeRequest } from './request-model';

const dayMs = 24 * 60 * minuteMs;

/** Deletions and unknown versions are left out, because they have no content to remove. */
const contentsOf = (config: Config | undefined, ...versions: readonly (number | undefined)[]): Version[] =>
  versions.flatMap((version) => config?.versions[version ?? 0] ?? []).filter(({ content }) => content);

const basesOf = ({ config, baseBefore, baseVersion }: Written): Version[] =>
  contentsOf(config.base, baseBefore, baseVersion);

const versionsToUndo = ({ config, version, baseBefore }: Written): Version[] => [
  ...contentsOf(config, version - 1, version),
  ...contentsOf(config.base, baseBefore),
];

/** The versions before and after a write, and their bases. */
const versionsAround = (write: Written): Version[] => [
  ...contentsOf(write.config, write.version - 1, write.version),
  ...basesOf(write),
];

const versionsChangedBy = ({ change }: ChangeRequest, config: Config): Version[] =>
  (change?.writes ?? []).flatMap((write) =>
    write.config === config ? contentsOf(config, write.version - 1, write.version) : [],
  );

const isInUndoWindow = (write: Written, now: number): boolean => {
  const { writes, project } = write.config;
  return write === writes.at(-1) && !!project.undoRules && !project.isDeleted && now < write.at + write.undoableForMs;
};

/** Maps each version that must not be removed to the reason. */
export function versionsInUse({ allProjects, requests, changes, now }: Model): Map<Version, string> {
  const reasons = new Map<Version, string>();
  const keep = (reason: string, versions: readonly Version[]): void => {
    for (const version of versions) reasons.set(version, reason);
  };
  for (const config of allProjects.flatMap(({ configs }) => configs)) {
    keep('services', contentsOf(config, config.version));
    keep(`the overrides of ${config.name}`, contentsOf(config.base, config.baseVersion));
    const last = config.writes.at(-1);
    // A secret rotation adds a version, but a promotion takes the one that was written last.
    keep('the next promotion', contentsOf(config, last?.version));
    if (last && isInUndoWindow(last, now)) keep(`the undo window of ${config.name}`, versionsAround(last));
    for (const { request, baseVersion, promotedVersion } of config.owned) {
      const reason = `the expiry of ${request.name}`;
      keep(reason, contentsOf(config.base, baseVersion, promotedVersion));
      // A takeover may have released these versions. Its undo brings the original values back without them.
      const isRevived = config.writes.some(({ restores }) => restores?.some((owned) => owned.request === request));
      if (!isRevived) keep(reason, versionsChangedBy(request, config));
    }
  }
  for (const { name, opened, options } of requests.filter(({ isEditable }) => isEditable))
    for (const { item, version } of opened) {
      const reverted = options.reverts?.writes.filter(({ config }) => config === item.config) ?? [];
      keep(name, [...contentsOf(item.config, version), ...contentsOf(item.config.base, item.baseVersion)]);
      keep(name, reverted.flatMap(versionsToUndo));
    }
  for (const { writes } of changes.filter(({ isFlagged }) => isFlagged))
    keep('an emergency change', writes.flatMap(versionsAround));
  return reasons;
}

/** Adds the versions that the node may keep as a precaution. It must be able to remove all others. */
export function versionsPossiblyInUse(model: Model): Set<Version> {
  const { allProjects, requests, changes, now } = model;
  const configs = allProjects.flatMap((project) => project.configs);
  const lastWrites = configs.flatMap(({ writes }) => writes.slice(-1));
  const isScheduled = ({ config, version }: Written): boolean =>
    requests.some(
      ({ isEditable, options, opened }) =>
        isEditable &&
        options.publishAt !== undefined &&
        opened.some((each) => each.item.config === config && each.version < version),
    );
  const emergencyWrites = changes.flatMap(({ isEmergency, writes }) => (isEmergency ? writes : []));
  return new Set([
    ...versionsInUse(model).keys(),
    // An undo window outlasts the protection that opened it.
    ...lastWrites.filter(({ at, undoableForMs }) => now < at + undoableForMs).flatMap(versionsAround),
    ...configs.flatMap((config) =>
      config.emergencyVersions.flatMap((version) => contentsOf(config, version - 1, version)),
    ),
    ...emergencyWrites.filter(isScheduled).flatMap(versionsAround),
    ...requests
      .flatMap(({ isEditable, options }) => (isEditable && options.reverts?.writes) || [])
      .flatMap(versionsAround),
    // An included override names the base version that it would create, even if another write has taken that number.
    ...requests
      .filter(({ isEditable, items }) => isEditable && items.some(({ baseVersion }) => baseVersion === Infinity))
      .flatMap(({ opened }) => opened.filter(({ item }) => !item.config.base))
      .flatMap(({ item, version }) => contentsOf(item.config, version + 1)),
    // Undoing a takeover revives a temporary change.
    ...configs.flatMap((config) => config.owned.flatMap(({ request }) => versionsChangedBy(request, config))),
    // In a deleted project, a temporary change stays published past its time.
    ...requests
      .filter(({ stage, until, isLive }) => (stage === 'published' && until !== undefined) || isLive)
      .flatMap(({ change }) => change?.writes ?? [])
      .flatMap(basesOf),
  ]);
}

/** Whether the project's policy no longer keeps the version. A final deletion does not count as a version. */
export function isPastRetention({ now }: Model, config: Config, version: number): boolean {
  const { retention } = config.project;
  const newest = config.content ? config.version : config.version - 1;
  if (!retention || version > newest - retention.versions) return false;
  return config.versions[version + 1]!.at <= now - retention.days * dayMs;
}

/**
 * The record of a takeover is pruned with the version before or after its write. If that version is a deletion, no
 * revision shows the removal. The record must stay during an undo window, and until an emergency is acknowledged.
 */
export function pruneDeletions(model: Model, config: Config, isRemoved: (version: number) => boolean): void {
  const isPrunedDeletion = (version: number): boolean =>
    !config.versions[version]!.content && isPastRetention(model, config, version) && isRemoved(version);
  for (const [number, version] of config.versions.entries()) version.isPrunedDeletion ||= isPrunedDeletion(number);
  const flagged = model.changes.flatMap(({ isFlagged, writes }) => (isFlagged ? writes : []));
  for (const write of config.writes) {
    if (write.taken.length === 0 || isInUndoWindow(write, model.now) || flagged.includes(write)) continue;
    if ([write.version - 1, write.version].some(isPrunedDeletion)) write.isTakeoverPruned = true;
  }
}

const hasRemoved = (versions: readonly Version[]): boolean => versions.some(({ removed }) => removed);

/** The writes that an undo of the change reverses. */
const undoableWritesOf = ({ writes }: Change): Written[] => writes.filter(({ config }) => !config.project.isDeleted);

/** Whether the undo of the change needs something that was removed. */
export const isUndoGone = (change: Change): boolean =>
  undoableWritesOf(change).some(
    (write) => write.isTakeoverErased === true || write.isTakeoverPruned === true || hasRemoved(versionsToUndo(write)),
  );

const isBasePrunedDeletion = ({ base }: Config, baseVersion: number): boolean =>
  base?.versions[baseVersion]?.isPrunedDeletion === true;

/** Whether the node may refuse to apply the undo, even if it can plan it. */
export const isUndoWriteGone = (change: Change): boolean =>
  isUndoGone(change) ||
  undoableWritesOf(change).some(({ config, baseBefore }) => isBasePrunedDeletion(config, baseBefore));

export const isRestoreGone = (config: Config, target: Version): boolean =>
  hasRemoved([target, ...contentsOf(config.base, target.baseVersion)]) ||
  isBasePrunedDeletion(config, target.baseVersion);

/** An erasure is the only removal that can stop an undo in its window, or one that awaits publication. */
export const isBlockedByErasure = ({ options, items }: ChangeRequest): boolean =>
  (options.reverts?.writes ?? []).some(
    ({ config, isTakeoverErased }) => isTakeoverErased && items.some((item) => item.config === config),
  );

/** Temporary changes pass their originals on, so an erased value can be in the record of any later takeover. */
export function erase(config: Config, versions: readonly number[]): void {
  for (const version of versions) config.versions[version]!.removed = 'erased';
  for (const write of config.writes)
    if (write.taken.length > 0 && write.version >= Math.min(...versions)) write.isTakeoverErased = true;
}
