// Keeps the log's record of an app's holders (the instances that have the change) up to date during a stage. It lets a
// new leader, or a node that has restarted, know which holders have crashed (are lost) or shut down cleanly (have
// left).
//
// The record is `AppProgress.picked`, whose fields progress.rules.ts describes. A stage starts it with the instances
// that it picks by name. Others become holders by their rank, a hash of their name: see cuts.rules.ts.
// A `RolloutAppView` has the stored progress of one app, and its processes (../../judging/process.rules.ts).
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { groupBy } from '../../../common/group-by';
import { noGroup } from '../../judging/groups.rules';
import { type Loss, replacementMs } from '../../judging/losses.rules';
import {
  hasEndedCleanly,
  instancesOf,
  isLive,
  type ObservedProcess,
  reportOf,
  silentAfterMs,
} from '../../judging/process.rules';
import { rankOf, reporterLimitOf } from './cuts.rules';
import type { Evidence, RolloutAppView } from './evidence.rules';
import type { AppProgress, PickedInstance } from './progress.rules';

/**
 * A node that restarts forgets its processes. So each picked instance that no node knows is added as a silent process.
 */
export function withMissingHolders(
  { app, picked }: AppProgress,
  processes: readonly ObservedProcess[],
  now: number,
): readonly ObservedProcess[] {
  const known = new Set(processes.map(({ instance }) => instance));
  // An instance that shut down cleanly, or was lost and has a replacement, is not expected to report.
  const expected = picked.filter(({ leftAt, isReplaced }) => leftAt === undefined && !isReplaced);
  const missing = expected.filter(({ instance }) => !known.has(instance));
  return [...processes, ...missing.map((entry) => toMissingProcess(app, entry, now))];
}

/** Only the name and the times are known. The other fields have neutral values. */
function toMissingProcess(app: string, { instance, pickedAt, lostAt }: PickedInstance, now: number): ObservedProcess {
  // A recorded loss keeps its time. Otherwise, the last contact is backdated so that the process counts as silent
  // immediately, but not to before its pick: a new holder gets the usual time for its first report.
  const lastSeenAt = lostAt ?? Math.max(pickedAt, now - silentAfterMs);
  return {
    app,
    instance,
    client: '',
    group: noGroup,
    // Its start is unknown. It must not look like a new process, which would count as a replacement.
    startedAt: -Infinity,
    lastSeenAt,
    isConnected: false,
    hasLeft: false,
    role: 'holder',
    roleSince: pickedAt,
    triesOtherChange: false,
    report: {
      role: 'holder',
      status: 'starting',
      isUsed: false,
      reason: null,
      at: lastSeenAt,
      healthySince: lastSeenAt,
    },
  };
}

/**
 * - `present`: connected, or not known to have ended.
 * - `lost`: crashed or went silent.
 * - `left`: shut down cleanly, and may still return under the same name.
 * - `gone`: shut down cleanly, and has not returned. It is removed from the record once the app has another holder.
 */
type Presence = 'present' | 'lost' | 'left' | 'gone';

function presenceOf({ lostAt, leftAt }: PickedInstance, processes: readonly ObservedProcess[], now: number): Presence {
  if (processes.some(({ isConnected }) => isConnected)) return 'present';
  if (lostAt !== undefined) return 'lost';
  if (leftAt === undefined) return 'present';
  return now - leftAt < replacementMs ? 'left' : 'gone';
}

/** An entry of the record, updated with the latest reports. */
interface ObservedEntry {
  readonly entry: PickedInstance;
  readonly presence: Presence;
}

const selectEntries = (observed: readonly ObservedEntry[], selected: Presence): PickedInstance[] =>
  observed.filter(({ presence }) => presence === selected).map(({ entry }) => entry);

/** Records crashes (`losses`) and clean exits, and adds the holders that were not picked by name, but by their rank. */
export function updatePicked(
  { rollout, app, processes, now }: RolloutAppView,
  losses: readonly Loss[],
): PickedInstance[] {
  const holders = processes.filter(({ role }) => role === 'holder');
  const holdersByInstance = groupBy(holders, ({ instance }) => instance);
  const lossesByInstance = groupBy(losses, ({ instance }) => instance);
  const observe = (stored: PickedInstance): ObservedEntry => {
    const ofInstance = holdersByInstance.get(stored.instance) ?? [];
    const firstLoss = lossesByInstance.get(stored.instance)?.find(({ isHolder }) => isHolder);
    const entry = updateEntry(stored, ofInstance, firstLoss, now);
    return { entry, presence: presenceOf(entry, ofInstance, now) };
  };
  // The limits bound the size of the log entry. `reporterLimitOf` is the number of an app's holders that report their
  // health. A stage picks about that many by name, and `maxPresent` leaves room for as many holders by rank.
  const maxAbsent = reporterLimitOf(rollout.apps);
  const maxPresent = 2 * maxAbsent;

  const recorded = app.picked.map(observe);
  const room = maxPresent - selectEntries(recorded, 'present').length;
  const added = takeUntilFull(listUnrecorded(app, holdersByInstance).map(observe), room);
  const all = [...recorded, ...added];
  return [...selectEntries(all, 'present'), ...listAbsent(all).slice(0, maxAbsent)];
}

