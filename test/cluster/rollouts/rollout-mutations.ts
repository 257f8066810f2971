import type { BuildMutation } from '../builds/build-mutations';
import type { Scenario } from './scenarios';

interface RolloutMutation extends BuildMutation {
  /** The scenario that reaches the mutated line. */
  readonly scenario: Scenario;
  readonly expectedViolation: string;
}

/** Mutations that break a guarantee of rollouts, each with the violation that the checker must report. */
export const rolloutMutations: readonly RolloutMutation[] = [
  {
    name: 'candidates-for-everyone',
    file: 'apps/server/src/safety/rollouts/conductor/candidate-frames.js',
    original: 'offer.roleOf(name)',
    mutated: "offer.roleOf(name).replace('control', 'holder')",
    scenario: 'good',
    expectedViolation: 'was not picked in stage 1',
  },
  {
    name: 'halts-are-not-sent',
    file: 'apps/server/src/safety/rollouts/conductor/candidate-frames.js',
    // Only a change that leaves a running rollout wakes the streams, so the holders of the last one keep its candidates.
    original: 'if (offers.length !== previous.offers.length || !offers.every(isSame)) return true;',
    mutated: 'if (offers.some(({ isHalted }) => !isHalted)) return true;',
    scenario: 'rejected',
    expectedViolation: 'does not use the published value after the end',
  },
  {
    name: 'halts-only-note-their-reason',
    file: 'apps/server/src/safety/rollouts/commands/control-rollout.command.js',
    original: 'state: target,',
    mutated: "state: action === 'halt' ? rollout.state : target,",
    scenario: 'halt-races-finish',
    expectedViolation: 'it must be halted, but is finished',
  },
];
