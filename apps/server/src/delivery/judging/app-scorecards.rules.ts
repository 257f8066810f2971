// Keeps the scorecards of one app: one for each signal of the whole app, and of each of its groups.
import type { Sample } from './debt.rules';
import { groupsOf, wholeApp } from './groups.rules';
import { openScorecard, stepScorecard } from './scorecard.rules';
import type { Scorecard, ScorecardStep } from './scorecard.rules';
import type { AppFacts } from './trial.rules';
import { signalsIn } from './work.rules';

/** The part of a step that is the same for all scorecards of an app. */
type AppStep = Omit<ScorecardStep, 'baseline' | 'holders' | 'controls'>;

/** Steps the scorecards of the whole app, and of each of its groups. */
export function stepAppScorecards(
  app: AppFacts,
  scorecards: readonly Scorecard[],
  allSamples: readonly Sample[],
  { now, seconds, isWidened, hasMissedStart, mayUseChange }: AppStep,
): readonly Scorecard[] {
  // The outlier is the one instance of an app that was found to fail for its own reasons.
  const samples = allSamples.filter(({ instance }) => instance !== app.outlier);
  const signals = signalsIn(
    samples.map(({ work }) => work),
    scorecards.map(({ signal }) => signal),
  );
  // The app's failure share and throughput before the rollout. They supplement each process's own earlier counts.
  const baseline = { earlierShares: app.earlierShares, earlierRates: app.earlierRates };
  const next: Scorecard[] = [];
  for (const group of groupsToTrack(samples, scorecards)) {
    const groupSamples = group === wholeApp ? samples : samples.filter((sample) => sample.group === group);
    const holders = groupSamples.filter(({ isHolder }) => isHolder);
    const controls = groupSamples.filter(({ isHolder }) => !isHolder);
    const step = { now, seconds, isWidened, hasMissedStart, mayUseChange, baseline, holders, controls };
    for (const signal of signals) {
      const known = scorecards.find((scorecard) => scorecard.group === group && scorecard.signal === signal);
      const scorecard = known ? withoutOutlier(known, app) : openScorecard({ app: app.app, group, signal });
      next.push(stepScorecard(scorecard, step));
    }
  }
  return next;
}

function groupsToTrack(samples: readonly Sample[], scorecards: readonly Scorecard[]): ReadonlySet<string> {
  const sampled = groupsOf(samples).map(([group]) => group);
  // A group with a debt keeps its scorecards even without samples, because the change may have crashed its holders.
  const indebted = scorecards.filter(({ holders }) => holders.debt > 0).map(({ group }) => group);
  return new Set([wholeApp, ...sampled, ...indebted]);
}

/**
 * Removes the debt that the outlier caused. An episode lasts while the holders have a debt. It tracks the worst holder as
 * the `suspect`, and the debt of all others as `peers`. If the suspect is the outlier, only the peers' debt remains.
 */
function withoutOutlier(scorecard: Scorecard, { outlier }: AppFacts): Scorecard {
  const suspect = scorecard.episode?.suspect;
  if (!suspect || suspect.instance !== outlier) return scorecard;
  return { ...scorecard, holders: { ...scorecard.holders, debt: suspect.peers.debt }, episode: undefined };
}
