import { groupBy } from '../../../common/group-by';
import { interleave } from '../../../common/interleave';
import { mergeViews, shift } from '../../rollouts/conductor/rollout-survey';
import { mergeWatched } from '../rule/evidence.rules';
import type { WatchedProcess } from '../rule/evidence.rules';
import { pendingByInstance } from '../rule/pending.rules';

/** One node's view of a process. Sent between nodes. */
export interface ProcessView extends WatchedProcess {
  /** When its latest stream on this node opened, or null if the node has only received its reports. */
  readonly streamedAt: number | null;
}

const maxUnplacedPerApp = 20;
const maxUnplaced = 500;

/** Leaves out most running processes without a place. It prefers those with failures, and then possible successors. */
export function sampleProcesses(views: readonly ProcessView[]): readonly ProcessView[] {
  const isOptional = ({ isConnected, placedAt }: ProcessView): boolean => isConnected && placedAt === null;
  const optional = views
    .filter(isOptional)
    .sort((a, b) => b.failures.length - a.failures.length || b.startedAt - a.startedAt);
  const samples = Array.from(groupBy(optional, ({ app }) => app).values(), (own) => [
    ...new Set([...findPendingInstance(own), ...own.slice(0, maxUnplacedPerApp)]),
  ]);
  return [...views.filter((view) => !isOptional(view)), ...interleave(samples).slice(0, maxUnplaced)];
}

/** Returns the processes of the oldest pending instance, without which a deployment would not look like a restart. */
function findPendingInstance(newestFirst: readonly ProcessView[]): readonly ProcessView[] {
  const pending = pendingByInstance(newestFirst);
  const oldest = newestFirst.findLast(({ instance }) => pending.has(instance));
  return newestFirst.filter(({ instance }) => instance === oldest?.instance).slice(-maxUnplacedPerApp);
}

/** Converts another node's times to this node's clock. */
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

/** Reports count only if some node has seen a stream of their process. */
export const mergeProcessViews = (views: readonly ProcessView[]): readonly WatchedProcess[] =>
  mergeViews(views, mergePair).filter(({ streamedAt }) => streamedAt !== null);

/** The latest stream decides. A process that has moved to a node without a free place would otherwise look silent. */
function mergePair(a: ProcessView, b: ProcessView): ProcessView {
  const { streamedAt, placedAt, failures, hasProblem, unreadKeys, baseline } =
    (a.streamedAt ?? -Infinity) > (b.streamedAt ?? -Infinity) ? a : b;
  return { ...mergeWatched(a, b), streamedAt, placedAt, failures, hasProblem, unreadKeys, baseline };
}
