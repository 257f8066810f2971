// Recognizes one instance that fails for its own reasons, such as a broken machine, so that a good change is not
// blamed. A bad change can also fail after a delay, as a leak does, so the holder (an instance that has the change) is
// first only the worst one, then an isolated failure, and only then an outlier:
//
//   0:00  A gets the change, and works well.
//   1:00  B gets the change.
//   4:00  A begins to fail (`worst.since`). It is the worst holder, and B is its peer.
//   4:20  A has lost enough work to count as failing (`failingSince`). But it worked at first, and B still does, so
//         this is an isolated failure: there is no verdict yet. If the change were the cause, B would follow at 5:20.
//   8:20  B still works, `peerMarginMs` after 5:20. A becomes the app's outlier, and its work no longer counts.
//
// An `AppView` is one app in a trial, which is the period in which a change is judged (see trial.rules.ts). In a
// rollout whose stages last under ten minutes, `scaleToStage` shortens the periods above. A scorecard tracks one signal
// in an app, or in a group of its instances such as a zone. It is suspicious while its holders lose too much work, and
// its `episode` describes that period (see scorecard.rules.ts). All times are on the leader's clock, as `view.now` is.
import { suspiciousDebt } from './debt.rules';
import { isInScope } from './groups.rules';
import { isLive, isPending, type ObservedProcess } from './process.rules';
import type { Scorecard, SuspiciousScorecard } from './scorecard.rules';
import { type AppView, scaleToStage } from './trial.rules';

/** How long a holder must work with the change before a failure can be its own fault. */
const goodStartMs = 180_000;
/** How long a peer must keep working after it was expected to fail too, to rule out a delayed failure. */
const peerMarginMs = goodStartMs;
/** The number of events, such as responses, that the worst holder's peers need to count as healthy. */
const minPeerCount = 30;

/** Returns the connected, reporting holders that the scorecard covers: those of its group, or of the whole app. */
const liveHoldersOf = ({ processes, now }: AppView, { group }: Scorecard): readonly ObservedProcess[] =>
  processes.filter((process) => process.role === 'holder' && isLive(process, now) && isInScope(process, group));

/**
 * Returns the worst holder if it is an isolated failure. An app can have only one, because a second suggests that the
 * change is at fault.
 */
export function findIsolatedFailure(view: AppView, scorecard: SuspiciousScorecard): ObservedProcess | undefined {
  const worst = scorecard.episode.suspect;
  if (!worst) return undefined;
  const hasOtherOutlier = view.app.outlier !== undefined && view.app.outlier !== worst.instance;
  // The peers need enough events (`total.all`) to be judged, and little debt (recently lost work, in seconds). A debt
  // below `suspiciousDebt` counts as noise.
  const arePeersHealthy = worst.peers.total.all >= minPeerCount && worst.peers.debt < suspiciousDebt;
  if (hasOtherOutlier || !arePeersHealthy) return undefined;
  // `roleSince` is when the process became a holder. `worst.since` is when it first stood out, while the debt
  // was still small.
  const hasWorkedAtFirst = ({ roleSince }: ObservedProcess): boolean =>
    worst.since - roleSince > scaleToStage(goodStartMs, view.trial);
  return liveHoldersOf(view, scorecard).find(
    (holder) => holder.instance === worst.instance && hasWorkedAtFirst(holder),
  );
}

/** Returns the name of the app's outlier: an isolated failure that a peer has outlasted by `peerMarginMs`. */
export function findOutlier(view: AppView, scorecards: readonly SuspiciousScorecard[]): string | undefined {
  for (const scorecard of scorecards) {
    const { failingSince } = scorecard.episode;
    const isolated = findIsolatedFailure(view, scorecard);
    if (!isolated || failingSince === undefined) continue;
    const hasOutlasted = (peer: ObservedProcess): boolean => {
      // If the change is at fault, a peer that received it a minute later should fail a minute later.
      const lagMs = Math.max(0, peer.roleSince - isolated.roleSince);
      const expectedFailureAt = failingSince + lagMs;
      return view.now - expectedFailureAt >= scaleToStage(peerMarginMs, view.trial);
    };
    const peers = liveHoldersOf(view, scorecard).filter(({ instance }) => instance !== isolated.instance);
    // A pending peer still runs with the old value, so its good work proves nothing.
    if (peers.some((peer) => !isPending(peer) && hasOutlasted(peer))) return isolated.instance;
  }
  // An outlier that was found earlier stays excused.
  return view.app.outlier;
}
