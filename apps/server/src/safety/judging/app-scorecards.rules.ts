// Updates all scorecards of one app, once per report interval (a step). There is one for each signal, such as failed
// responses, in the whole app and in each group of its instances, such as a zone.
//
// A scorecard compares the holders (the processes that have the change) with the controls (those without it). Each side
// has a debt, which measures how long and how badly it has failed: a total outage adds one each second, and good work
// repays it. See scorecard.rules.ts.
import type { Sample } from './debt.rules';
import { groupsOf, isInScope, wholeApp } from './groups.rules';
import { openScorecard, type Scorecard, type ScorecardStep, stepScorecard } from './scorecard.rules';
import type { AppFacts } from './trial.rules';
import { signalsIn } from './work.rules';

/**
 * The part of a step that is the same for all scorecards of an app. This file only passes it on, and `ScorecardStep`
 * describes its fields.
 */
type AppStep = Omit<ScorecardStep, 'baseline' | 'holders' | 'controls'>;

/**
 * Returns the scorecards after one step, with a new one for each new signal or group. A sample is the work of one
 * process in this step.
 */
export function stepAppScorecards(
  app: AppFacts,
  scorecards: readonly Scorecard[],
  allSamples: readonly Sample[],
  { now, seconds, isWidened, hasMissedStart, mayUseChange }: AppStep,
): readonly Scorecard[] {
  // The outlier is the one instance of an app that was found to fail for its own reasons (see outlier.rules.ts), so its
  // work is not scored.
  const samples = allSamples.filter(({ instance }) => instance !== app.outlier);
  const signals = signalsIn(
    samples.map(({ work }) => work),
    scorecards.map(({ signal }) => signal),
  );
  // The app's failure share and throughput before the change. They supplement each process's own earlier counts.
  const baseline = { earlierShares: app.earlierShares, earlierRates: app.earlierRates };
  const next: Scorecard[] = [];
  for (const group of groupsToTrack(samples, scorecards)) {
    const groupSamples = samples.filter((sample) => isInScope(sample, group));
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

/** Removes the debt that the outlier caused: if it is the episode's worst holder, only its peers' debt remains. */
function withoutOutlier(scorecard: Scorecard, { outlier }: AppFacts): Scorecard {
  const worst = scorecard.episode?.suspect;
  if (!worst || worst.instance !== outlier) return scorecard;
  // The episode's counts include the outlier's work. If a debt remains, the next step starts a new episode.
  return { ...scorecard, holders: { ...scorecard.holders, debt: worst.peers.debt }, episode: undefined };
}