/** Returns a new entry for each holder that the record lacks. */
function listUnrecorded(
  { picked }: AppProgress,
  holdersByInstance: ReadonlyMap<string, readonly [ObservedProcess, ...ObservedProcess[]]>,
): readonly PickedInstance[] {
  const recorded = new Set(instancesOf(picked));
  return [...holdersByInstance].flatMap(([instance, processes]) => {
    // An instance that shut down cleanly before it was recorded has no crash to remember.
    if (recorded.has(instance) || processes.every(hasEndedCleanly)) return [];
    return { instance, pickedAt: processes[0].roleSince };
  });
}

/** Takes entries from the front until `room` of them are present. Absent ones take no room. */
function takeUntilFull(observed: readonly ObservedEntry[], room: number): readonly ObservedEntry[] {
  const taken: ObservedEntry[] = [];
  let presentCount = 0;
  for (const next of observed) {
    if (presentCount >= room) break;
    taken.push(next);
    if (next.presence === 'present') presentCount++;
  }
  return taken;
}

/** Lists the absent holders to remember. Lost ones come first, so that a limit drops clean exits before crashes. */
function listAbsent(observed: readonly ObservedEntry[]): readonly PickedInstance[] {
  const hasPresentHolder = observed.some(({ presence }) => presence === 'present');
  // The exits of all holders can halt the rollout, whose recovery must then wait for them.
  const lastHolders = hasPresentHolder ? [] : selectEntries(observed, 'gone');
  return [...selectEntries(observed, 'lost'), ...selectEntries(observed, 'left'), ...lastHolders];
}

/** Records only the goodbyes. They are certain even while reports are missing, and a node that fails forgets them. */
export function withCleanExits(app: AppProgress, { processes, now }: Evidence): AppProgress {
  const holders = processes.filter((process) => process.app === app.app && process.role === 'holder');
  const holdersByInstance = groupBy(holders, ({ instance }) => instance);
  const picked = app.picked.map((entry) =>
    holdersByInstance.get(entry.instance)?.every(hasEndedCleanly) ? { ...entry, leftAt: entry.leftAt ?? now } : entry,
  );
  return { ...app, picked };
}

/**
 * Updates an entry from the processes of its instance. It keeps the recorded times, because observed ones differ
 * slightly from call to call, and each difference would cause a write. Flags are omitted instead of false, which keeps
 * the log entry small.
 */
function updateEntry(
  entry: PickedInstance,
  processes: readonly ObservedProcess[],
  loss: Loss | undefined,
  now: number,
): PickedInstance {
  if (processes.length === 0) return entry;
  const { instance, pickedAt } = entry;
  const hasLeft = processes.every(hasEndedCleanly);
  const leftAt = hasLeft ? (entry.leftAt ?? now) : undefined;
  const hasRejected = processes.some((process) => reportOf(process)?.status === 'rejected') || undefined;
  // This clears the recorded loss, by omitting its fields.
  if (!loss && wasOnlyCutOff(entry, processes, now)) return { instance, pickedAt, leftAt, hasRejected };
  return {
    instance,
    pickedAt,
    lostAt: entry.lostAt ?? loss?.at,
    isReplaced: entry.isReplaced || loss?.isReplaced || undefined,
    mayBeSigterm: entry.mayBeSigterm || loss?.mayBeSigterm || undefined,
    leftAt,
    hasRejected,
  };
}

/** A recorded loss was no crash if a process that started before it reports again. */
const wasOnlyCutOff = ({ lostAt }: PickedInstance, processes: readonly ObservedProcess[], now: number): boolean =>
  lostAt !== undefined && processes.some((process) => process.startedAt < lostAt && isLive(process, now));

/**
 * Returns the app's `controlCut`, the lowest rank of a control. It bounds the number of controls, because each sends
 * reports. A stage starts with at most half as many as `reporterLimitOf`. If the app has grown until they exceed the
 * whole limit, this raises the cut so that about half of the limit remains.
 */
export function limitControls({ rollout, app, processes }: RolloutAppView): AppProgress['controlCut'] {
  const controls = processes.filter(({ role, isConnected }) => role === 'control' && isConnected);
  const limit = reporterLimitOf(rollout.apps);
  if (controls.length <= limit) return app.controlCut;
  const descendingRanks = controls.map((control) => rankOf(rollout.rolloutId, control)).sort((a, b) => b - a);
  return descendingRanks[Math.floor(limit / 2)];
}
