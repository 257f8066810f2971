import type { Mutant } from '../sim/mutants';
import type { SetupName } from './world';

/** The product without one of its rules, and the set-up in which an invariant must then fail. */
export type DayMutant = Mutant & { readonly setup: SetupName };

const without = (name: string, setup: SetupName, file: string, find: string, replace: string): DayMutant => ({
  name,
  setup,
  file: `apps/server/src/${file}.ts`,
  find,
  replace,
});

export const dayMutants: readonly DayMutant[] = [
  without(
    'the join of an agent and its service',
    'agent-pool',
    'delivery/judging/agents.rules',
    'agents ? joinService(process, agents) : process',
    'process',
  ),
  without(
    'the values that a process runs',
    'agent-metrics',
    'delivery/change-health/rule/running-values.rules',
    'hasReadSince(values, key, change) && (!isFromAgent(values, key) || change.index <= values.agentIndex)',
    'true',
  ),
  without(
    'older values as controls',
    'agent-metrics',
    'delivery/change-health/rule/samples.rules',
    'isPending: isBehind',
    'isPending: false',
  ),
  without(
    'the last good values',
    'live-sdk',
    'delivery/change-health/rule/last-good.rules',
    'if (hasDoneGoodWork(',
    'if (false && hasDoneGoodWork(',
  ),
  without(
    'the difference as the suspects',
    'live-sdk',
    'delivery/change-health/rule/suspects.rules',
    'const suspects = findSuspects(symptom, app);',
    'const suspects = selectEarlier(listArrivals(context), symptom, app);',
  ),
  without(
    'Restore without required stages',
    'live-sdk',
    'content/write-gate/write-policy.rules',
    'lastGoodUntil !== undefined && Date.parse(lastGoodUntil)',
    'false && Date.parse(lastGoodUntil)',
  ),
  without(
    'the gate for turns',
    'agent-metrics',
    'delivery/turns/rule/gate.rules',
    "): 'waiting' | 'stopped' | undefined {",
    "): 'waiting' | 'stopped' | undefined { return undefined;",
  ),
  without(
    'recent good work for green',
    'live-sdk',
    'delivery/change-health/rule/window.rules',
    'now - workedAt <= recentWorkMs && suspectedSince === undefined',
    'true',
  ),
  without(
    'the wait of a stage during an outage',
    'live-sdk',
    'delivery/rollouts/rule/obstacles.rules',
    'findOutage(app, scorecards) ?? []',
    '[]',
  ),
  without(
    'the halt of a new outage without controls',
    'live-sdk',
    'delivery/judging/failures.rules',
    ' || isNewOutage(view, scorecard)',
    '',
  ),
  without(
    'ordered ends',
    'agent-pool',
    'delivery/judging/agents.rules',
    '  });\n}',
    '  }).map((process) => ({ ...process, wasStopped: undefined }));\n}',
  ),
];
