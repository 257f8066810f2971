import { Injectable } from '@nestjs/common';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { wholeApp } from '../../judging/groups.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import type { Evidence } from '../rule/evidence.rules';
import { openLedger, stepLedger } from '../rule/ledger.rules';
import type { Ledger } from '../rule/ledger.rules';
import { progressOf } from '../rule/progress.rules';

/**
 * Keeps the ledger of each running rollout in the leader's memory. A ledger has one scorecard for each app, group and
 * signal, which tracks how far the instances with the change fall short of the required work. `RolloutConductor` calls
 * `retain` and `step` in each pass. An attempt is one run of a rollout, identified by the log index of its start.
 */
@Injectable()
export class RolloutLedgers {
  readonly #byAttempt = new Map<number, Ledger>();
  /** The Raft term in which the ledgers were built. */
  #term: number | undefined;

  constructor(private readonly consensus: ConsensusService) {}

  /** Adds the latest reports if a report interval has passed, and returns the current scorecards. */
  step(rollout: Rollout, evidence: Evidence): readonly Scorecard[] {
    const progress = progressOf(rollout);
    const previous = this.#byAttempt.get(rollout.attempt) ?? openLedger(progress, evidence.now);
    const ledger = stepLedger(previous, progress, evidence);
    this.#byAttempt.set(rollout.attempt, ledger);
    return ledger.scorecards;
  }

  /** Omits the scorecards of groups, such as zones, that have no episode of failures. They cannot affect a verdict. */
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
