import { Injectable } from '@nestjs/common';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { wholeApp } from '../../judging/groups.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import type { Evidence } from '../rule/evidence.rules';
import { type Ledger, openLedger, stepLedger } from '../rule/ledger.rules';
import { progressOf } from '../rule/progress.rules';

/**
 * Keeps the ledger of each running rollout in the leader's memory. `RolloutConductor` calls `retain` and `step` each
 * time it evaluates the running rollouts.
 *
 * - A ledger has one scorecard for each signal of each app, and of each group of its instances, such as a zone
 *   (../rule/ledger.rules.ts).
 * - A scorecard tracks how much more the instances with the change fail than the signal allows. An episode is a period
 *   in which they have such excess failures (../../judging/scorecard.rules.ts).
 * - An attempt is one run of a rollout, identified by the log index of its start.
 */
@Injectable()
export class RolloutLedgers {
  readonly #byAttempt = new Map<number, Ledger>();
  /** The Raft term in which the ledgers were built. */
  #term: number | undefined;

  constructor(private readonly consensus: ConsensusService) {}

  /**
   * Adds the instances' latest health reports (`evidence`) to the ledger, at most once per report interval, which is
   * normally 5 s. Returns the current scorecards.
   */
  step(rollout: Rollout, evidence: Evidence): readonly Scorecard[] {
    const progress = progressOf(rollout);
    const previous = this.#byAttempt.get(rollout.attempt) ?? openLedger(progress, evidence.now);
    const ledger = stepLedger(previous, progress, evidence);
    this.#byAttempt.set(rollout.attempt, ledger);
    return ledger.scorecards;
  }

  /** Returns the scorecards of whole apps, and of groups that have an episode. The others cannot affect a verdict. */
  scorecardsOf({ attempt }: Pick<Rollout, 'attempt'>): readonly Scorecard[] {
    const scorecards = this.#byAttempt.get(attempt)?.scorecards ?? [];
    return scorecards.filter(({ group, episode }) => group === wholeApp || episode !== undefined);
  }

  /** Drops the ledgers of other attempts. In a new term it drops all, because another node may have led in between. */
  retain(attempts: ReadonlySet<number>): void {
    const { term } = this.consensus.status();
    for (const attempt of this.#byAttempt.keys())
      if (term !== this.#term || !attempts.has(attempt)) this.#byAttempt.delete(attempt);
    this.#term = term;
  }
}
