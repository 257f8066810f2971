// Prepares each node's knowledge of processes (its views) for the leader, which judges them after a published change. A
// node sends a subset of its views, with times in milliseconds on its own clock (`ProcessRegistry.now`). The leader
// converts them to its clock (`ConsensusService.now`), and merges the views of each process.
//
// - A stream is the connection on which a process receives changes. Its reports are separate requests, to any node.
// - A reporter is a process that was asked, at `placedAt`, to report its work. A node has a limited number of them.
// - A process is pending if it needs a restart to use a changed config.
// ../rule/evidence.rules.ts describes the other fields of a view.
import { groupBy } from '../../../common/group-by';
import { interleave } from '../../../common/interleave';
import { instanceKeyOf } from '../../instances/instance';
import { processKeyOf } from '../../judging/process.rules';
import { mergeViews, shift } from '../../rollouts/conductor/rollout-survey';
import { mergeWatched, type WatchedProcess } from '../rule/evidence.rules';
import { pendingByInstance } from '../rule/pending.rules';

/** One node's view of a process. Sent between nodes. */
export interface ProcessView extends WatchedProcess {
  /** When its latest stream on this node opened, or null if the node has only received its reports. */
  readonly streamedAt: number | null;
}

const maxOptionalPerApp = 20;
const maxOptional = 500;

/**
 * Limits the views that a node sends. It keeps all reporters, and all processes that have ended. The others are
 * optional: it prefers those that failed to apply a value (`failures`), and then the newest, which may have replaced a
 * crashed one. The apps share `maxOptional` evenly.
 */
export function sampleProcesses(views: readonly ProcessView[]): readonly ProcessView[] {
  const isOptional = ({ isConnected, placedAt }: ProcessView): boolean => isConnected && placedAt === null;
  const optional = views
    .filter(isOptional)
    .sort((a, b) => b.failures.length - a.failures.length || b.startedAt - a.startedAt);
  const samples = Array.from(groupBy(optional, ({ app }) => app).values(), (ofApp) => {
    const preferred = ofApp.slice(0, maxOptionalPerApp);
    return [...new Set([...findPendingInstance(ofApp), ...preferred])];
  });
  return [...views.filter((view) => !isOptional(view)), ...interleave(samples).slice(0, maxOptional)];
}

/**
 * Returns the oldest processes of the oldest pending instance. The leader needs to see one pending instance to conclude
 * that the new instances of a deployment are the first to use the change (see ../rule/restarts.rules.ts).
 */
function findPendingInstance(newestFirst: readonly ProcessView[]): readonly ProcessView[] {
  const pending = pendingByInstance(newestFirst);
  const oldest = newestFirst.findLast(({ instance }) => pending.has(instance));
  return newestFirst.filter(({ instance }) => instance === oldest?.instance).slice(-maxOptionalPerApp);
}

export const countAgents = (views: readonly ProcessView[]): number => views.filter(({ isAgent }) => isAgent).length;

/** Returns the keys of the instances whose agent, if they have one, is not among the processes. */
export function findInstancesWithoutAgent(processes: readonly WatchedProcess[]): readonly string[] {
  const agents = processes.filter(({ isAgent, isConnected }) => isAgent && isConnected);
  const withAgent = new Set(agents.map(instanceKeyOf));
  return [...new Set(processes.map(instanceKeyOf))].filter((key) => !withAgent.has(key));
}

/** Returns the views that the leader asks for after a sample: some processes, and the agents of some instances. */
export function selectProcesses(
  views: readonly ProcessView[],
  processKeys: readonly string[],
  instanceKeys: readonly string[],
): readonly ProcessView[] {
  const processes = new Set(processKeys);
  const instances = new Set(instanceKeys);
  return views.filter(
    (view) => processes.has(processKeyOf(view)) || (view.isAgent && instances.has(instanceKeyOf(view))),
  );
}

/** Converts a node's times to the leader's clock. `offsetMs` is the leader's time minus that node's. */
export function shiftView(view: ProcessView, offsetMs: number): ProcessView {
  const convert = (time: number | null): number | null => (time === null ? null : Math.round(time + offsetMs));
  return {
    ...shift(view, offsetMs),
    streamedAt: convert(view.streamedAt),
    placedAt: convert(view.placedAt),
    heldCandidateAt: convert(view.heldCandidateAt),
    report: view.report && { ...view.report, at: Math.round(view.report.at + offsetMs) },
    failures: view.failures.map((failure) => ({ ...failure, at: Math.round(failure.at + offsetMs) })),
  };
}

/**
 * Returns one view for each process. It drops a process of which no node has seen a stream, because only a stream shows
 * which configs the process watches.
 */
export const mergeProcessViews = (views: readonly ProcessView[]): readonly WatchedProcess[] =>
  mergeViews(views, mergePair).filter(({ streamedAt }) => streamedAt !== null);

/**
 * The node with the newer stream has the current state. A reporter can move to a node that has enough reporters
 * already. It then stops reporting, and with its old `placedAt` it would look as if it hung.
 */
function mergePair(a: ProcessView, b: ProcessView): ProcessView {
  const hasNewerStream = a.streamedAt !== null && (b.streamedAt === null || a.streamedAt > b.streamedAt);
  const { streamedAt, placedAt, failures, hasProblem, unreadKeys, baseline } = hasNewerStream ? a : b;
  return { ...mergeWatched(a, b), streamedAt, placedAt, failures, hasProblem, unreadKeys, baseline };
}
