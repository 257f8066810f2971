import type { BuildMutation } from '../builds/build-mutations';

/** A build without one halt rule. */
export interface DrillMutation extends BuildMutation {
  /** The drill that must fail. */
  readonly drill: string;
  /** The failure that shows the missing rule. Any other failure proves nothing. */
  readonly failure: RegExp;
}

const verdictRules = 'apps/server/src/safety/rollouts/rule/verdict.rules.js';
const lossRules = 'apps/server/src/safety/judging/loss-comparison.rules.js';

export const drillMutations: readonly DrillMutation[] = [
  {
    name: 'no-rejection',
    file: 'apps/server/src/safety/rollouts/api/health-reports.js',
    original: 'if (!role) return;',
    mutated: "if (!role || dto.status === 'rejected') return;",
    drill: 'listener',
    failure: /^no halt/,
  },
  {
    name: 'no-restarts',
    file: lossRules,
    original: 'const isConclusive =',
    mutated: 'const isConclusive = lost.length === 1 &&',
    drill: 'crash',
    failure: /^no halt/,
  },
  {
    name: 'no-silence',
    file: lossRules,
    original: 'const isConclusive =',
    mutated: 'const isConclusive = unreplaced.length === 0 &&',
    drill: 'endless-loop',
    failure: /^no halt/,
  },
  {
    name: 'no-checks',
    file: verdictRules,
    original: 'if (bad.length >=',
    mutated: 'if (false && bad.length >=',
    drill: 'prometheus',
    failure: /^no halt/,
  },
  {
    name: 'no-size-guard',
    file: 'apps/server/src/content/write-gate/write-policy.rules.js',
    original: 'safeguards?.sizeGuard &&',
    mutated: 'false &&',
    drill: 'size-guard',
    failure: /list was accepted/,
  },
  {
    name: 'no-drop',
    file: 'libs/client/src/rollouts/candidate-feed.js',
    original: 'this.trials.dropAll(',
    mutated: 'void (',
    drill: 'cut-off',
    failure: /did not return to the published value/,
  },
];
