// The writes that the reference model expects from an undo and from a promotion.
import {
  changedCells,
  changedPaths,
  filterCells,
  hasSameValues,
  isSame,
  type MaybeContent,
  pick,
  tagsOf,
  type Value,
  withCells,
  withPaths,
  withTagsByAge,
} from './content';
import {
  type Change,
  type Config,
  hasEffect,
  type Model,
  type Project,
  refuse,
  withOriginals,
  type Write,
  type Written,
} from './model';

export interface UndoPlan {
  readonly writes: readonly Write[];
  /** The configs in which a part of the change stays. */
  readonly leftAlone: readonly Config[];
  readonly isComplete: boolean;
}

/**
 * The design defines the undo of list entries only where it is unambiguous. It is not if the write moved entries, if it
 * replaced entries in a list that has changed again, or if an entry that it added may have been edited into another one.
 */
export function hasAmbiguousList({ config, before, after }: Written): boolean {
  const [old, written] = [tagsOf(before), tagsOf(after)];
  const [keptOfOld, keptOfWritten] = [
    old.filter((tag) => written.includes(tag)),
    written.filter((tag) => old.includes(tag)),
  ];
  const hasReplaced = keptOfOld.length < Math.min(old.length, written.length);
  const current = tagsOf(config.content);
  const wasEdited =
    written.some((tag) => !old.includes(tag) && !current.includes(tag)) &&
    current.some((tag) => !written.includes(tag));
  return wasEdited || keptOfOld.join() !== keptOfWritten.join() || (hasReplaced && current.join() !== written.join());
}

export const hasDeletedProject = ({ writeCounts }: Change): boolean =>
  [...(writeCounts?.keys() ?? [])].some(({ project }) => project.isDeleted);

export function planUndo(model: Model, change: Change): UndoPlan {
  const plans = change.writes
    .filter(({ config }) => !config.project.isDeleted)
    .map((written) => planUndoOfWrite(model, change, written));
  return {
    writes: plans.map(({ write }) => write).filter(hasEffect),
    leftAlone: plans.filter(({ isComplete }) => !isComplete).map(({ write }) => write.config),
    isComplete: plans.every(({ isComplete }) => isComplete) && !hasDeletedProject(change),
  };
}

export function planUndoOfWrite(
  { now }: Model,
  { request }: Change,
  written: Written,
): { write: Write; isComplete: boolean } {
  const { config, before, after, taken, baseBefore, baseVersion: baseAfter } = written;
  const current = config.content;
  const running = taken.filter((owned) => owned.request.isRunning(now));
  const original = withOriginals(
    before,
    taken.filter((owned) => !running.includes(owned)),
  );
  const holds = (content: MaybeContent, cell: string, other: MaybeContent): boolean =>
    cell === '' ? hasSameValues(other, content) : other !== undefined && other[cell] === content?.[cell];
  const changed = changedCells(original, after);
  const reversible = changed.filter((cell) => holds(after, cell, current));
  // An expiry may have put a restored list entry back in its old position.
  const isRestored = isSame(original, current) || (original !== before && isSame(withTagsByAge(original), current));
  const isComplete = changed.every(
    (cell) =>
      holds(after, cell, current) ||
      (cell === '' ? isRestored : holds(original, cell, current)) ||
      (cell === 'schema' && !current),
  );
  const restored = config.restore(
    pick(original, reversible),
    baseAfter === baseBefore ? baseBefore : config.baseVersion,
  );
  // Undoing the last write also restores the order of the list.
  const target = isSame(current, after) && changedCells(restored, before).length === 0 ? before : restored;
  const restores = running
    .map((owned) => ({ ...owned, originals: filterCells(owned.originals, (cell) => holds(before, cell, target)) }))
    .filter(({ originals, request: owner }) =>
      Object.keys(originals).some(
        (cell) => !config.owned.some((owned) => owned.request === owner && cell in owned.originals),
      ),
    );
  const staysWhole = !isComplete && (changed.includes('') || !current) && !hasSameValues(original, current);
  const baseVersion = config.baseVersion === baseAfter && !staysWhole ? baseBefore : config.baseVersion;
  const ends = isComplete ? request : undefined;
  return { write: { config, after: target, baseVersion, reverses: written, ends, restores }, isComplete };
}

