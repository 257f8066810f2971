import { Injectable } from '@nestjs/common';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { wholeApp } from '../../judging/groups.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import type { Evidence } from '../rule/evidence.rules';
import { openLedger, stepLedger } from '../rule/ledger.rules';
import type { Ledger } from '../rule/ledger.rules';
import { progressOf } from '../rule/progress.rules';

/** Holds the leader's ledger for each attempt of a rollout. */
@Injectable()
export class RolloutLedgers {
  readonly #byAttempt = new Map<number, Ledger>();
  #term = -1;

  constructor(private readonly consensus: ConsensusService) {}

  /** Takes a step if one is due, and returns the current scorecards. */
  step(rollout: Rollout, evidence: Evidence): readonly Scorecard[] {
    const progress = progressOf(rollout);
    const previous = this.#byAttempt.get(rollout.attempt) ?? openLedger(progress, evidence.now);
    const ledger = stepLedger(previous, progress, evidence);
    this.#byAttempt.set(rollout.attempt, ledger);
    return ledger.scorecards;
  }

  /** Omits groups without a debt, which cannot affect a verdict. */
  scorecardsOf({ attempt }: Pick<Rollout, 'attempt'>): readonly Scorecard[] {
    return this.#byAttempt.get(attempt)?.scorecards.filter(({ group, episode }) => group === wholeApp || episode) ?? [];
  }

  /** Drops the ledgers of other attempts. In a new term it drops all, because another node may have led in between. */
  retain(attempts: ReadonlySet<number>): void {
    const { term } = this.consensus.status();
    for (const attempt of this.#byAttempt.keys())
      if (term !== this.#term || !attempts.has(attempt)) this.#byAttempt.delete(attempt);
    this.#term = term;
  }
}