/** Promotes the newest versions of the base project, or the ones that the environment `from` has. */
export function planPromotion(
  target: Project,
  from: Project | undefined,
): { writes: Write[]; skipped: string[]; linked: Config[] } {
  const writes: Write[] = [];
  const skipped: string[] = [];
  const linked: Config[] = [];
  for (const config of target.configs) {
    const base = config.base!;
    const source = from?.configs.find(({ key }) => key === config.key) ?? base;
    const baseVersion = from ? source.baseVersion : (base.writes.at(-1)?.version ?? 0);
    const [old, promoted] = [config.baseVersion, baseVersion].map((version) => base.versions[version]!.content);
    if (source.source || config.source) {
      if (source.source || (from ? baseVersion > 0 : promoted)) linked.push(config.source ? config : source);
      continue;
    }
    if (baseVersion === 0 || baseVersion === config.baseVersion) continue;
    // A config that is deleted and was never promoted is not part of the promotion, even if it will return.
    if (!promoted && config.baseVersion === 0) continue;
    if (source.owned.length > 0) skipped.push(config.key);
    else if (!isSame(old, promoted)) {
      const after = merge(old, promoted, config.content);
      // A config that is deleted on only one side stays as it is.
      if (!after === !promoted && (after ?? config.content)) writes.push({ config, after, baseVersion });
    }
  }
  return { writes, skipped, linked };
}

/** Moves an override of `source` into the base project, and promotes the result to `target`. */
export function planInclusion(source: Config, path: string, target: Config): Write[] {
  const base = source.base!;
  if ([base, source, target].some((config) => config.source)) refuse('a copy has no overrides');
  if (source.owned.length > 0 || base.owned.length > 0) refuse('holds a temporary value');
  if (source.baseVersion < base.writes.at(-1)!.version) refuse('the source is behind');
  const promoted = withPaths(base.content!, source.content!, [path]);
  if (isSame(promoted, base.content)) refuse('not an override');
  const old = base.versions[target.baseVersion]!.content;
  const after = target.content ? merge(old, promoted, target.content) : promoted;
  return [
    { config: base, after: promoted },
    { config: source, after: source.content, baseVersion: Infinity },
    ...(target.content && isSame(old, promoted) ? [] : [{ config: target, after, baseVersion: Infinity }]),
  ];
}

/** An environment that is up to date stays so if its base is replaced too. Base projects must come first. */
export function planReplacement(projects: readonly Project[], cell: string, find: Value, replace: Value): Write[] {
  const matches = projects.flatMap(({ ownConfigs }) => ownConfigs).filter(({ content }) => content?.[cell] === find);
  return matches.map((config) => {
    const { base, baseVersion, content } = config;
    const follows = base && matches.includes(base) && baseVersion >= base.writes.at(-1)!.version;
    return { config, after: withCells(content, { [cell]: replace }), ...(follows && { baseVersion: Infinity }) };
  });
}

/** Carries a whole document over to the current content. Returns undefined if that has all of its changes. */
export function rebase(write: Write, old: MaybeContent): Write | undefined {
  const {
    after,
    config: { content },
  } = write;
  if (!after && !content) return undefined;
  if (!after || !content) refuse('deleted on one side');
  const differing = changedPaths(after, content);
  const [ours, theirs] = [after, content].map((side) => (old ? changedPaths(old, side) : differing));
  const paths = differing.filter((path) => ours!.includes(path));
  if (paths.some((path) => theirs!.includes(path) && (old ?? path !== 'schema'))) refuse('changed on both sides');
  return paths.length > 0 ? { ...write, after: withPaths(content, after, paths) } : undefined;
}

type UndoState = 'undone' | 'partly' | 'standing';

export const undosOf = (model: Model, change: Change): Change[] =>
  [...model.activity, ...model.emptyUndos].filter(({ undoes }) => undoes?.change === change);

/** Follows the undos that name the change. One that was undone itself no longer counts. */
function namedUndoState(model: Model, change: Change): UndoState | undefined {
  const undos = undosOf(model, change);
  if (undos.length === 0) return undefined;
  const standing = undos.filter((undo) => namedUndoState(model, undo) !== 'undone');
  if (standing.length === 0) return 'standing';
  return standing.some((undo) => undo.undoes!.isComplete && namedUndoState(model, undo) !== 'partly')
    ? 'undone'
    : 'partly';
}

/** A change also counts as undone where a config's next version equals the previous one and is not undone itself. */
export function undoStateOf(model: Model, change: Change): UndoState {
  const named = namedUndoState(model, change);
  const restored = change.writes.filter(({ config, version, before, after }) => {
    const next = config.versions[version + 1];
    const isComparable = config.versions.slice(version - 1, version + 2).every(({ removed }) => !removed);
    if (!next || !isComparable || !isSame(next.content, before) || isSame(after, before)) return false;
    const nextChange = model.activity.find(({ writes }) =>
      writes.some((write) => write.config === config && write.version === version + 1),
    );
    return !nextChange || namedUndoState(model, nextChange) !== 'undone';
  });
  const isRedone = undosOf(model, change).some((undo) => namedUndoState(model, undo) === 'undone');
  if (restored.length === change.writes.length && !isRedone) return 'undone';
  return named ?? (restored.length > 0 ? 'partly' : 'standing');
}

function merge(old: MaybeContent, promoted: MaybeContent, current: MaybeContent): MaybeContent {
  if (!promoted && hasSameValues(old, current)) return undefined;
  if (isSame(old, current)) return promoted;
  if (!old || !promoted || !current) return current;
  return withPaths(promoted, current, changedPaths(old, current));
}
